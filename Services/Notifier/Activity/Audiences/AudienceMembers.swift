import Directory
import Events
import Foundation
import Kernel
import Postgres

extension Audience {
    struct Member: Sendable, Hashable {
        let personID: UUID
        /// For a guardian, the child through whom they belong to the audience.
        var childID: UUID?
        /// For a teacher, the subjects taught in the audience's group.
        var subjects: [String] = []
        /// For a teacher, whether they are the class teacher of the audience's class.
        var isClassTeacher = false
    }

    /// Returns the audience's members on a day. For several audiences, `AudienceMembers` reads them together.
    func members(on today: Day, in tx: borrowing Transaction) throws -> [Member] {
        try AudienceMembers(of: [self], on: today, in: tx).of(self)
    }
}

/// Who belongs to some audiences on a day: one reading for each kind of people, however many audiences there are.
struct AudienceMembers: Sendable {
    private struct Holder: Sendable {
        let personID: UUID
        let held: RoleHeld
    }

    let places: AudiencePlaces
    /// The pupils of each place.
    private let pupils: [UUID: [ChildRecord]]
    /// The guardians of each child.
    private let guardians: [UUID: [UUID]]
    /// The teachers of each place.
    private let teachers: [UUID: [GroupTeacher]]
    /// Everybody who works at the schools whose staff was asked for.
    private let holders: [Holder]

    init(of audiences: Set<Audience>, on today: Day, in tx: borrowing Transaction) throws {
        try self.init(of: audiences, at: AudiencePlaces(of: audiences, in: tx), on: today, in: tx)
    }

    /// - Parameter places: of these audiences, and perhaps of others.
    init(of audiences: Set<Audience>, at places: AudiencePlaces, on today: Day, in tx: borrowing Transaction) throws {
        func asked(_ kinds: Set<Audience.People>) -> [UUID] { Set(audiences.filter { kinds.contains($0.people) }.map(\.place)).sorted() }
        let pupils = try Self.pupils(of: asked([.pupils, .guardians]), places, on: today, in: tx)
        let children = Set(asked([.guardians]).flatMap { pupils[$0] ?? [] }.map(\.id))
        let grants = try Directory.guardians(ofChildren: children.sorted(), topic: .messages, on: today, in: tx)
        let staff = audiences.filter { $0.people != .pupils && $0.people != .guardians }
        (self.places, self.pupils) = (places, pupils)
        guardians = Dictionary(grouping: grants, by: \.childID).mapValues { $0.map(\.guardianID) }
        teachers = try Directory.teachers(ofPlaces: asked([.teachers, .subjectTeachers]), on: today, in: tx)
        holders = try Self.holders(at: Set(staff.compactMap(places.school)).sorted(), in: tx)
    }

    /// Returns the members of one of the audiences; a guardian appears once for each child.
    func of(_ audience: Audience) -> [Audience.Member] {
        let place = audience.place
        switch audience.people {
        case .pupils: return pupils(of: audience).map { Audience.Member(personID: $0.id) }
        case .guardians:
            return pupils(of: audience).map(\.id).sorted().flatMap { child in
                (guardians[child] ?? []).map { Audience.Member(personID: $0, childID: child) }
            }
        case .teachers:
            let subjects = Dictionary(grouping: teachers[place] ?? [], by: \.personID).mapValues { Set($0.map(\.subject)).sorted() }
            let own = holders(of: .classTeachers, at: place)
            let all = own.sorted() + subjects.keys.filter { !own.contains($0) }.sorted()
            let classTeachers = holders.filter { $0.held.role == .classTeacher && $0.held.classID == place }.map(\.personID)
            return all.map { Audience.Member(personID: $0, subjects: subjects[$0] ?? [], isClassTeacher: classTeachers.contains($0)) }
        case .subjectTeachers:
            let all = holders(of: .subjectTeachers, at: place).union((teachers[place] ?? []).map(\.personID))
            return all.sorted().map { Audience.Member(personID: $0) }
        case .classTeachers, .staff, .administration, .specialists, .colleagues:
            return holders(of: audience.people, at: place).sorted().map { Audience.Member(personID: $0) }
        }
    }

    /// Returns the pupils behind an audience of pupils or of guardians.
    func pupils(of audience: Audience) -> [ChildRecord] { pupils[audience.place] ?? [] }

    /// By person, the roles at the school of an audience of staff.
    func roles(around audience: Audience) -> [UUID: [RoleHeld]] {
        let school = places.school(of: audience)
        return Dictionary(grouping: holders.filter { $0.held.schoolID == school }, by: \.personID).mapValues { $0.map(\.held) }
    }

    /// Who holds one of these people's roles at a school or over a class.
    private func holders(of people: Audience.People, at place: UUID) -> Set<UUID> {
        let roles = people.roles
        return Set(
            holders.filter { roles.contains($0.held.role) && ($0.held.schoolID == place || $0.held.classID == place) }.map(\.personID))
    }

    private static func pupils(
        of asked: [UUID], _ places: AudiencePlaces, on today: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [ChildRecord]] {
        var pupils = try Directory.members(ofGroups: asked.filter { places.groups[$0] != nil }, on: today, in: tx)
        for place in asked where places.groups[place] == nil {
            if let child = places.children[place] {
                pupils[place] = [child]
            } else if places.schools.contains(place) {
                // Only an announcement is said to a whole school's families, and it is one school's.
                pupils[place] = try Directory.pupils(ofSchool: place, in: tx)
            }
        }
        return pupils
    }

    private static func holders(at schools: [UUID], in tx: borrowing Transaction) throws -> [Holder] {
        guard !schools.isEmpty else { return [] }
        return try tx.rows(
            """
            select held.person_id, held.school_id, held.role, held.class_id from \(Directory.rolesHeld) held
            where held.school_id = any(\(schools))
            """, as: UUID.self, UUID.self, String.self, UUID?.self
        ).compactMap { person, school, role, schoolClass in
            Role(rawValue: role).map { Holder(personID: person, held: RoleHeld(schoolID: school, role: $0, classID: schoolClass)) }
        }
    }
}
