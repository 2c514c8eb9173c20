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
        /// Whether the writer may address the whole audience at once.
        var isWhole: Bool
    }

    private(set) var entries: [Entry] = []
    /// The schools where the writer works, studies or has a child.
    private(set) var schools: Set<UUID> = []
    /// The groups other than the class in which each of the writer's children, or the pupil himself, learns today.
    let groupsOfChildren: [UUID: [UUID]]
    /// The IDs of the writer's children; empty unless the writer is a guardian.
    private let family: Set<UUID>
    /// The writer's own ID, if the writer is a pupil.
    private let pupil: UUID?

    /// The roles that may write to every family of the school.
    private static let ofEverybody: Set<Role> = Set(Permission.writeToFamily.roles.filter { $0.value == .wholeSchool }.keys)
    /// The kinds of extracurricular group, which have a gradebook apart from the school's (MS-03).
    static let further: Set<GroupKind> = [.club, .course, .supplementary]

    /// - Parameter chosen: the child whose teachers come first.
    init(of writer: Viewer, beginningWith chosen: UUID? = nil, at now: Date, in tx: borrowing Transaction) throws {
        let children = try Self.children(of: writer, at: now, in: tx)
        family = writer.isPupil ? [] : Set(children.map(\.id))
        pupil = writer.isPupil ? writer.personID : nil
        let present = children.filter { !$0.hasLeft }
        groupsOfChildren = try Self.groups(beside: present, at: now, in: tx)
        let further = try Self.furtherGroups(among: groupsOfChildren, classes: present.compactMap(\.classID), in: tx)
        let ordered: [ChildRecord] = present.filter { $0.id == chosen } + present.filter { $0.id != chosen }
        for schoolClass in ordered.compactMap(\.classID) { add([.teachers], schoolClass, isWhole: false) }
        for child in ordered {
            add(familyOf: child, further[child.id] ?? [], isPupil: writer.isPupil)
        }
        let roles = try Self.roles(of: writer, in: tx)
        schools = Set(present.map(\.schoolID) + roles.map(\.schoolID))
        let wide = roles.filter { $0.classID == nil && Self.ofEverybody.contains($0.role) }
        let classes = try Directory.classes(ofSchools: Set(wide.map(\.schoolID)).sorted(), in: tx)
        for held in roles {
            let reached = wide.contains(held) ? (classes[held.schoolID] ?? []).map(\.id) : [held.classID].compactMap(\.self)
            for schoolClass in reached { add([.guardians, .pupils], schoolClass, isWhole: true) }
        }
        if let school = roles.first(where: { $0.role == .subjectTeacher })?.schoolID {
            let today = try Directory.zone(of: school, in: tx).day(of: now)
            let schools = roles.filter { $0.role == .subjectTeacher }.map(\.schoolID)
            for group in try Directory.groups(taughtBy: writer.personID, on: today, in: tx) where schools.contains(group.schoolID) {
                add([.guardians, .pupils], group.id, isWhole: true)
            }
        }
        for school in Set(roles.map(\.schoolID)).sorted() { add([.colleagues], school, isWhole: true) }
    }

    /// Resolves the places of the book's audiences into groups, pupils and schools.
    func places(in tx: borrowing Transaction) throws -> AudiencePlaces {
        try AudiencePlaces(of: Set(entries.map(\.audience)), pupil: pupil, in: tx)
    }

    /// Whether somebody's address book is empty, without reading it: he works and learns nowhere, and has no child at a school.
    static func isEmpty(of writer: Viewer, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        try children(of: writer, at: now, in: tx).allSatisfy(\.hasLeft) && roles(of: writer, in: tx).isEmpty
    }

    /// Returns the writer's roles at schools; a role at a municipality gives no recipients.
    private static func roles(of writer: Viewer, in tx: borrowing Transaction) throws -> [RoleHeld] {
        try Directory.roles(of: writer.personID, in: tx).filter { Role.ofSchools.contains($0.role) }
    }

    /// Returns the children through whom the writer belongs to schools; for a pupil, the pupil's own record.
    static func children(of writer: Viewer, at now: Date, in tx: borrowing Transaction) throws -> [ChildRecord] {
        // This brings a pupil's own record and roles along.
        let family = try Directory.children(of: writer, .readMessages, at: now, in: tx)
        return try writer.isPupil ? Directory.children([writer.personID], in: tx) : family
    }

    /// Returns the IDs of each child's current groups other than his class.
    private static func groups(beside children: [ChildRecord], at now: Date, in tx: borrowing Transaction) throws -> [UUID: [UUID]] {
        var beside: [UUID: [UUID: String]] = [:]
        // It is the same day at all their schools, unless those are in different zones.
        for (today, same) in try Dictionary(grouping: children, by: { try Directory.zone(of: $0.schoolID, in: tx).day(of: now) }) {
            beside.merge(try Directory.groups(beside: same.map(\.id), on: today, in: tx)) { $1 }
        }
        return children.reduce(into: [:]) { $0[$1.id] = beside[$1.id]?.keys.sorted() ?? [] }
    }

    /// Returns the IDs of the extracurricular groups among each child's groups, sorted by subject and title.
    private static func furtherGroups(among beside: [UUID: [UUID]], classes: [UUID], in tx: borrowing Transaction) throws -> [UUID: [UUID]]
    {
        // With their classes and all groups of those, which whoever reads the book asks for next.
        let found: [GroupRecord] = try Directory.groups(atPlaces: Set(beside.values.joined()).union(classes).sorted(), in: tx)
        let groups: [UUID: GroupRecord] = Dictionary(found.map { ($0.id, $0) }) { $1 }
        return beside.mapValues { own in
            own.compactMap { groups[$0] }.filter { further.contains($0.kind) }
                .sorted { ($0.subject ?? "", $0.title, $0.id) < ($1.subject ?? "", $1.title, $1.id) }.map(\.id)
        }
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

    private mutating func add(familyOf child: ChildRecord, _ further: [UUID], isPupil: Bool) {
        let others: [Audience.People] = isPupil ? [.pupils] : [.guardians, .pupils]
        add([.administration, .specialists], child.schoolID, isWhole: false)
        if isPupil { add([.guardians], child.id, isWhole: false) }
        if let schoolClass = child.classID { add(others, schoolClass, isWhole: false) }
        for group in further { add([.teachers] + others, group, isWhole: false) }
    }
}

// MARK: - Chosen

/// A recipient as chosen in a form: one member of an audience, or the whole audience.
struct Recipient: Sendable, Hashable {
    let audience: Audience
    /// The chosen member; nil for the whole audience.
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
    /// The resolved recipients of a message; a value in `people` is true for a person chosen individually.
    struct Addressees: Sendable {
        var people: [UUID: Bool] = [:]
        var audiences: Set<Audience> = []
        /// The schools that writer and recipients share; only their heads see the message in the log.
        var schools: Set<UUID> = []
    }

    /// Resolves the chosen recipients into people; nil if the writer may not write to one of them.
    func addressees(_ chosen: [Recipient], on today: Day, in tx: borrowing Transaction) throws -> Addressees? {
        let byAudience = Dictionary(grouping: chosen, by: \.audience)
        let own = entries.filter { byAudience[$0.audience] != nil }
        guard own.count == byAudience.count else { return nil }
        let all = try AudienceMembers(of: Set(byAudience.keys), on: today, in: tx)
        var found = Addressees()
        var othersChildren: [UUID] = []
        for entry in own {
            let audience = entry.audience
            let recipients = byAudience[entry.audience] ?? []
            if let school = all.places.school(of: audience) { found.schools.insert(school) }
            let members = Set(all.of(audience).map(\.personID))
            if recipients.contains(where: { $0.personID == nil }) {
                guard entry.isWhole else { return nil }
                found.audiences.insert(audience)
                for person in members where found.people[person] == nil { found.people[person] = false }
            }
            let named = recipients.compactMap(\.personID)
            guard members.isSuperset(of: named) else { return nil }
            for person in named { found.people[person] = true }
            if audience.people == .pupils, !entry.isWhole, !family.isEmpty { othersChildren += named.filter { !family.contains($0) } }
        }
        // What an adult writes to a child of another family, its parents read too.
        for (guardian, _) in try Directory.guardians(ofChildren: othersChildren, topic: .messages, on: today, in: tx)
        where found.people[guardian] == nil {
            found.people[guardian] = true
        }
        return found
    }
}
