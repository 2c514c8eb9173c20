import Events
public import Foundation
public import Kernel
public import Postgres

/// A viewer's permissions for the groups of his schools, read once and checked as often as a page needs.
///
/// The decisions are the same as `Directory.decide` makes one by one.
public struct GroupPowers: Sendable {
    private let entitlement: Entitlement
    private let groups: [UUID: (place: Entitlement.Place, subjects: Set<String>)]

    /// Returns whether the viewer has a permission for a group, or for one subject in it if `subject` is given.
    public func may(_ permission: Permission, _ group: UUID, teaching subject: String? = nil) -> Bool {
        guard let (place, subjects) = groups[group] else { return false }
        let asked = Entitlement.Place(
            schoolID: place.schoolID, classID: place.classID, hasLeft: place.hasLeft,
            isTaught: subject.map(subjects.contains) ?? !subjects.isEmpty)
        return entitlement.decide(permission, about: .group(group, teaching: subject), place: asked) == .allowed
    }

    /// Returns the groups for which the viewer has a permission, without those that have ended.
    public func groups(for permission: Permission) -> [UUID] {
        groups.filter { !$0.value.place.hasLeft && may(permission, $0.key) }.map(\.key)
    }

    /// Returns the schools of the groups for which the viewer has a permission.
    public func schools(for permission: Permission) -> Set<UUID> {
        Set(groups(for: permission).compactMap { groups[$0]?.place.schoolID })
    }

    /// A group with the subjects that the viewer teaches in it.
    fileprivate struct Group: Record {
        let id: UUID
        let place: Entitlement.Place
        let subjects: Set<String>

        init(row: DatabaseRow) throws {
            id = try row["id"]
            place = try Entitlement.Place(schoolID: row["school_id"], classID: row["class_id"], hasLeft: row["ended"])
            subjects = try Set(row["subjects", as: [String].self])
        }
    }

    fileprivate init(_ entitlement: Entitlement, _ groups: [Group]) {
        self.entitlement = entitlement
        self.groups = groups.reduce(into: [:]) { $0[$1.id] = ($1.place, $1.subjects) }
    }
}

extension Directory {
    /// What the viewer may do on a day about the groups of the schools where he has a role.
    public static func groupPowers(
        of viewer: Viewer, on day: Day, in tx: borrowing Transaction
    ) throws -> GroupPowers {
        let known = try Known(of: viewer, about: .oneself, in: tx)
        let entitlement = Entitlement(viewer: viewer, rights: known.rights, sessionHasEnded: known.sessionHasEnded, on: day)
        let schools = (known.rights?.roles ?? []).map(\.schoolID).filter(viewer.isAt).withoutRepeats
        guard !schools.isEmpty else { return GroupPowers(entitlement, []) }
        let groups: [GroupPowers.Group] = try tx.records(
            taughtGroups(where: "g.school_id \(schools.matched)", by: viewer, on: day), as: GroupPowers.Group.self)
        return GroupPowers(entitlement, groups)
    }

    /// What the viewer may do on a day about some groups; about any other he may do nothing. A read sends one statement for it.
    public static func groupPowers(of viewer: Viewer, about ids: [UUID], on day: Day, in tx: borrowing Transaction) throws -> GroupPowers {
        let query: SQL = taughtGroups(where: "g.id \(ids.matched)", by: viewer, on: day)
        if tx.memory(Recalled.self).own(of: viewer) == nil { try tx.prefetch([Known.statement(viewer, .oneself, groupsOn: nil), query]) }
        let known: Known = try Known(of: viewer, about: .oneself, in: tx)
        let schools: [UUID] = (known.rights?.roles ?? []).map(\.schoolID)
        return GroupPowers(
            Entitlement(viewer: viewer, rights: known.rights, sessionHasEnded: known.sessionHasEnded, on: day),
            try tx.records(query, as: GroupPowers.Group.self).filter { schools.contains($0.place.schoolID) })
    }

    private static func taughtGroups(where condition: SQL, by viewer: Viewer, on day: Day) -> SQL {
        """
        select g.id, g.school_id, case when cardinality(g.class_ids) = 1 then g.class_ids[1] end as class_id,
            g.ended, array(
                select t.subject from directory_group_teacher t
                where t.group_id = g.id and not g.ended and \(TaughtBy(viewer.personID, on: day).teaches)) as subjects
        from directory_group g where \(condition)
        """
    }
}
