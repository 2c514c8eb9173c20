import Foundation
import Kernel
import Postgres

extension ControlWork {
    /// The least weight at which a lesson's work counts as a control work.
    static let weight = 3
    /// Within how many days a typed or written work stands for one of the lesson plan, which it then replaces.
    static let leeway = 7

    /// Returns the control works of a class and its groups between two days of a school year, in order of time.
    ///
    /// These are the typed ones, those written without being announced, and those of the gradebooks' lesson plans.
    static func of(
        _ schoolClass: UUID, _ timetable: SchoolTimetable, from: Day, to: Day, today: Day,
        in transaction: borrowing Transaction
    ) throws -> [ControlWork] {
        try of([schoolClass], timetable, from: from, to: to, today: today, in: transaction)[schoolClass] ?? []
    }

    /// The same by class, with the same few statements however many classes there are.
    static func of(
        _ classes: [UUID], _ timetable: SchoolTimetable, from: Day, to: Day, today: Day,
        in transaction: borrowing Transaction
    ) throws -> [UUID: [ControlWork]] {
        // A lesson that classes share stands in the journal of the first.
        let shared: [UUID] = classes.flatMap(timetable.partIDs).compactMap { timetable.part($0)?.classIDs.first }
        let journals: [UUID] = Set(classes + shared).sorted()
        let stored: [ControlWork] = try stored(in: journals, from: from - leeway, to: to + leeway, in: transaction)
        let middle: Day = from + from.days(until: to) / 2
        let planned: [ControlWork] = try ofLessonPlans(
            in: journals, timetable, with: middle, today: today, in: transaction)
        let all: [ControlWork] = (stored + unreplaced(planned, by: stored)).filter { from <= $0.day && $0.day <= to }
        var byClass: [UUID: [ControlWork]] = [:]
        for work in all.sorted(by: {
            ($0.day, $0.key.number, $0.subject, $0.id) < ($1.day, $1.key.number, $1.subject, $1.id)
        }) {
            for home in work.key.groupID.flatMap(timetable.part)?.classIDs ?? [work.key.classID] {
                guard !work.isCalledOff(for: home, timetable) else { continue }
                byClass[home, default: []].append(work)
            }
        }
        return byClass
    }

    /// Whether a period at home has taken the work's lesson away from a class. A withdrawal brings the work back.
    private func isCalledOff(for schoolClass: UUID, _ timetable: SchoolTimetable) -> Bool {
        guard timetable.closedDays.closure(of: schoolClass, on: day) != nil else { return false }
        let group: UUID = key.groupID ?? key.classID
        guard isRecorded else { return !timetable.closedDays.wasHeld(key.lessonID) }
        return timetable.isDropped(key.lessonID, of: group, on: day)
    }

    /// Reads the works that teachers have typed or have written in lessons.
    private static func stored(in journals: [UUID], from: Day, to: Day, in transaction: borrowing Transaction) throws
        -> [ControlWork]
    {
        let rows: [ControlWork] = try transaction.records(
            """
            select class_id, group_id, day, number, subject, title, reason, planned_by_name, false as is_recorded
            from control_work where class_id = any(\(journals)) and not ended and day between \(from) and \(to)
            union all (
                select distinct on (class_id, group_id, day, number)
                    class_id, group_id, day, number, subject, title, null::text, null::text, true
                from lesson cross join lateral (
                    select work as title, coalesce(lesson.tenths, weight * 10) as tenths
                    union all select title, tenths from further_work where lesson_id = lesson.id offset 0) marked
                where class_id = any(\(journals)) and title is not null and marked.tenths >= \(Self.weight * 10)
                    and day between \(from) and \(to) and (called_at is not null
                        or not exists (select from displaced_record d where d.kind = 'test' and d.lesson_id = lesson.id offset 0))
                order by class_id, group_id, day, number, marked.tenths desc)
            """
        ) { row in
            var work = try ControlWork(row: row, reason: row["reason"], by: row["planned_by_name"])
            work.isRecorded = try row["is_recorded"]
            return work
        }
        var works: [ControlWork] = rows.filter { !$0.isRecorded }
        for written in rows where written.isRecorded {
            // What was planned for all is written by each group in its own lesson.
            let plan = works.firstIndex { work in
                work.key == written.key
                    || work.key.groupID == nil && work.key.classID == written.key.classID
                        && (work.day, work.key.number, work.subject) == (written.day, written.key.number, written.subject)
            }
            if let plan {
                works[plan].title = written.title
                works[plan].isRecorded = true
            } else {
                works.append(written)
            }
        }
        return works
    }
}
