import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// People who get their cards one after another: a class, or the staff.
struct CardRow: Sendable {
    struct Query: Inputs {
        let schoolClass: Input<UUID> = Input.identifier("class")
        let isOfStaff: Input<Bool> = Input.tick("staff")
        /// Where the row goes on: with this person, or the first after him who has no card.
        let from: Input<UUID> = Input.identifier("from")
        /// Who has just got a card.
        let given: Input<UUID> = Input.identifier("given")
    }

    static let query = Query()

    let school: UUID
    let classes: [ClassRecord]
    /// Nil for the staff.
    let schoolClass: ClassRecord?
    /// In the order of names.
    let people: [FindCards.Holder]
    /// How many pupils of each class have no card.
    let missing: [ClassName: Int]

    /// Reads the row that the address names; without a name, the first class in which somebody has no card.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        school = try visit.uuid("school")
        classes = try Directory.classes(ofSchool: school, in: tx)
        let pupils: [FindCards.Holder] = try FindCards(school: school).pupils(in: tx)
        let without: [ClassName] = pupils.filter(\.hasNone).compactMap(\.className)
        missing = Dictionary(without.map { ($0, 1) }, uniquingKeysWith: +)
        var chosen: ClassRecord? = classes.first { without.contains($0.name) } ?? classes.first
        if let id: UUID = visit.query(Self.query.schoolClass) {
            chosen = classes.first { $0.id == id }
            guard chosen != nil else { throw Problem.notFound }
        }
        if visit.isAsked(Self.query.isOfStaff) { chosen = nil }
        schoolClass = chosen
        if let name: ClassName = chosen?.name {
            people = pupils.filter { $0.className == name }
        } else {
            people = try Self.staff(of: school, in: tx)
        }
    }

    private static func staff(of school: UUID, in tx: borrowing Transaction) throws -> [FindCards.Holder] {
        let staff: [PersonRecord] = try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx)
        let cards: [UUID: [Card]] = try Card.open(of: staff.map(\.id), in: tx)
        return staff.map { one in
            FindCards.Holder(
                id: one.id, name: one.listedName, className: nil, rosterNumber: nil, isPupil: false,
                cards: cards[one.id] ?? [])
        }
    }

    /// Returns the first person without a card, beginning at one and going round to those who were skipped.
    func next(from id: UUID?) -> FindCards.Holder? {
        let start: Int = people.firstIndex { $0.id == id } ?? 0
        return (people[start...] + people[..<start]).first(where: \.hasNone)
    }

    /// Returns who stands behind somebody; behind the last, the first.
    func person(after id: UUID) -> UUID? {
        people.firstIndex { $0.id == id }.map { people[($0 + 1) % people.count].id }
    }

    /// - Parameter schoolClass: nil for the staff.
    static func address(_ school: UUID, of schoolClass: UUID?, from: UUID? = nil, given: UUID? = nil) -> String {
        Routes.address(
            "/access/schools/{school}/card-row", school,
            query: ["class": schoolClass, "staff": schoolClass == nil ? "yes" : nil, "from": from, "given": given])
    }

    func address(from: UUID? = nil, given: UUID? = nil) -> String {
        Self.address(school, of: schoolClass?.id, from: from, given: given)
    }
}
