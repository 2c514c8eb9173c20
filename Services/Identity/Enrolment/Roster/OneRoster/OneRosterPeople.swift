import Events
import Foundation
import Kernel
import Tables

/// The lines of a roster that a ZIP of OneRoster gives (EX-3, EX-6). Each has the number of its row in `users.csv`.
struct OneRosterPeople {
    /// The suffix added to a staff member's number to form the number of their separate parent account, if any.
    static let parentSuffix = "-p"

    private let zip: OneRoster
    private let known: KnownPeople
    private let today: Day
    private let typed: [Int: TypedCells]
    private(set) var gaps: [Gap] = []
    private(set) var pupils: [Roster.Line<PupilLine>] = []
    private(set) var guardians: [Roster.Line<GuardianLine>] = []
    private(set) var staff: [Roster.Line<StaffLine>] = []
    private(set) var bad: [BadLine] = []
    private var account: CellAccount
    /// For the file of refused rows, which can be mended and brought as a list of pupils.
    private var rows: [Sheet.Row] = []

    /// A person as a line describes them, with the school's stored record if there is one.
    private struct Named {
        let person: RosterPerson
        let known: KnownPeople.Person?
    }

    /// What the standard lets a pupil lack and the school needs, so that the preview asks for it.
    struct Gap: Sendable {
        let line: Int
        let name: String
        let lacksClass: Bool
        let lacksBirthDate: Bool
    }

    init(_ zip: OneRoster, known: KnownPeople, today: Day, typed: [Int: TypedCells] = [:]) {
        self.typed = typed
        (self.zip, self.known, self.today, account) = (zip, known, today, zip.account)
        account.guess(Sentence("Rows are counted in users.csv. Logins and passwords are not taken: people come in by invitations."))
        noteYear()
        let users = OneRosterUser.all(of: zip, today: today)
        let byID = Dictionary(users.map { ($0.row.id, $0) }) { first, _ in first }
        // Either side may name the other. The child's own order says which parent comes first.
        let ties =
            users.flatMap { child in child.row.list("agentSourcedIds").map { [child.row.id, $0] } }
            + users.flatMap { adult in adult.row.list("agentSourcedIds").map { [$0, adult.row.id] } }
        var seen: Set<[String]> = []
        let agents = Dictionary(grouping: ties.filter { seen.insert($0).inserted }) { $0[0] }.mapValues { $0.compactMap { byID[$0[1]] } }
        var parents: [String: (named: Named, contact: RosterContact)?] = [:]
        for child in users where child.isPupil {
            let knownChild = take(pupil: child)
            // Only a parent or a guardian sees a child: another agent may be an uncle or a tutor.
            for adult in agents[child.row.id] ?? [] where adult.isParent && !adult.isPupil {
                if parents[adult.row.id] == nil { parents.updateValue(parent(adult), forKey: adult.row.id) }
                guard let (named, contact) = parents[adult.row.id] ?? nil else { continue }
                let relation = known.relations[[named.known?.id, knownChild].compactMap(\.self)] ?? ""
                let content = GuardianLine(child: .line(child.row.line), person: named.person, relation: relation, contact: contact)
                guardians.append(line(content, adult))
            }
        }
        for user in users where !user.isPupil {
            if !user.posts.isEmpty { take(staff: user) }
            noteUnused(user, isParentHere: parents[user.row.id] != nil)
            rows.append(Sheet.Row(number: user.row.line, cells: cells(user, className: nil)))
        }
    }

    /// The users as one table, for the page of the list.
    func table() throws(FileRefused) -> Table {
        let titles = [
            ("number", "Номер"), ("surname", "Фамилия"), ("given_name", "Имя"), ("patronymic", "Отчество"), ("gender", "Пол"),
            ("birth_date", "Дата рождения"), ("class", "Класс"),
        ]
        let kind = TableKind("OneRoster", titles.map { TableKind.Column($0.0, $0.1, isRequired: true) })
        let all = [Sheet.Row(number: 1, cells: titles.map(\.1))] + rows.sorted { $0.number < $1.number }
        var table = try Table(TableFile(zip, rows: all, leftOut: CellAccount()), as: [kind])
        table.account = account
        table.account.noteGenders(of: pupils.map(\.content.person) + guardians.map(\.content.person) + staff.map(\.content.person))
        table.account.noteOddities(pupils.map(\.content), [], today: today)
        return table
    }

    // MARK: Pupils, parents, staff

    /// Adds or refuses a pupil's line, and returns the pupil's ID if the school already knows the pupil.
    private mutating func take(pupil user: OneRosterUser) -> UUID? {
        let before = identify(user, kind: "pupil")?.known
        let told: ClassName? = schoolClass(of: user, known: before?.className)
        let answers: TypedCells? = typed[user.row.line]
        let className: ClassName? = told ?? answers?.className
        rows.append(Sheet.Row(number: user.row.line, cells: cells(user, className: className)))
        guard let named = named(user, kind: "pupil") else { return before?.id }
        if user.isDisabled {
            let name: String = user.name.full
            account.guess(
                Sentence("%@ is disabled in the ZIP (enabledUser=false) but has not left, and is a pupil here.", name))
        }
        let lacksBirthDate: Bool = user.birthDate.isEmpty && before?.birthDate == nil
        if told == nil || lacksBirthDate {
            gaps.append(
                Gap(line: user.row.line, name: user.name.full, lacksClass: told == nil, lacksBirthDate: lacksBirthDate))
        }
        let birthDate: Day? =
            user.birthDate.isEmpty ? before?.birthDate ?? answers?.birthDate : Day(String(user.birthDate.prefix(10)))
        if let className, let birthDate, (3..<100).contains(today.year - birthDate.year) {
            pupils.append(line(PupilLine(school: "", className: className, person: named.person, birthDate: birthDate), user))
        } else if className == nil, !user.row["grades"].isEmpty {
            let grades = String(user.row["grades"].prefix(40))
            refuse(user, "The grade «%@» names no class: a pupil needs one grade from 1 to 12.", grades)
        } else if className == nil {
            refuse(user, "The ZIP does not say the pupil's class: he needs a homeroom with a title like 7Б, or a grade from 1 to 12.")
        } else if user.birthDate.isEmpty {
            refuse(user, "The ZIP has no date of birth for this pupil: export it with demographics.csv.")
        } else {
            refuse(user, "«%@» is no pupil's date of birth: OneRoster writes it like 2013-05-14.", String(user.birthDate.prefix(40)))
        }
        return before?.id
    }

    private mutating func schoolClass(of user: OneRosterUser, known: ClassName?) -> ClassName? {
        if let own = ClassName(user.row[OneRosterFile.Extra.schoolClass]) { return own }
        func only(_ groups: [OneRoster.Row]) -> ClassName? {
            let names = Set(groups.compactMap(OneRosterUser.className).filter { (user.grade ?? $0.grade) == $0.grade })
            return names.count == 1 ? names.first : nil
        }
        if let homeroom = only(user.homerooms) { return homeroom }
        if let titled = only(user.groups) {
            account.guess(Sentence("A pupil without a homeroom is put into the class that the titles of his groups name."))
            return titled
        }
        if let known, (user.grade ?? known.grade) == known.grade { return known }
        guard let grade = user.grade ?? user.gradeOfGroups, (1...12).contains(grade) else { return nil }
        account.guess(Sentence("Pupils of grade %@ for whom the ZIP names no class are put into one class without a letter.", "\(grade)"))
        return ClassName(grade: grade, letter: "")
    }

    private mutating func parent(_ user: OneRosterUser) -> (named: Named, contact: RosterContact)? {
        guard let named = named(user, kind: "guardian") else { return nil }
        return (named, contact(of: user, known: named.known))
    }

    private mutating func take(staff user: OneRosterUser) {
        guard let named = named(user, kind: "staff") else { return }
        let contact = contact(of: user, known: named.known)
        let held = named.known.flatMap { known.posts[$0.id] } ?? []
        for post in user.posts {
            let subjects = held.filter { $0.role == post.role.rawValue && $0.className == post.className }.map(\.subject)
            for subject in subjects.isEmpty ? [""] : subjects {
                let content = StaffLine(
                    school: "", person: named.person, role: post.role, className: post.className, subject: subject,
                    room: named.known?.room ?? "", contact: contact)
                staff.append(line(content, user))
            }
        }
    }

    // MARK: One user

    /// Returns a user's list number and stored record.
    ///
    /// Returns nil for a known person without a number, such as a parent who registered by a code.
    private func identify(_ user: OneRosterUser, kind: String) -> (number: String, known: KnownPeople.Person?)? {
        // The school's own export names people by their identifiers here.
        if let own = UUID(uuidString: user.row.id).flatMap({ known.byID[$0] }) {
            let fitting = own.filter { $0.kind == kind } + own.filter { kind == "guardian" && $0.kind == "staff" }
            return fitting.lazy.compactMap { person in person.number.map { ($0, person) } }.first
        }
        var number = zip.number(of: user.row)
        if kind == "guardian", !user.posts.isEmpty, known.byNumber[number + Self.parentSuffix] != nil { number += Self.parentSuffix }
        return (number, known.byNumber[number].flatMap { ($0.kind == "pupil") == (kind == "pupil") ? $0 : nil })
    }

    /// Returns the validated person of a user's row; nil if the row is refused or skipped.
    private mutating func named(_ user: OneRosterUser, kind: String) -> Named? {
        guard let (number, before) = identify(user, kind: kind) else {
            skip(user, Sentence("This person is at the school already, and stands in none of its lists."))
            return nil
        }
        let name = user.name
        if name.surname.isEmpty || name.given.isEmpty {
            refuse(user, "%@ is empty", name.surname.isEmpty ? "familyName" : "givenName")
        } else if let fault = NameRule.fault(of: name) {
            refuse(user, fault.text)
        } else if number.count > 200 {
            refuse(user, "This is longer than 200 characters.")
        } else if let gender = user.gender ?? before?.gender {
            return Named(person: RosterPerson(number: number, name: name, gender: gender), known: before)
        } else if let gender = Gender(toldBy: name) {
            return Named(person: RosterPerson(number: number, name: name, gender: gender, isGenderGuessed: true), known: before)
        } else {
            return Named(
                person: RosterPerson(number: number, name: name, gender: assumeGender(of: name)), known: before)
        }
        return nil
    }

    /// Returns the likelier sex of a person for whom nothing tells it, and says so.
    ///
    /// OneRoster does not demand one, and our pages need one for their grammar.
    private mutating func assumeGender(of name: PersonName) -> Gender {
        let endsLikeWoman: Bool = name.given.lowercased().last.map { "аяa".contains($0) } ?? false
        let gender: Gender = Gender(of: name) ?? (endsLikeWoman ? .female : .male)
        let said: Sentence =
            gender == .female
            ? Sentence(
                "%@: neither the ZIP nor the name tells the sex. Female is entered; it can be corrected.", name.full)
            : Sentence(
                "%@: neither the ZIP nor the name tells the sex. Male is entered; it can be corrected.", name.full)
        account.guess(said)
        return gender
    }

    /// Returns a user's phone and e-mail. An unreadable value is reported and skipped; the row is still imported.
    private mutating func contact(of user: OneRosterUser, known: KnownPeople.Person?) -> RosterContact {
        let phones = [user.row["sms"], user.row["phone"]].filter { !$0.isEmpty }
        let email = user.row["email"]
        let read = RosterContact(phone: phones.lazy.compactMap { PhoneNumber($0)?.text }.first, email: EmailAddress(email)?.text)
        let unread = (read.phone == nil ? phones : []) + (read.email == nil ? [email] : [])
        account.skip(row: user.row.line, cells: unread, why: Sentence("This cannot be read as a phone number or an e-mail address."))
        guard read != RosterContact() else { return read }
        return RosterContact(phone: read.phone ?? known?.contact.phone, email: read.email ?? known?.contact.email)
    }

    private func line<Content: Sendable>(_ content: Content, _ user: OneRosterUser) -> Roster.Line<Content> {
        Roster.Line(content: content, file: zip.name, number: user.row.line)
    }

    private func cells(_ user: OneRosterUser, className: ClassName?) -> [String] {
        let name = user.name
        return [
            zip.number(of: user.row), name.surname, name.given, name.patronymic ?? "", user.gender?.rawValue ?? "", user.birthDate,
            className?.compact ?? "",
        ]
    }

    // MARK: What is not taken

    private mutating func refuse(_ user: OneRosterUser, _ text: String, _ values: String...) {
        let line = BadLine(file: zip.name, line: user.row.line, why: Sentence(text, all: values))
        // A parent on the staff is looked at twice.
        if user.posts.isEmpty || !bad.contains(line) { bad.append(line) }
    }

    private mutating func skip(_ user: OneRosterUser, _ why: Sentence) {
        account.skip(row: user.row.line, cells: [user.name.full], why: why)
    }

    private mutating func noteUnused(_ user: OneRosterUser, isParentHere: Bool) {
        if user.isLockedOut {
            skip(
                user, Sentence("This person is disabled in the ZIP (enabledUser=false), and gets no post and no child.")
            )
        } else if !user.otherRoles.isEmpty {
            let roles = String(Set(user.otherRoles).sorted().joined(separator: ", ").prefix(100))
            skip(user, Sentence("The role «%@» does not say what this person may see here: give a post or an invitation by hand.", roles))
        } else if user.isParent, !isParentHere {
            skip(user, Sentence("No pupil of the ZIP is this parent's child."))
        } else if !user.isParent, user.posts.isEmpty {
            skip(user, user.hasEndedRole ? Sentence("This person has left the school.") : Sentence("The ZIP gives this person no role."))
        }
    }

    private mutating func noteYear() {
        let ends = zip.rows(.academicSessions).compactMap(zip.lastDay(of:))
        guard let last = ends.max(), last < today else { return }
        account.guess(Sentence("The school year of the ZIP ended in %@: pupils are put into the classes of that year.", "\(last.year)"))
    }
}
