import Events
import Foundation
import Kernel
import Postgres

/// The numbers by which a school's lists know people, and how long they are.
struct NumberIndex: Sendable {
    /// The folded name of each number's owner.
    private let owners: [String: String]
    /// How many digits every number has, where some begin with zeros.
    private let width: Int?

    init(_ people: [(number: String, name: PersonName)]) {
        owners = Dictionary(people.map { ($0.number, $0.name.listed.foldedLine) }, uniquingKeysWith: { first, _ in first })
        let digits = people.map(\.number).filter { $0.utf8.allSatisfy { (48...57).contains($0) } }
        let widths = Set(digits.map(\.count))
        width = widths.count == 1 && digits.contains { $0.hasPrefix("0") } ? widths.first : nil
    }

    func contains(_ number: String) -> Bool { owners[number] != nil }

    /// Whether a number is known and its owner has another name.
    func isAnothers(_ number: String, than name: PersonName) -> Bool {
        owners[number].map { $0 != name.listed.foldedLine && $0 != "\(name.given) \(name.surname)".foldedLine } ?? false
    }

    /// Returns the number with the leading zeros that a spreadsheet dropped.
    ///
    /// It is unchanged if it is already known, or if the school's numbers have no fixed width.
    func padded(_ number: String) -> String {
        guard let width, !number.isEmpty, number.count < width, owners[number] == nil, number.utf8.allSatisfy({ (48...57).contains($0) })
        else {
            return number
        }
        return String(repeating: "0", count: width - number.count) + number
    }

    /// The full number of somebody in a list.
    ///
    /// - Throws: ``Shortened`` when the full number is somebody else's.
    func full(_ person: RosterPerson) throws(Shortened) -> String {
        let full = padded(person.number)
        guard full != person.number, let owner = owners[full], owner != person.name.listed.foldedLine else { return full }
        throw Shortened(number: person.number, full: full)
    }

    /// The error for a number such as `412` whose padded form `000412` belongs to another person.
    struct Shortened: Error {
        let number: String
        let full: String
    }
}

/// The pupils of a school, found by what lists say of them.
struct PupilIndex: Sendable {
    private struct Entry: Sendable {
        let number: String
        let name: PersonName
        let birthDate: Day?
        let className: ClassName?
        let hasLeft: Bool
        let isBorrowed: Bool
    }

    enum Meant: Equatable {
        case known(String)
        case new
        case several
    }

    let numbers: NumberIndex
    private let byName: [String: [Entry]]
    private let borrowed: Set<String>

    /// - Parameter school: its code.
    static func read(of school: String, in transaction: borrowing Transaction) throws -> PupilIndex {
        PupilIndex(
            try transaction.records(
                """
                select n.number, p.surname, p.given_name, p.patronymic, p.birth_on, c.grade, c.letter, n.is_borrowed,
                    u.ended or u.class_id is null as ended
                from pupil u join person p on p.id = u.person_id join school s on s.id = u.school_id left join class c on c.id = u.class_id
                    join list_number n on n.person_id = p.id and n.school_id = s.id
                where s.code = \(school)
                """
            ) { row in
                try Entry(
                    number: row["number"], name: row.name(), birthDate: row["birth_on"], className: row.optionalClassName(),
                    hasLeft: row["ended"], isBorrowed: row["is_borrowed"])
            })
    }

    private init(_ entries: [Entry]) {
        numbers = NumberIndex(entries.map { ($0.number, $0.name) })
        borrowed = Set(entries.filter(\.isBorrowed).map(\.number))
        byName = Dictionary(grouping: entries) { $0.name.listed.foldedLine }
    }

    /// Returns the stored number of the line's pupil, if the line gives that pupil a different, unused number.
    func otherNumber(of line: PupilLine) -> String? {
        guard !line.person.number.isEmpty, !numbers.contains(line.person.number), case .known(let other) = number(of: line),
            !MadeNumber.isOne(other), !borrowed.contains(other)
        else { return nil }
        return other
    }

    /// Looks up the line's pupil by name and birth date, preferring present pupils to leavers.
    func number(of line: PupilLine) -> Meant {
        let person = line.person
        let alike = entries(called: person.name).filter { entry in
            let isSame =
                entry.name.patronymic == nil || person.name.patronymic == nil
                || (entry.name.patronymic ?? "").foldedLine == (person.name.patronymic ?? "").foldedLine
            return isSame && entry.birthDate == line.birthDate
        }
        let present = alike.filter { !$0.hasLeft }
        let found = present.isEmpty ? alike : present
        return found.count > 1 ? .several : found.first.map { .known($0.number) } ?? .new
    }

    /// Returns the pupils of a name, or else of its two words in the other order, in which either side may have them.
    private func entries(called name: PersonName) -> [Entry] {
        byName[name.listed.foldedLine] ?? byName[name.turned.listed.foldedLine] ?? []
    }

    /// The number that was made here for the only pupil of this name.
    func madeNumber(of name: PersonName) -> String? {
        let found = numbers(called: name, in: nil)
        return found.count == 1 ? found.first(where: MadeNumber.isOne) : nil
    }

    /// The numbers of pupils who are called so, and are in this class where one is given.
    func numbers(called name: PersonName, in className: ClassName?) -> [String] {
        entries(called: name).filter { entry in
            !entry.hasLeft && (className == nil || entry.className == className)
                && (entry.name.patronymic == nil || name.patronymic == nil
                    || (entry.name.patronymic ?? "").foldedLine == (name.patronymic ?? "").foldedLine)
        }.map(\.number)
    }
}

/// Guardians of a school for lists that give them no numbers: one is known by his child, or by a telephone or address that is his.
struct FamilyIndex {
    private(set) var numbers = NumberIndex([])
    private var byChild: [String: String] = [:]
    private var byContact: [String: [(number: String, patronymic: String?)]] = [:]
    /// Guardians who came by a code and have no number yet.
    private var unnumbered: [String: UUID] = [:]
    private var given: [(id: UUID, number: String)] = []

    static func read(of school: String, in transaction: borrowing Transaction) throws -> FamilyIndex {
        var index = FamilyIndex()
        var people: [(number: String, name: PersonName)] = []
        struct Guardian {
            let id: UUID
            let number: String?
            let name: PersonName
            let childNumber: String
            let contacts: [String]
        }
        let guardians = try transaction.records(
            """
            select g.id, n.number, g.surname, g.given_name, g.patronymic, c.roster_number as child_number, k.phone, k.email
            from guardianship x join person g on g.id = x.guardian_id join person c on c.id = x.child_id
            join pupil u on u.person_id = c.id left join contact k on k.person_id = g.id
            left join list_number n on n.person_id = g.id and n.school_id = u.school_id
            where u.school_id = (select id from school where code = \(school))
                and not x.ended and x.source <> 'family' and not g.ended and c.roster_number is not null
            """
        ) { row in
            try Guardian(
                id: row["id"], number: row["number"], name: row.name(), childNumber: row["child_number"],
                contacts: [row["phone", as: String?.self], row["email", as: String?.self]].compactMap(\.self))
        }
        for guardian in guardians {
            let key = "\(guardian.name.surname) \(guardian.name.given)".foldedLine
            guard let number = guardian.number else {
                index.unnumbered["\(guardian.childNumber) \(key)"] = guardian.id
                continue
            }
            people.append((number, guardian.name))
            index.byChild["\(guardian.childNumber) \(key)"] = number
            for contact in guardian.contacts {
                index.byContact["\(contact) \(key)", default: []].append((number, guardian.name.patronymic?.folded))
            }
        }
        index.numbers = NumberIndex(people)
        return index
    }

    /// Returns the list number of a line's guardian, found by child or contact, or newly generated.
    ///
    /// - Parameter make: generates a number for a new guardian.
    /// - Returns: the number, and the contact by which the guardian was matched to another child's, if any.
    mutating func number(of line: GuardianLine, make: () throws -> String) throws -> (number: String, joinedBy: String?) {
        let key = line.person.name.listed.foldedLine
        let patronymic = line.person.name.patronymic?.folded
        let child = "\(line.pupilNumber) \(key)"
        if byChild[child] == nil { byChild[child] = byChild["\(line.pupilNumber) \(line.person.name.turned.listed.foldedLine)"] }
        let ways = [line.contact.phone, line.contact.email].compactMap(\.self)
        let alike = ways.flatMap { way in
            (byContact["\(way) \(key)"] ?? []).filter { $0.patronymic == nil || patronymic == nil || $0.patronymic == patronymic }
                .map { (number: $0.number, way: way) }
        }
        // Contacts that lead to two people lead to neither.
        let joined = byChild[child] == nil && Set(alike.map(\.number)).count == 1 ? alike.first : nil
        let number = try byChild[child] ?? joined?.number ?? make()
        if byChild[child] == nil, let id = unnumbered[child] { given.append((id, number)) }
        byChild[child] = number
        for way in ways where !alike.contains(where: { $0 == (number, way) }) {
            byContact["\(way) \(key)", default: []].append((number, patronymic))
        }
        return (number, joined?.way)
    }

    /// Gives their numbers to guardians who had none.
    func write(at school: UUID, in transaction: borrowing Transaction) throws {
        // One by one: a guardian of two children may have been given two, and a number may be his namesake's already.
        var done: Set<UUID> = []
        for (id, number) in given where try done.insert(id).inserted && ListNumbers.owner(of: number, at: school, in: transaction) == nil {
            try ListNumbers.give([(id, number)], at: school, in: transaction)
        }
    }
}

/// The staff of a school, for lists without numbers.
struct StaffIndex: Sendable {
    private(set) var numbers = NumberIndex([])
    private var byName: [String: Set<String>] = [:]
    private var held: Set<String> = []

    static func read(of code: String, in transaction: borrowing Transaction) throws -> StaffIndex {
        var index = StaffIndex()
        var people: [(number: String, name: PersonName)] = []
        let roles = try transaction.records(
            """
            select n.number, p.surname, p.given_name, p.patronymic, s.code, r.role, r.ended
            from role_held r join person p on p.id = r.person_id join school s on s.id = r.school_id
                join list_number n on n.person_id = p.id and n.school_id = s.id
            where s.code = \(code) and p.kind = 'staff' and not p.ended
            """
        ) { row in
            try (
                number: row["number", as: String.self], name: row.name(), school: row["code", as: String.self],
                heldRole: row["ended", as: Bool.self] ? nil : row["role", as: String.self] as String?
            )
        }
        for (number, name, school, heldRole) in roles {
            index.byName["\(school) \(name.full.foldedLine)", default: []].insert(number)
            people.append((number, name))
            if let heldRole { index.held.insert("\(school) \(number) \(heldRole)") }
        }
        index.numbers = NumberIndex(people)
        return index
    }

    func numbers(called name: PersonName, at school: String) -> Set<String> {
        byName["\(school) \(name.full.foldedLine)"] ?? byName["\(school) \(name.turned.full.foldedLine)"] ?? []
    }

    func holds(_ number: String, _ role: Role, at school: String) -> Bool { held.contains("\(school) \(number) \(role.rawValue)") }
}
