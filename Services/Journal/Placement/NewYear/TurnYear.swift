import Directory
import Foundation
import Kernel
import Postgres

/// Applies a change of year to Journal's tables, and undoes it.
///
/// The caller holds the locks of ``FollowedChange/rearrange(at:in:_:_:)``. Groups last as classes do, so that old
/// journals stay readable. Their pupils have already left them with their class (`FollowStays`).
struct TurnYear {
    let change: FollowedChange

    /// Ends last year's timetable lines and teacher assignments, and closes the year; the new year's entries stay.
    /// The teachers who were accepted ahead are appointed.
    ///
    /// - Returns: the groups that changed.
    func apply(on day: Day, at now: Date, in tx: borrowing Transaction) throws -> Set<UUID> {
        let id = change.id
        let school = change.school
        let july = min(change.july, day)
        // A week that was entered while the change was scheduled stands in place of last year's, also after an undo.
        if change.scheduled == nil {
            try tx.execute(
                """
                update timetable_line set named_for = \(change.year + 1)
                where school_id = \(school) and (until_on is null or until_on >= \(day)) and from_on >= \(july)
                """)
        }
        try endLines(before: day, in: tx)
        let ended = try tx.rows(
            """
            update study_group_teacher set until_on = \(day - 1), ended_by_change = \(id)
            where group_id = any(array(
                    select id from study_group where school_id = \(school) and kind in ('wholeClass', 'subgroup', 'merged')))
                and until_on is null and (from_on is null or from_on < \(july))
            returning group_id
            """, as: UUID.self)
        let appointed = try tx.rows(
            """
            with planned as (delete from planned_teacher where change_id = \(id) returning group_id, person_id, subject)
            insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable, taken_with_change)
            select group_id, person_id, subject, \(day), false, \(id) from planned
            on conflict do nothing returning group_id
            """, as: UUID.self)
        try ClosedYears.close(through: change.year, school: school, change: id, at: now, in: tx)
        let clubs = ClubsOfNewYear(change: id, school: school, year: change.year, day: day, coming: nil)
        return try TurnClubs.carryOut(clubs, from: day, in: tx).union(ended + appointed)
    }

    private func endLines(before day: Day, in tx: borrowing Transaction) throws {
        let isEnded: SQL = TimetableLine.isEnded(by: .init(year: change.year, day: day))
        try tx.execute(
            """
            update timetable_line
            set until_before_change = until_on, until_on = \(day - 1), ended_by_change = \(change.id)
            where school_id = \(change.school) and \(isEnded)
            """)
    }

    /// Takes back what was accepted for a change that is scheduled no longer. As after an undo, a week that was edited
    /// or imported stays, in place of last year's.
    ///
    /// - Returns: the groups that changed.
    func withdraw(from day: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        try endLines(before: day, in: tx)
        try restoreLines(in: tx)
        try forgetPlans(in: tx)
        try tx.execute("delete from planned_teacher where change_id = \(change.id)")
        try tx.execute("delete from new_class where change_id = \(change.id)")
        return try restoreMembers(leftOn: day, ofSubgroupsOnly: true, in: tx).union(endFoundedGroups(in: tx))
    }

    /// Undoes the change of year and all accepted proposals; what people have entered themselves since stays.
    ///
    /// - Returns: the groups that changed.
    func takeBack(of day: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        try restoreLines(in: tx)
        try forgetPlans(in: tx)
        try ClosedYears.reopen(closedBy: change.id, school: change.school, in: tx)
        try tx.execute("delete from new_class where change_id = \(change.id)")
        let clubs: Set<UUID> = try TurnClubs.takeBack(change.id, in: tx)
        return try clubs.union(restoreTeachers(in: tx)).union(restoreMembers(leftOn: day, in: tx))
            .union(endFoundedGroups(in: tx))
    }

    private var isOfSchool: SQL { "group_id = any(array(select id from study_group where school_id = \(change.school)))" }

    /// Restores last year's timetable, except for classes whose timetable was edited or imported since.
    private func restoreLines(in tx: borrowing Transaction) throws {
        let id = change.id
        let school = change.school
        let edited = try tx.rows(
            """
            select id from study_group where school_id = \(school) and class_ids && array(
                select unnest(g.class_ids) from timetable_line l join study_group g on g.id = l.group_id
                where l.school_id = \(school) and l.from_on >= \(change.july) and l.named_for is null and l.taken_with_change is null)
            """, as: UUID.self)
        let untouched: SQL = "school_id = \(school) and group_id <> all(\(edited)::uuid[])"
        try tx.execute("delete from timetable_line where \(untouched) and taken_with_change = \(id)")
        try tx.execute("update timetable_line set until_on = until_before_change where \(untouched) and ended_by_change = \(id)")
        try tx.execute(
            """
            update timetable_line set ended_by_change = null, until_before_change = null, taken_with_change = null
            where school_id = \(school) and \(id) in (ended_by_change, taken_with_change)
            """)
    }

    /// Deletes the lesson plans copied for the new year, except those that a teacher has edited or chosen himself.
    private func forgetPlans(in tx: borrowing Transaction) throws {
        let school = change.school
        let next = change.year + 1
        let lines: SQL = "select number, section, topic, work, homework, minutes from plan_line"
        try tx.execute("delete from plan_use where school_id = \(school) and taken_with_change = \(change.id)")
        try tx.execute(
            """
            delete from lesson_plan p where school_id = \(school) and year = \(next) and copy_of is not null
                and not exists (select from plan_use where plan_id = p.id)
                and not exists (\(lines) where plan_id = p.id except \(lines) where plan_id = p.copy_of)
            """)
    }

    private func restoreTeachers(in tx: borrowing Transaction) throws -> Set<UUID> {
        let taken = try tx.rows(
            "delete from study_group_teacher where \(isOfSchool) and taken_with_change = \(change.id) returning group_id", as: UUID.self)
        let ended = try tx.rows(
            """
            update study_group_teacher t set ended_by_change = null, until_on = case when exists (
                select from study_group_teacher again
                where (again.group_id, again.person_id, again.subject) = (t.group_id, t.person_id, t.subject) and again.until_on is null
            ) then until_on end
            where \(isOfSchool) and ended_by_change = \(change.id) returning group_id
            """, as: UUID.self)
        return Set(taken + ended)
    }

    /// Removes the proposed group members, and returns to their groups the pupils who left them with the change.
    ///
    /// A pupil returns only if he is in the group's class again.
    ///
    /// - Returns: the groups that changed.
    private func restoreMembers(
        leftOn day: Day, ofSubgroupsOnly: Bool = false, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        let taken = try tx.rows(
            "delete from study_group_member where \(isOfSchool) and taken_with_change = \(change.id) returning group_id", as: UUID.self)
        // Places in the new classes hold on no day now, and must not come back beside the next proposals.
        try tx.execute(
            """
            delete from interrupted_member where \(isOfSchool) and (taken_with_change = \(change.id)
                or not has_row and from_on >= \(day) and group_id in (
                    select id from study_group where school_id = \(change.school) and kind = 'subgroup') and \(!ofSubgroupsOnly))
            """)
        let pupils = try Directory.pupils(ofSchool: change.school, in: tx).compactMap { pupil in
            pupil.classID.map { (id: pupil.id, home: $0) }
        }
        // A contract that was terminated gives no place, and neither does a released seat in a course.
        let returned = try tx.rows(
            """
            update study_group_member m set until_on = null
            from unnest(\(pupils.map(\.id))::uuid[], \(pupils.map(\.home))::uuid[]) as pupil (id, class_id), study_group g
            where m.person_id = pupil.id and m.until_on = \(day - 1) and g.id = m.group_id and not g.ended
                and (g.kind = 'subgroup' or \(!ofSubgroupsOnly)) and m.by_curriculum is not true
                and (g.class_ids = '{}' or pupil.class_id = any(g.class_ids))
                and not exists (
                    select from study_group_member again
                    where (again.group_id, again.person_id) = (m.group_id, m.person_id) and again.until_on is null)
                and not exists (
                    select from study_contract c where (c.group_id, c.person_id) = (m.group_id, m.person_id) and c.closed_on is not null)
                and not exists (
                    select from course_sign_up s join course_period p on p.id = s.period_id
                    where s.person_id = m.person_id and p.group_id = m.group_id)
            returning m.group_id
            """, as: UUID.self)
        return Set(taken + returned)
    }

    private func endFoundedGroups(in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            update study_group g set ended = true where school_id = \(change.school) and taken_with_change = \(change.id) and not ended
                and not exists (select from timetable_line where group_id = g.id)
            returning id
            """, as: UUID.self)
    }
}
