import Events
public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// The schools with which each of these people has to do on a day: where he works, and where he or a child of his learns, in a
    /// class or in a group of another organisation. Whoever has to do with none is not there.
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

    /// The schools in which the viewer has a role that holds the permission, however far it reaches there.
    ///
    /// What is somebody's own because a record names him (a lesson that he stands in for, a course, a visitor) is so at these only:
    /// the record outlasts his work.
    public static func workplaces(of viewer: Viewer, _ permission: Permission, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try roles(of: viewer.personID, in: tx).filter { permission.roles[$0.role] != nil }.map(\.schoolID))
    }

    /// By which a teacher `t` of a group has not left its school: whoever has teaches there no more, whether the timetable still names
    /// him or not. One whose rights have not arrived yet has not left.
    static let hasNotLeft: SQL = """
        ((select taught.school_id from directory_group taught where taught.id = t.group_id) = any(array(
                select held.school_id from directory_role held where held.person_id = t.person_id))
            or (select r.id from directory_rights r where r.id = t.person_id) is null)
        """
}
