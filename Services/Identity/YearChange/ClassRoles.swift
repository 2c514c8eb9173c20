import Events
import Foundation
import Kernel
import Postgres

/// Moves the roles of class teachers and tutors along with their classes at the change of year.
///
/// The roles count as changed by hand, so last year's staff list neither restores the old ones nor ends the new ones.
enum ClassRoles {
    /// The roles that end in this transaction are no protective acts: a restore takes them back together with the pupils' classes.
    private static let marksChangeOfYear: SQL = "select set_config('zvonok.changes_year', 'yes', true)"

    /// - Returns: whose roles have changed.
    static func give(as written: YearOrders.Written, of change: YearChange, in tx: borrowing Transaction) throws -> Set<UUID> {
        var wanted: [(person: UUID, role: String, classID: UUID)] = []
        for (name, id) in written.classIDs {
            wanted += Set(written.plan.teachers(of: name)).map { ($0, Role.classTeacher.rawValue, id) }
            wanted += Set(written.plan.tutors(of: name)).map { ($0, Role.tutor.rawValue, id) }
        }
        let roles: SQL = """
            unnest(\(wanted.map { _ in UUID.v7() })::uuid[], \(wanted.map(\.person))::uuid[], \(wanted.map(\.role))::text[],
                \(wanted.map(\.classID))::uuid[]) as w (id, person_id, role, class_id)
            """
        let isSame: SQL = "(w.person_id, w.role, w.class_id) = (r.person_id, r.role, r.class_id)"
        try tx.pipeline([
            marksChangeOfYear,
            "delete from year_change_role where change_id = \(change.id)",
            // Whoever never had the role gets an ended row first, so that giving and taking are the same step.
            """
            insert into role_held (id, person_id, school_id, role, class_id, source, ended)
            select w.id, w.person_id, \(change.schoolID), w.role, w.class_id, 'appointment', true from \(roles)
            where not exists (select from role_held r where \(isSame) and not r.ended)
            on conflict do nothing
            """,
            """
            insert into year_change_role (change_id, role_id, was_ended, ended_by, source)
            select \(change.id), r.id, r.ended, r.ended_by, r.source from role_held r
            where r.school_id = \(change.schoolID) and r.role = any(\(Role.ofClass.map(\.rawValue))) and r.class_id is not null
                and r.ended = exists (select from \(roles) where \(isSame))
                and (not r.ended or r.subject is null and not exists (
                    select from role_held w where \(isSame) and not w.ended))
            """,
        ])
        let changed = try tx.rows(
            """
            update role_held r set ended = not t.was_ended, ended_by = case when not t.was_ended then 'appointment' end,
                source = case when t.was_ended then 'appointment' else r.source end
            from year_change_role t where t.change_id = \(change.id) and r.id = t.role_id returning r.person_id
            """, as: UUID.self)
        try tx.execute(
            """
            update year_change_role t set was_last = true from role_held r
            where t.change_id = \(change.id) and r.id = t.role_id
                and not exists (select from role_held h where h.person_id = r.person_id and h.school_id = r.school_id and not h.ended)
            """)
        return Set(changed)
    }

    /// Restores the class roles as they were before the change, except for people dismissed by hand since.
    ///
    /// - Returns: the people whose roles have changed.
    static func restore(of change: YearChange, in tx: borrowing Transaction) throws -> Set<UUID> {
        try tx.execute(marksChangeOfYear)
        return Set(
            try tx.rows(
                """
                update role_held r set ended = t.was_ended, ended_by = t.ended_by, source = t.source
                from year_change_role t, person p
                where t.change_id = \(change.id) and r.id = t.role_id and r.ended <> t.was_ended and p.id = r.person_id
                    and (t.was_ended or not p.ended and (t.was_last
                        or exists (select from role_held h where h.person_id = p.id and h.school_id = r.school_id and not h.ended)))
                returning r.person_id
                """, as: UUID.self))
    }
}
