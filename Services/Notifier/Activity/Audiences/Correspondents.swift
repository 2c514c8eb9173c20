import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The names and school roles by which senders and recipients are shown; never phones or addresses.
struct Correspondents: Sendable {
    private let people: [UUID: PersonRecord]
    private let roles: [UUID: [RoleHeld]]
    /// A guardian's children; for a pupil, himself.
    private let children: [UUID: [ChildRecord]]

    /// Reads the people as they are known at the schools to which the user belongs.
    init(of ids: Set<UUID>, for visit: Visit, in tx: borrowing Transaction) throws {
        let reader = visit.viewer.personID
        let schools = try Directory.belonging(of: [reader], on: visit.today, in: tx)[reader] ?? []
        try self.init(of: ids, at: schools, on: visit.today, in: tx)
    }

    /// Reads the people as they are known at these schools, omitting their roles and children elsewhere.
    init(of ids: Set<UUID>, at schools: Set<UUID>, on today: Day, in tx: borrowing Transaction) throws {
        let people = try Directory.people(Array(ids), in: tx)
        let roles = try Directory.roles(of: ids, in: tx).mapValues { $0.filter { schools.contains($0.schoolID) } }
        (self.people, self.roles) = (people, roles)
        let pupils = people.values.filter(\.isPupil).map(\.id)
        // Pupils are known by their class and the staff by their work, not by children.
        let parents = ids.subtracting(pupils).filter { roles[$0]?.isEmpty != false }
        let grants = try Directory.grants(of: parents.sorted(), on: today, in: tx)
        let all = try Directory.children(Array(Set(grants.map(\.childID) + pupils)), in: tx)
        let guests = try Directory.belonging(of: Set(all.filter { !schools.contains($0.schoolID) }.map(\.id)), on: today, in: tx)
        let here = all.filter { schools.contains($0.schoolID) || guests[$0.id]?.isDisjoint(with: schools) == false }
        let known = Dictionary(here.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        var children = Dictionary(grouping: grants, by: \.guardianID).mapValues { $0.compactMap { known[$0.childID] } }
        for pupil in pupils { children[pupil] = known[pupil].map { [$0] } }
        self.children = children
    }

    /// Creates a value with names only, without roles or children.
    init(named people: [UUID: PersonRecord]) { (self.people, roles, children) = (people, [:], [:]) }

    /// The pupils or staff of an audience as they are known at its school, from what was read with its members.
    ///
    /// - Parameter pupils: the records of those of the people who are pupils.
    init(of audience: Audience, _ members: AudienceMembers, people: [UUID: PersonRecord], pupils: [UUID: ChildRecord]) {
        let school = members.places.school(of: audience)
        let isOpenToGuests = audience.people == .pupils && members.places.groups[audience.place]?.kind.takesWholeClasses == false
        self.people = people
        roles = members.roles(around: audience)
        children = pupils.filter { isOpenToGuests || $0.value.schoolID == school }.mapValues { [$0] }
    }

    /// Returns a person's full name, or a placeholder if the person was erased.
    func name(_ id: UUID, _ visit: Visit) -> String { people[id]?.name.full ?? visit.tr("a former member") }

    /// Returns a guardian's children in the family's order; for a pupil, himself.
    func childrenInOrder(of id: UUID) -> [ChildRecord] { (children[id] ?? []).sorted { $0.precedes(sibling: $1) } }

    /// Returns a person's roles, class or children: «завуч», «7 «Б»», «Ким Маша, 7 «Б»»; nil if none is known.
    func what(_ id: UUID, _ visit: Visit) -> String? {
        let own: [ChildRecord] = childrenInOrder(of: id)
        let all: [String]
        if people[id]?.isPupil == true {
            all = own.compactMap(\.className?.text)
        } else if let held = roles[id], !held.isEmpty {
            all = Role.ofSchools.filter { role in held.contains { $0.role == role } }.prefix(2).map { visit.tr($0.english) }
        } else {
            all = own.map { [$0.name?.listed, $0.className?.text].compactMap(\.self).joined(separator: ", ") }
        }
        return all.isEmpty ? nil : all.joined(separator: "; ")
    }

    /// «Ветрова Анна Михайловна (классный руководитель)».
    func line(_ id: UUID, _ visit: Visit) -> String { name(id, visit) + (what(id, visit).map { " (\($0))" } ?? "") }
}
