import Directory
import Foundation
import Kernel
import Postgres

/// The latest lesson that a pupil has missed earlier on a day, where nothing has shown since that he is at school.
struct EarlierAbsence: Sendable {
    let number: Int
    let isIll: Bool

    /// Returns the absences of a lesson's pupils, by pupil ID.
    ///
    /// - Parameter ends: the lesson's end; what happens later says nothing about it.
    static func of(
        _ learners: Learners, before key: LessonKey, by ends: Date, _ zone: SchoolZone, in tx: borrowing Transaction
    ) throws -> [UUID: EarlierAbsence] {
        let found: [(UUID, EarlierAbsence)] = try tx.records(query(learners, before: key, by: ends, zone)) { row in
            try (row["person_id", as: UUID.self], EarlierAbsence(number: row["number"], isIll: row["is_ill"]))
        }
        return Dictionary(found) { first, _ in first }
    }

    /// An absence that a note explains is left out, because the note itself says which lessons he misses.
    /// So is a missed meeting of a club, which says nothing about his day.
    /// An entry through the gates ends an absence only if it came after the missed lesson began: the teacher saw the class later.
    static func query(_ learners: Learners, before key: LessonKey, by ends: Date, _ zone: SchoolZone) -> SQL {
        let school: UUID = learners.school
        let bells: [(number: Int, starts: Date)] = learners.timetable.slots(of: key.classID, on: key.day).compactMap { slot in
            learners.timetable.bell(slot.number, of: key.classID, on: key.day).map { (slot.number, zone.date(key.day, $0.starts)) }
        }
        return """
            select person_id, number, is_ill from (
                select distinct on (a.person_id) a.person_id, l.number, l.class_id, a.noted_at, a.note_id,
                    a.reason is not distinct from 'illness' as is_ill
                from attendance a cross join lateral (select number, class_id, school_id from lesson where id = a.lesson_id offset 0) l
                where a.person_id = any(\(learners.pupils.map(\.id))) and a.lesson_day = \(key.day) and a.state in ('absent', 'excused')
                    and l.school_id = \(school) and l.number < \(min(key.number, ClubLessons.number))
                order by a.person_id, l.number desc, a.lesson_id) missed
            where note_id is null
                and not exists (
                    select from lesson later
                    where later.class_id = any(array[missed.class_id, \(key.classID)::uuid]) and later.day = \(key.day)
                        and later.number > missed.number and later.number < \(key.number) and later.called_at is not null
                        and (later.group_id is null or exists (
                            select from study_group_member m
                            where m.group_id = later.group_id and m.person_id = missed.person_id
                                and later.day between coalesce(m.from_on, later.day) and coalesce(m.until_on, later.day) offset 0))
                    offset 0)
                and (
                    select is_entering and passed_at >= all (
                        select starts
                        from unnest(\(bells.map(\.number))::int[], \(bells.map(\.starts))::timestamptz[]) bell (number, starts)
                        where bell.number = missed.number)
                    from gate_passage
                    where person_id = missed.person_id and school_id = \(school) and day = \(key.day) and not ended and passed_at <= \(ends)
                    order by passed_at desc, id limit 1) is not true
                and not exists (
                    select from sighting
                    where person_id = missed.person_id and school_id = \(school) and day = \(key.day) and cancelled_at is null
                        and seen_at >= missed.noted_at offset 0)
            """
    }
}
