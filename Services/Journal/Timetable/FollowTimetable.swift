import Directory
import Foundation
import Kernel
import Postgres

/// Updates the teachers of a school's groups from its timetable, after making sure that every class is a group.
///
/// A teacher may write in a class's gradebook exactly as long as the timetable names him.
/// Before a school year begins, the timetable of its first day counts, but not while the classes still have last
/// year's pupils: next year's teachers must not see those.
package struct FollowTimetable {
    let school: UUID

    package init(school: UUID) { self.school = school }

    /// Returns the day whose timetable names today's teachers.
    private static func day(followedOn today: Day, _ calendar: SchoolCalendar) -> Day {
        if let turn = calendar.scheduledTurn { return min(today, turn.day - 1) }
        let begin: Day = calendar.firstDay(ofYearWith: today)
        return calendar.awaitedTurns.contains(begin.year - 1) ? today : max(today, begin)
    }

    package func run(at now: Date, in transaction: borrowing Transaction) throws {
        try run(at: now, SchoolCalendar.of(school: school, in: transaction), in: transaction)
    }

    /// The same for a job that goes through all schools: it loads no timetable into the cache.
    package func runWithoutCache(at now: Date, in transaction: borrowing Transaction) throws {
        try run(at: now, SchoolCalendar.read(school: school, in: transaction), in: transaction)
    }

    private func run(at now: Date, _ calendar: SchoolCalendar, in transaction: borrowing Transaction) throws {
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        let day = Self.day(followedOn: today, calendar)
        let holds: SQL = "(s.from_on is null or s.from_on <= \(day)) and (s.until_on is null or s.until_on >= \(day))"
        // In an array: by a join the server would read the teachers of all schools for each school.
        let isOfSchool: SQL = "t.group_id = any(array(select id from study_group where school_id = \(school)))"
        let classes = try Directory.classes(ofSchool: school, in: transaction)
        var changed = try WholeClasses.keep(classes, in: transaction)
        // A class that had nobody for a subject has its teacher from the beginning, one that had somebody from today.
        changed.formUnion(
            try transaction.rows(
                """
                insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable)
                select distinct s.group_id, teacher, s.subject, case when exists (
                    select from study_group_teacher known where known.group_id = s.group_id and known.subject = s.subject
                ) then \(today)::date end, true
                from timetable_line s join study_group g on g.id = s.group_id and g.school_id = \(school) cross join unnest(s.teacher_ids) teacher
                where s.school_id = \(school) and \(holds) and not exists (
                    select from study_group_teacher t
                    where \(isOfSchool) and t.group_id = s.group_id and t.person_id = teacher and t.subject = s.subject
                        and t.until_on is null)
                on conflict do nothing returning group_id
                """, as: UUID.self))
        // Who was taken from the proposals of a new year teaches until the timetable names the subject's teachers.
        try transaction.execute(
            """
            update study_group_teacher t set by_timetable = true
            where \(isOfSchool) and t.taken_with_change is not null and not t.by_timetable and t.until_on is null and exists (
                select from timetable_line s join study_group g on g.id = s.group_id
                where s.school_id = \(school) and s.subject = t.subject and s.teacher_ids <> '{}' and \(holds)
                    and (s.group_id = t.group_id or t.group_id = any(g.class_ids)))
            """)
        let gone: SQL = """
            t.by_timetable and t.until_on is null and \(isOfSchool) and not exists (
                select from timetable_line s
                where s.school_id = \(school) and s.group_id = t.group_id and s.subject = t.subject and t.person_id = any(s.teacher_ids)
                    and \(holds))
            """
        changed.formUnion(
            try transaction.rows(
                "delete from study_group_teacher t where t.from_on >= \(today) and \(gone) returning group_id", as: UUID.self))
        changed.formUnion(
            try transaction.rows("update study_group_teacher t set until_on = \(today - 1) where \(gone) returning group_id", as: UUID.self)
        )
        try GroupStates.changed(changed, in: transaction)
        try LoadHandover.followOffers(at: school, on: today, in: transaction)
    }
}
