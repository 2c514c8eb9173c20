import Events
import Foundation
import Kernel
import Postgres
import Tables

/// Resolves the school and the list number of each line of an import, and refuses ambiguous lines.
///
/// A list may omit the school or the number, and a spreadsheet may have shortened the number. The people in one call
/// belong to one school.
struct WhoIsMeant: Sendable {
    let scope: ImportScope?
    /// Numbers that this list gives to other people than their owners. A parent's line that names one does not mean the owner.
    var contested: Set<String> = []

    /// Lines that can be taken, and those that cannot.
    struct Understood<Content: Sendable>: Sendable {
        var lines: [Roster.Line<Content>] = []
        var bad: [BadLine] = []
        /// Report notes on who was taken for one person, or for two, in the absence of numbers.
        var guesses: [Sentence] = []
    }

    // MARK: Schools

    /// Returns a function from a line's school cell to a school code, or to nil if the import may not touch it.
    private func schools(in transaction: borrowing Transaction) throws -> @Sendable (String) -> String? {
        if let known = try scope?.known(in: transaction) {
            // A list calls its school as it likes, but not by another's name.
            return { known.others.contains($0) ? nil : known.code }
        }
        let codes = try transaction.rows(
            "select code from school where not ended and not is_municipality and not is_caterer", as: String.self)
        let only = codes.count == 1 ? codes.first : nil
        return { $0.isEmpty ? only ?? "" : $0 }
    }

    /// Names the school in lines that leave it out.
    func withSchools<Content>(
        _ lines: [Roster.Line<Content>], _ school: WritableKeyPath<Content, String>, in transaction: borrowing Transaction
    ) throws -> Understood<Content> {
        let code = try schools(in: transaction)
        var understood = Understood<Content>()
        for var line in lines {
            let written = line.content[keyPath: school]
            guard let found = code(written) else {
                understood.bad.append(line.refused("this is a line of another school: %@", written))
                continue
            }
            guard !found.isEmpty else {
                understood.bad.append(line.refused("the row names no school: write the school's code in a column «school»"))
                continue
            }
            line.content[keyPath: school] = found
            understood.lines.append(line)
        }
        return understood
    }

    // MARK: Pupils

    func pupils(_ lines: [Roster.Line<PupilLine>], in transaction: borrowing Transaction) throws -> Understood<PupilLine> {
        var understood = try withSchools(lines, \.school, in: transaction)
        let code = understood.lines.first?.content.school ?? ""
        if scope == nil { try keepOwnNumbers(in: &understood, at: code, in: transaction) }
        try TakenNumbers(school: code).refuse(in: &understood, NumberClaim.init, in: transaction)
        let index = try PupilIndex.read(of: code, in: transaction)
        let strangers = try scope?.strangers(in: transaction) ?? []
        var taken: [String: Int] = [:]
        var renumbered: [String] = []
        var good: [Roster.Line<PupilLine>] = []
        for var line in understood.lines {
            let person = line.content.person
            do throws(NumberIndex.Shortened) {
                line.content.person.number = try index.numbers.full(person)
            } catch {
                understood.bad.append(line.refused(shortened: error))
                continue
            }
            if person.number.isEmpty {
                switch index.number(of: line.content) {
                case .known(let number): line.content.person.number = number
                case .new: line.content.person.number = try MadeNumber.next(in: transaction)
                case .several:
                    understood.bad.append(
                        line.refused("several pupils are called %@ and were born on this day: write the number", person.name.listed))
                    continue
                }
            }
            if strangers.contains(line.content.person.number) {
                understood.bad.append(line.refused("%@ learns at another school: he comes by a transfer", line.content.person.number))
                continue
            }
            if let scope, let other = index.otherNumber(of: line.content) {
                guard scope.renumbers else {
                    understood.bad.append(line.refused(Self.otherNumber, person.name.listed, other))
                    continue
                }
                renumbered.append(other)
            }
            if let first = taken.updateValue(line.number, forKey: line.content.person.number) {
                understood.bad.append(line.refused("the same as line %@: %@", line.rows[first], line.content.person.number))
                continue
            }
            good.append(line)
        }
        understood.lines = good
        guard let school = try RosterKnown.schools(in: transaction)[code] else { return understood }
        // With a number that was made here they are given the list's as it comes in.
        try ListNumbers.free(of: RosterKnown.people(renumbered, at: school, in: transaction).values.map(\.id), at: school, in: transaction)
        try LastYearsPlaces(of: good.map(\.content.person.number), at: school, in: transaction).refuse(in: &understood)
        return understood
    }

    /// Leaves a pupil the number that the school has for him where a line has only an identifier: no command can ask.
    private func keepOwnNumbers(
        in understood: inout Understood<PupilLine>, at code: String, in transaction: borrowing Transaction
    ) throws {
        guard understood.lines.contains(where: \.content.hasIdentifier) else { return }
        let index: PupilIndex = try PupilIndex.read(of: code, in: transaction)
        for (place, line) in understood.lines.enumerated() where line.content.hasIdentifier {
            guard let own = index.otherNumber(of: line.content) else { continue }
            understood.lines[place].content.person.number = own
        }
    }

    /// The refusal for a changed number. A page that finds it in the report asks whether the pupils are the same.
    static let otherNumber = "%@ is at the school under the number %@"

    // MARK: Guardians

    /// A page that finds this refusal in the report asks for the child's birth date.
    static let noSuchPupil =
        "there is no pupil %@: check the name, or bring the child first, in a list with birth dates"

    /// - Parameter pupils: the lines that have entered children, with their numbers.
    func guardians(
        _ lines: [Roster.Line<GuardianLine>], beside pupils: [Roster.Line<PupilLine>], in transaction: borrowing Transaction
    ) throws -> Understood<GuardianLine> {
        guard !lines.isEmpty else { return Understood() }
        let code = try scope?.known(in: transaction).code ?? lines[0].content.school
        var understood = try withChildren(lines, beside: pupils, at: code, in: transaction)
        try TakenNumbers(school: code).refuse(in: &understood, NumberClaim.init, in: transaction)
        if let scope {
            let earlier = Set(understood.lines.map(\.content.pupilNumber)).subtracting(pupils.map(\.content.person.number))
            try DoubtfulParents(about: earlier, at: code, in: transaction).refuse(in: &understood, isTrusted: scope.trustsNumbers)
        }
        let lines = understood.lines
        var families = try FamilyIndex.read(of: code, in: transaction)
        let strangers = try scope?.strangers(in: transaction) ?? []
        understood.lines = []
        for var line in lines {
            let content = line.content
            do throws(NumberIndex.Shortened) {
                line.content.person.number = try families.numbers.full(content.person)
            } catch {
                understood.bad.append(line.refused(shortened: error))
                continue
            }
            if content.person.number.isEmpty {
                let found = try families.number(of: content) { try MadeNumber.next(in: transaction) }
                line.content.person.number = found.number
                if let contact = found.joinedBy {
                    understood.guesses.append(
                        Sentence(
                            "%@ of row %@ is taken for the parent of another child who has the same name and %@, and will see both children.",
                            content.person.name.full, line.row, PhoneNumber.spaced(contact)))
                }
            }
            if let stranger = [content.pupilNumber, line.content.person.number].first(where: strangers.contains) {
                understood.bad.append(line.refused("%@ is at another school", stranger))
                continue
            }
            understood.lines.append(line)
        }
        if let school = try RosterKnown.schools(in: transaction)[code] { try families.write(at: school, in: transaction) }
        JoinedPeople.joinContacts(in: &understood, \.person, \.contact)
        understood.guesses += JoinedPeople.apart(understood.lines.filter { MadeNumber.isOne($0.content.person.number) })
        return understood
    }

    /// Gives each line the number of its child.
    private func withChildren(
        _ lines: [Roster.Line<GuardianLine>], beside pupils: [Roster.Line<PupilLine>], at code: String,
        in transaction: borrowing Transaction
    ) throws -> Understood<GuardianLine> {
        var understood = Understood<GuardianLine>()
        let index = try PupilIndex.read(of: code, in: transaction)
        let entered = Dictionary(pupils.map { ("\($0.number) \($0.file)", $0.content.person.number) }) { first, _ in first }
        for var line in lines {
            line.content.school = code
            var child: GuardianLine.Child = line.content.child
            if line.content.hasIdentifier, case .number(let written, let name?) = child,
                !index.numbers.contains(index.numbers.padded(written))
            {
                child = .name(name, line.content.childsClass)
            }
            switch child {
            case .line(let row):
                guard let number = entered["\(row) \(line.file)"] else {
                    // The child's own line says why; one that repeats the child has nothing said of it yet.
                    if row != line.number { understood.bad.append(line.refused("The child of row %@ is not taken.", line.rows[row])) }
                    continue
                }
                line.content.pupilNumber = number
            case .name(let name, let className):
                let found = index.numbers(called: name, in: className)
                guard found.count == 1, let number = found.first else {
                    understood.bad.append(
                        found.isEmpty
                            ? line.refused(Self.noSuchPupil, name.listed)
                            : className == nil
                                ? line.refused(
                                    "several pupils are called %@: write the class or the number", name.listed)
                                : line.refused(
                                    "several classmates are called %@: write the patronymic, or else the number",
                                    name.listed))
                    continue
                }
                line.content.pupilNumber = number
            case .number(let written, let name):
                line.content.pupilNumber = index.numbers.padded(written)
                if name == nil, contested.contains(written) {
                    understood.bad.append(line.refused("The child with the number %@ is not taken.", written))
                    continue
                }
                let isCount = DoubtfulParents.isCount(written)
                let isKnown = index.numbers.contains(line.content.pupilNumber)
                let isAnothers = name.map { index.numbers.isAnothers(line.content.pupilNumber, than: $0) } ?? false
                if isCount, !isKnown || isAnothers, let number = name.flatMap(index.madeNumber(of:)) {
                    line.content.pupilNumber = number
                    understood.guesses.append(
                        Sentence(
                            "Children who have no number at the school are found by their names, and the number beside the name is passed over."
                        ))
                } else if isCount, !isKnown, name == nil, scope != nil {
                    understood.bad.append(
                        line.refused(
                            "No pupil has the number %@. If it only counts the rows of the pupils' list, add a column «Ребёнок» with the child's surname and name.",
                            written))
                    continue
                } else if let name, isAnothers {
                    understood.bad.append(
                        line.refused(
                            "The pupil with the number %@ is not called «%@». Correct the number or the name.", written, name.listed))
                    continue
                }
            }
            understood.lines.append(line)
        }
        return understood
    }

    // MARK: Staff

    func staff(_ lines: [Roster.Line<StaffLine>], in transaction: borrowing Transaction) throws -> Understood<StaffLine> {
        var understood = try withSchools(lines, \.school, in: transaction)
        let code = understood.lines.first?.content.school ?? ""
        try TakenNumbers(school: code).refuse(in: &understood, NumberClaim.init, in: transaction)
        let known = try StaffIndex.read(of: code, in: transaction)
        let strangers = try scope?.strangers(in: transaction) ?? []
        let giver = try scope?.known(in: transaction)
        var made: [String: String] = [:]
        var good: [Roster.Line<StaffLine>] = []
        for var line in understood.lines {
            let person = line.content.person
            do throws(NumberIndex.Shortened) {
                line.content.person.number = try known.numbers.full(person)
            } catch {
                understood.bad.append(line.refused(shortened: error))
                continue
            }
            if person.number.isEmpty {
                let found = known.numbers(called: person.name, at: line.content.school)
                guard found.count < 2 else {
                    understood.bad.append(line.refused("several people are called %@: write the number", person.name.full))
                    continue
                }
                let key = "\(line.content.school) \(person.name.full.foldedLine)"
                line.content.person.number = try found.first ?? made[key] ?? MadeNumber.next(in: transaction)
                made[key] = line.content.person.number
            }
            if strangers.contains(line.content.person.number) {
                understood.bad.append(
                    line.refused("%@ is at another school: give the role by number on the page of the staff", line.content.person.number))
                continue
            }
            // Nobody gives by a list what he could not give by hand.
            if let giver, !known.holds(line.content.person.number, line.content.role, at: line.content.school) {
                let own = Appointment(own: giver.appointment.own, isOneself: giver.ownNumber == line.content.person.number)
                if let refused = own.refusal(of: line.content.role) {
                    understood.bad.append(line.refused(refused.text))
                    continue
                }
            }
            good.append(line)
        }
        understood.lines = good
        JoinedPeople.joinContacts(in: &understood, \.person, \.contact)
        return understood
    }
}

extension Roster.Line {
    fileprivate func refused(shortened error: NumberIndex.Shortened) -> BadLine {
        refused(
            "%@ may be %@, which is somebody else's: spreadsheets drop zeros in front. Write the number in full.", error.number, error.full)
    }
}
