import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Records pupils and their parents, typed or imported, as newcomers for the change of year.
///
/// A child who is already expected is corrected, and gets any missing adults.
struct ExpectNewcomers: Sendable {
    let roster: Roster
    let school: UUID
    let by: UUID
    let today: Day
    let now: Date
    /// Whether parents are taken whom ``DoubtfulParents`` would hold back.
    var trustsNumbers = false

    /// A page that finds this refusal in the report asks for the child's birth date.
    static let noSuchChild = "This child is not among the newcomers, or several of them are called so."

    /// What became of the lines.
    struct Outcome: Sendable {
        var report: ImportRoster.Report
        var added: [ExpectedPupil] = []
        var changed: [(was: ExpectedPupil, now: ExpectedPupil)] = []
    }

    /// - Throws: ``YearRefused/isApplied``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Outcome {
        let change = try YearChange.edit(at: school, on: today, in: tx, outbox)
        let before = try ExpectedPupil.all(of: change, in: tx)
        var expected = before
        var report = ImportRoster.Report(badLines: roster.bad + linesOfOtherKinds)
        let scope = ImportScope(school: school, by: by)
        let meant = WhoIsMeant(scope: scope)
        let pupils = try new(meant.pupils(roster.pupils, in: tx), beside: before, noting: &report, in: tx)
        var places: [Int: Int] = [:]
        for line in pupils { places[line.number] = Self.put(line.content, among: &expected) }

        let ofRows = roster.guardians.filter { $0.content.childsRow != nil }
        let ofNames = roster.guardians.filter { $0.content.childsRow == nil }
        let adults = try meant.guardians(ofRows, beside: pupils, in: tx)
        var others = WhoIsMeant.Understood(lines: ofNames)
        try TakenNumbers(school: scope.known(in: tx).code).refuse(in: &others, NumberClaim.init, in: tx)
        DoubtfulParents(about: before).refuse(in: &others, isTrusted: trustsNumbers)
        report.badLines += adults.bad + others.bad
        report.note(adults.guesses)
        if roster.tables.contains(where: { $0.places["admitted_on"] != nil }) {
            report.note([
                Sentence("Newcomers are admitted by the order of the change of year, whatever day the list names.")
            ])
        }
        var named = Set(places.values)
        for line in adults.lines + others.lines {
            guard let place = line.content.childsRow.flatMap({ places[$0] }) ?? Self.child(of: line.content, among: expected) else {
                report.badLines.append(line.refused(Self.noSuchChild))
                continue
            }
            Self.put(line.content, among: &expected[place].adults)
            named.insert(place)
        }

        let added = Array(expected.dropFirst(before.count))
        let changed = zip(before, expected).filter { $0 != $1 }.map { (was: $0, now: $1) }
        report.pupils = .init(added: added.count, changed: changed.count, unchanged: named.count - added.count - changed.count)
        report.badLines.sort { $0.line < $1.line }
        try ExpectedPupil.save(added + changed.map(\.now), of: change, in: tx)
        try YearOrders.follow(change, now: now, in: tx, outbox)
        return Outcome(report: report, added: added, changed: changed)
    }

    private var linesOfOtherKinds: [BadLine] {
        let places =
            roster.staff.map { ($0.file, $0.number) } + roster.classes.map { ($0.file, $0.number) }
            + roster.contacts.map { ($0.file, $0.number) }
        return places.map { BadLine(file: $0, line: $1, why: Sentence("A list of newcomers has only pupils and their parents.")) }
    }

    /// Returns the valid lines about children who are not at the school, and adds the others to the report.
    private func new(
        _ understood: WhoIsMeant.Understood<PupilLine>, beside expected: [ExpectedPupil], noting report: inout ImportRoster.Report,
        in tx: borrowing Transaction
    ) throws -> [Roster.Line<PupilLine>] {
        report.badLines += understood.bad
        let owners = try tx.rows(
            """
            select n.number, u.ended or u.person_id is not null and u.class_id is null, p.birth_on
            from list_number n join person p on p.id = n.person_id
                left join pupil u on u.person_id = p.id and u.school_id = \(school)
            where n.school_id = \(school) and n.number = any(\(understood.lines.map(\.content.person.number)))
            """, as: String.self, Bool?.self, Day?.self)
        let known = Dictionary(owners.map { ($0.0, (hasLeft: $0.1, birthDate: $0.2)) }) { first, _ in first }
        return understood.lines.filter { line in
            let owner = known[line.content.person.number]
            if !(1...12).contains(line.content.className.grade) {
                report.badLines.append(line.refused(EntryRefused.gradeUnknown.text))
            } else if let owner, owner.hasLeft == nil || owner.birthDate != line.content.birthDate {
                report.badLines.append(line.refused(EntryRefused.numberTaken.text))
            } else if let other = expected.first(where: { $0.number == line.content.person.number }),
                !NumberClaim(line.content).corrects(pupil: other.name, born: other.birthDate)
            {
                report.badLines.append(line.refused(EntryRefused.numberTaken.text))
            } else if owner?.hasLeft == false {
                report.badLines.append(line.refused("%@ learns at the school already.", line.content.person.name.full))
            } else {
                return true
            }
            return false
        }
    }

    /// Adds or updates the line's child in `expected`, and returns its index.
    private static func put(_ line: PupilLine, among expected: inout [ExpectedPupil]) -> Int {
        let person = line.person
        let key = line.person.name.listed.foldedLine
        let number = MadeNumber.isOne(person.number) ? nil : person.number
        let known = expected.firstIndex {
            number != nil && $0.number == number || $0.birthDate == line.birthDate && $0.name.listed.foldedLine == key
        }
        guard let known else {
            expected.append(
                ExpectedPupil(
                    number: number, name: person.name, gender: person.gender, birthDate: line.birthDate,
                    className: line.className,
                    address: line.address))
            return expected.count - 1
        }
        var pupil = expected[known]
        (pupil.number, pupil.name, pupil.gender) = (number ?? pupil.number, person.name, person.gender)
        (pupil.birthDate, pupil.className) = (line.birthDate, line.className)
        pupil.address = line.address ?? pupil.address
        expected[known] = pupil
        return known
    }

    private static func put(_ line: GuardianLine, among adults: inout [ExpectedPupil.Adult]) {
        let known = adults.firstIndex { $0.name.listed.foldedLine == line.person.name.listed.foldedLine }
        let before = known.map { adults[$0] }
        let number = line.person.number
        let adult = ExpectedPupil.Adult(
            number: number.isEmpty || MadeNumber.isOne(number) ? before?.number ?? "" : number, name: line.person.name,
            gender: line.person.gender, relation: line.relation.isEmpty ? before?.relation ?? "" : line.relation,
            phone: line.contact.phone ?? before?.phone, email: line.contact.email ?? before?.email)
        if let known { adults[known] = adult } else { adults.append(adult) }
    }

    /// Returns the index of the newcomer whom a parent's line names; nil unless exactly one matches.
    private static func child(of line: GuardianLine, among expected: [ExpectedPupil]) -> Int? {
        let found = expected.indices.filter { place in
            let pupil = expected[place]
            func isCalled(_ name: PersonName) -> Bool {
                [name, name.turned].contains { $0.listed.foldedLine == pupil.name.listed.foldedLine }
            }
            return switch line.child {
            case .number(let number, let name): pupil.number == number && name.map(isCalled) ?? true
            case .name(let name, let className): isCalled(name) && (className ?? pupil.className) == pupil.className
            case .line: false
            }
        }
        return found.count == 1 ? found.first : nil
    }
}

extension GuardianLine {
    /// The row of the same file that enters his child.
    fileprivate var childsRow: Int? {
        guard case .line(let row) = child else { return nil }
        return row
    }
}
