import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Homework that was set before a change of year and is due after it.
///
/// It belongs to the pupils who were in the lesson, whatever their class is now, and not to those who have taken
/// their class's name.
struct CarriedHomework: Sendable {
    /// The identifier of the lesson, or of the extra task.
    let id: UUID
    let isExtra: Bool
    let lesson: LessonKey
    let subject: String
    let text: String
    /// Nil for the subject's first lesson of the new year.
    let due: Day?
    let isForAll: Bool
    /// Those of the asked pupils who were given it.
    let pupils: Set<UUID>
    /// Those of them who have ticked it off.
    let done: Set<UUID>

    /// How many days before or after the change such homework is looked for.
    private static let reach = 183
    /// Homework without a day is for the new year only if it was set in so many last days of the old one.
    private static let lastDays = 21

    /// Returns the day of the change of year, applied or scheduled, over which homework may be due within `days`.
    static func turn(before days: ClosedRange<Day>, _ calendar: SchoolCalendar) -> Day? {
        let turns: [Day] = Array(calendar.turns.values) + [calendar.scheduledTurn?.day].compactMap(\.self)
        return turns.filter { $0 <= days.upperBound && days.lowerBound <= $0 + reach }.max()
    }

    /// Returns what these pupils carry over the change of year on the day `turn`.
    static func of(
        _ pupils: [UUID], over turn: Day, _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws -> [CarriedHomework] {
        let found: [CarriedHomework] = try tx.records(query(pupils, over: turn, timetable)) { row in
            try CarriedHomework(
                id: row["id"], isExtra: row["is_extra"],
                lesson: LessonKey(
                    classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"]),
                subject: row["subject"], text: row["homework"], due: row["due_on"], isForAll: row["is_for_all"],
                pupils: Set(row["pupils", as: [UUID].self]), done: Set(row["done", as: [UUID].self]))
        }.filter { !$0.pupils.isEmpty }
        guard found.contains(where: { $0.due == nil }) else { return found }
        let whole: SchoolTimetable = try SchoolTimetable.of(school: timetable.school, in: tx)
        return found.filter { $0.due != nil || !$0.hadNextLesson(before: turn, whole) }
    }

    private static func query(_ pupils: [UUID], over turn: Day, _ timetable: SchoolTimetable) -> SQL {
        let yearEnd: Day = timetable.calendar.terms.map(\.ends).filter { $0 < turn }.max() ?? turn
        let isForFirstLesson: SQL = "due_on is null and day >= \(yearEnd - lastDays)"
        let isTheirs: SQL = """
            (class_id = any(array(select place_id from stay)) and group_id is null
                or group_id = any(array(select place_id from stay))) and day between \(turn - reach) and \(turn - 1)
            """
        return """
            with stay as materialized (
                select person_id, place_id, from_on, until_on from \(Directory.placesOfLearning) p
                where person_id = any(\(pupils)) and school_id = \(timetable.school)
                    and (until_on is null or until_on >= \(turn - reach))),
            held as (
                select id, class_id, group_id, day, number, subject, homework, due_on from lesson where \(isTheirs)),
            given as (
                select *, false as is_extra, true as is_for_all from held where due_on >= \(turn)
                union all
                select *, false, true from (
                    select distinct on (class_id, group_id, subject) * from held
                    order by class_id, group_id, subject, day desc, number desc) latest
                where \(isForFirstLesson)
                union all
                select id, class_id, group_id, day, number, subject, body, due_on, true, is_for_all from homework_task
                where school_id = \(timetable.school) and class_id = any(array(
                        select place_id from stay
                        union select class_ids[1] from study_group where id = any(array(select place_id from stay))))
                    and day between \(turn - reach) and \(turn - 1) and (due_on >= \(turn) or \(isForFirstLesson)))
            select id, class_id, group_id, day, number, subject, homework, due_on, is_extra, is_for_all,
                array(
                    select s.person_id from stay s
                    where s.place_id = coalesce(given.group_id, given.class_id)
                        and given.day between coalesce(s.from_on, given.day) and coalesce(s.until_on, given.day)
                        and (given.is_for_all or exists (
                            select from homework_task_pupil t where t.task_id = given.id and t.person_id = s.person_id))
                ) as pupils,
                array(
                    select d.person_id from homework_done d
                    where d.person_id = any(\(pupils)) and d.lesson_id = given.id
                        and d.homework = given.homework) as done
            from given where homework is not null order by day, number, is_extra, id
            """
    }

    private func hadNextLesson(before turn: Day, _ timetable: SchoolTimetable) -> Bool {
        let next: LessonKey? = timetable.dueLesson(after: lesson) { slot in
            slot.subject == subject && (lesson.groupID == nil || slot.part?.id == lesson.groupID)
        }
        return next.map { $0.day < turn } ?? false
    }

    /// Returns the day of the change of year and the first due day that a lesson covers; nil if nothing can be carried to it.
    private static func dueDays(for key: LessonKey, _ subject: String, _ learners: Learners) -> (turn: Day, first: Day)? {
        let timetable: SchoolTimetable = learners.timetable
        guard !key.isMeeting, let turn = turn(before: key.day...key.day, timetable.calendar) else { return nil }
        let before: LessonKey? = timetable.step(from: key, by: -1) { slot in
            slot.subject == subject && (slot.part == nil || key.groupID == nil || slot.part?.id == key.groupID)
        }
        let first: Day = max(turn, before.map { $0.day + 1 } ?? turn)
        guard first <= key.day else { return nil }
        return (turn, first)
    }

    /// Returns the query behind a lesson's notices, if they need one.
    static func query(for key: LessonKey, _ subject: String, _ learners: Learners) -> SQL? {
        dueDays(for: key, subject, learners).map { query(learners.pupils.map(\.id), over: $0.turn, learners.timetable) }
    }

    /// Returns a sentence for each task that the pupils bring to a lesson, its subject's first from the due day on.
    static func notices(
        for key: LessonKey, _ subject: String, _ learners: Learners, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [String] {
        guard let (turn, first) = dueDays(for: key, subject, learners) else { return [] }
        return try of(learners.pupils.map(\.id), over: turn, learners.timetable, in: tx)
            .filter { $0.subject == subject && (first...key.day).contains($0.due ?? turn) }
            .map { task in
                let day: String = visit.format.date(task.lesson.day)
                guard task.pupils.count < learners.pupils.count else {
                    return visit.tr("Set last school year, on %@: %@", day, task.text)
                }
                let whom: [String] = learners.pupils.filter { task.pupils.contains($0.id) }.map(\.listedName)
                let named: String = whom.count > 3 ? visit.tr("pupils: %@", whom.count) : whom.joined(separator: ", ")
                return visit.tr("Set last school year, on %@ (%@): %@", day, named, task.text)
            }
    }
}
