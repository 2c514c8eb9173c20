import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Whom somebody may write to (MS-02 to MS-04).
///
/// A family writes to the teachers, the administration and the specialists of its child's school, and to the pupils and parents of
/// the class and of the clubs; a pupil to no parents but his own. Whoever works at a school writes to his colleagues and to the
/// families of those he teaches or answers for, also to all of them at once.
struct AddressBook: Sendable {
    struct Entry: Sendable, Equatable {
        let audience: Audience
        /// Whether he may write to all of them at once.
        var isWhole: Bool
    }

    private(set) var entries: [Entry] = []
    /// Where he works, learns or has a child.
    private(set) var schools: Set<UUID> = []
    /// For whom a guardian answers; of everybody else nobody.
    private let family: Set<UUID>

    /// Who speaks to every family of the school.
    private static let ofEverybody: Set<Role> = [
        .director, .deputyHead, .secretary, .curator, .socialPedagogue, .psychologist, .nurse, .librarian,
    ]
    /// Groups that have a journal beside the school's (MS-03).
    static let further: Set<GroupKind> = [.club, .course, .supplementary]

    init(of writer: Viewer, at now: Date, in tx: borrowing Transaction) throws {
        let children: [ChildRecord]
        if writer.isPupil {
            children = try Directory.child(writer.personID, in: tx).map { [$0] } ?? []
            family = []
        } else {
            children = try Directory.children(of: writer, .readMessages, at: now, in: tx)
            family = Set(children.map(\.id))
        }
        for child in children where !child.hasLeft { try add(familyOf: child, isPupil: writer.isPupil, at: now, in: tx) }
        let roles = try Directory.roles(of: writer.personID, in: tx)
        schools = Set(children.filter { !$0.hasLeft }.map(\.schoolID) + roles.map(\.schoolID))
        for held in roles { try add(held, in: tx) }
        if let school = roles.first(where: { $0.role == .subjectTeacher })?.schoolID {
            let today = try Directory.zone(of: school, in: tx).day(of: now)
            let schools = roles.filter { $0.role == .subjectTeacher }.map(\.schoolID)
            for group in try Directory.groups(taughtBy: writer.personID, on: today, in: tx) where schools.contains(group.schoolID) {
                add([.guardians, .pupils], group.id, isWhole: true)
            }
        }
        for school in Set(roles.map(\.schoolID)).sorted() { add([.colleagues], school, isWhole: true) }
    }

    private mutating func add(_ people: [Audience.People], _ place: UUID, isWhole: Bool) {
        for audience in people.map({ Audience($0, place) }) {
            if let known = entries.firstIndex(where: { $0.audience == audience }) {
                entries[known].isWhole = entries[known].isWhole || isWhole
            } else {
                entries.append(Entry(audience: audience, isWhole: isWhole))
            }
        }
    }

    private mutating func add(familyOf child: ChildRecord, isPupil: Bool, at now: Date, in tx: borrowing Transaction) throws {
        let others: [Audience.People] = isPupil ? [.pupils] : [.guardians, .pupils]
        if let schoolClass = child.classID { add([.teachers], schoolClass, isWhole: false) }
        add([.administration, .specialists], child.schoolID, isWhole: false)
        if isPupil { add([.guardians], child.id, isWhole: false) }
        if let schoolClass = child.classID { add(others, schoolClass, isWhole: false) }
        let today = try Directory.zone(of: child.schoolID, in: tx).day(of: now)
        for group in try Directory.groups(of: child.id, on: today, in: tx) where Self.further.contains(group.kind) {
            add([.teachers] + others, group.id, isWhole: false)
        }
    }

    private mutating func add(_ held: RoleHeld, in tx: borrowing Transaction) throws {
        if let schoolClass = held.classID {
            add([.guardians, .pupils], schoolClass, isWhole: true)
        } else if Self.ofEverybody.contains(held.role) {
            for schoolClass in try Directory.classes(ofSchool: held.schoolID, in: tx) {
                add([.guardians, .pupils], schoolClass.id, isWhole: true)
            }
        }
    }
}

// MARK: - Chosen

/// Somebody, or all of an audience, as a form names them.
struct Recipient: Sendable, Hashable {
    let audience: Audience
    /// Nil for all of them.
    let personID: UUID?

    var key: String { personID.map { "\(audience.key) \($0.text)" } ?? audience.key }

    init(_ audience: Audience, _ person: UUID? = nil) {
        self.audience = audience
        personID = person
    }

    init?(key: String) {
        let parts = key.split(separator: " ")
        let person = parts.count == 3 ? UUID(uuidString: String(parts[2])) : nil
        guard parts.count == 2 || person != nil, let audience = Audience(key: parts.prefix(2).joined(separator: " ")) else { return nil }
        self.init(audience, person)
    }
}

extension AddressBook {
    /// People who get a message; whoever was chosen by himself is named.
    struct Addressees: Sendable {
        var people: [UUID: Bool] = [:]
        var audiences: Set<Audience> = []
        /// Where they belong together, so that the heads of that school know of it and no others.
        var schools: Set<UUID> = []
    }

    /// Who is meant by what was chosen; nil when somebody is among them whom he may not write to.
    func addressees(_ chosen: [Recipient], on today: Day, in tx: borrowing Transaction) throws -> Addressees? {
        var found = Addressees()
        for (audience, recipients) in Dictionary(grouping: chosen, by: \.audience) {
            guard let entry = entries.first(where: { $0.audience == audience }) else { return nil }
            if let school = try audience.school(in: tx) { found.schools.insert(school) }
            let members = Set(try audience.members(on: today, in: tx).map(\.personID))
            if recipients.contains(where: { $0.personID == nil }) {
                guard entry.isWhole else { return nil }
                found.audiences.insert(audience)
                for person in members where found.people[person] == nil { found.people[person] = false }
            }
            let named = recipients.compactMap(\.personID)
            guard members.isSuperset(of: named) else { return nil }
            for person in named { found.people[person] = true }
            // What an adult writes to a child of another family, its parents read too.
            if audience.people == .pupils, !entry.isWhole, !family.isEmpty {
                let others = named.filter { !family.contains($0) }
                for (guardian, _) in try Directory.guardians(ofChildren: others, topic: .messages, on: today, in: tx)
                where found.people[guardian] == nil {
                    found.people[guardian] = true
                }
            }
        }
        return found
    }
}
