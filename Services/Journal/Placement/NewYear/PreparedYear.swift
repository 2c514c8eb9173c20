import Directory
import Foundation
import Kernel
import Postgres

/// Keeps what was prepared for a scheduled change of year in step with its day and its plan.
///
/// The caller holds the locks of ``FollowedChange/rearrange(at:in:_:_:)``. Each method returns the groups that changed.
struct PreparedYear {
    let change: FollowedChange

    private var subgroups: SQL {
        "array(select id from study_group where school_id = \(change.school) and kind = 'subgroup')"
    }

    /// Lets the prepared lessons and places in subgroups begin with another first day.
    func move(from old: Day, to new: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        guard old != new else { return [] }
        let calendar: SchoolCalendar = try SchoolCalendar.of(school: change.school, in: tx)
        let first: Day = change.firstLessons(from: new, calendar)
        try tx.execute(
            """
            update timetable_line set from_on = \(first)
            where school_id = \(change.school) and (until_on is null or until_on >= \(first))
                and (taken_with_change = \(change.id) or from_on = \(change.firstLessons(from: old, calendar)))
            """)
        // The second part is for a pupil who stays in his class and changes his subgroup.
        let moved: [UUID] = try tx.rows(
            """
            update study_group_member set from_on = case when until_on is null then \(new) else from_on end,
                until_on = case when until_on is not null then \(new - 1)::date end
            where group_id = any(\(subgroups)) and (taken_with_change = \(change.id) and until_on is null
                or until_on = \(old - 1) and (from_on is null or from_on < \(new)))
            returning group_id
            """, as: UUID.self)
        return Set(moved)
    }

    /// Removes what was prepared for pupils who go elsewhere after all, and for classes that get no pupils.
    func dropStrays(in tx: borrowing Transaction) throws -> Set<UUID> {
        let school: UUID = change.school
        if let classes: [UUID] = try Directory.comingYear(at: school, in: tx)?.classIDs {
            let idle: SQL = """
                group_id in (
                    select id from study_group where school_id = \(school) and not class_ids && \(classes)::uuid[])
                """
            try tx.execute(
                "delete from new_class where change_id = \(change.id) and class_id <> all(\(classes)::uuid[])")
            try tx.execute("delete from planned_teacher where change_id = \(change.id) and \(idle)")
            for table: SQL in ["timetable_line", "plan_use"] {
                try tx.execute(
                    "delete from \(table) where school_id = \(school) and taken_with_change = \(change.id) and \(idle)")
            }
        }
        let left: [UUID] = try tx.rows(
            """
            delete from study_group_member m using study_group g
            where m.group_id = any(\(subgroups)) and g.id = m.group_id and m.until_on is null
                and m.from_on >= \(change.july) and not exists (
                    select from \(Directory.pupilsInClasses) p
                    where p.person_id = m.person_id and p.class_id = any(g.class_ids))
                and (m.group_id, m.person_id) not in (
                    select own.id, c.person_id from \(Directory.comingPlaces) c
                    join study_group own on own.school_id = c.school_id and c.class_id = any(own.class_ids)
                    where c.school_id = \(school))
            returning m.group_id
            """, as: UUID.self)
        return Set(left)
    }

    /// Puts the pupils whom the accepted classes have got since into the subgroups that their weeks need.
    func fillSubgroups(in tx: borrowing Transaction) throws -> Set<UUID> {
        let isAnyTaken: Bool? = try tx.first(
            "select exists (select from new_class where change_id = \(change.id))", as: Bool.self)
        guard isAnyTaken == true, let proposal = try NewYearProposal.latest(at: change.school, in: tx),
            proposal.change.id == change.id
        else { return [] }
        return try TakeProposal(proposal: proposal).fillAccepted(proposal.books(), in: tx)
    }
}
