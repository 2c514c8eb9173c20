import Events
public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// Returns, by person, the schools that each is connected with on a day; people with none are left out.
    ///
    /// These are the schools where he works, and where he or a child of his learns, in a class or in a group of another
    /// organisation.
    public static func belonging(of people: Set<UUID>, on day: Day, in tx: borrowing Transaction) throws -> [UUID: Set<UUID>] {
        guard !people.isEmpty else { return [:] }
        let ids = people.sorted()
        let rows = try tx.rows(
            """
            with learner as (
                select id as person_id, id as pupil_id from directory_pupil where id = any(\(ids))
                union
                select guardian_id, child_id from directory_guardianship
                where guardian_id = any(\(ids)) and (until_on is null or until_on >= \(day)))
            select l.person_id, p.school_id from learner l join directory_pupil p on p.id = l.pupil_id
            union
            select l.person_id, g.school_id from learner l
            join directory_group_member m on m.person_id = l.pupil_id join directory_group g on g.id = m.group_id
            where not g.ended and (m.until_on is null or m.until_on >= \(day))
            union
            select held.person_id, held.school_id from \(rolesHeld) held where held.person_id = any(\(ids))
            """, as: UUID.self, UUID.self)
        return Dictionary(grouping: rows, by: \.0).mapValues { Set($0.map(\.1)) }
    }

    /// Returns the schools in which the viewer has a role with the permission, whatever its scope there.
    ///
    /// A record that names a person (a substitute lesson, a course, a visitor) gives him access at these schools only,
    /// because the record outlasts his employment.
    public static func workplaces(of viewer: Viewer, _ permission: Permission, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try roles(of: viewer.personID, in: tx).filter { permission.roles[$0.role] != nil }.map(\.schoolID).filter(viewer.isAt))
    }

    /// The SQL condition that group teacher `t` still has a role at the group's school.
    ///
    /// A teacher who has left teaches there no more, even if the timetable names him. One whose rights have not arrived
    /// yet counts as not having left.
    static let hasNotLeft: SQL = """
        ((select taught.school_id from directory_group taught where taught.id = t.group_id) = any(array(
                select held.school_id from directory_role held where held.person_id = t.person_id))
            or (select r.id from directory_rights r where r.id = t.person_id) is null)
        """
}
