import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

extension EnteredPeriod {
    private struct Recorded {
        let id: UUID
        let group: UUID
        let place: LessonChange.Place
        let hasMarks: Bool
    }

    /// Returns the period with the recorded lessons of its days sorted into those that stay held and those that it drops (HM-10).
    ///
    /// A lesson stays if it has begun or has a mark. On a day that is closed already, it keeps what was decided then.
    ///
    /// - Parameter snapshot: the school before this period is saved.
    func sortingRecordedLessons(_ snapshot: TimetableSnapshot, _ visit: Visit, in tx: borrowing Transaction) throws -> EnteredPeriod {
        try sortingRecordedLessons(snapshot, at: visit.now, visit.zone, in: tx)
    }

    /// Does the same outside a request.
    func sortingRecordedLessons(_ snapshot: TimetableSnapshot, at now: Date, _ zone: SchoolZone, in tx: borrowing Transaction) throws
        -> EnteredPeriod
    {
        guard ClosedDays.Closure(kind) != nil else { return self }
        let timetable: SchoolTimetable = snapshot.timetable()
        let closed: ClosedDays = timetable.closedDays
        let period: HomePeriod = snapshot.days.published(self)
        var sorted: EnteredPeriod = self
        sorted.heldLessons = []
        sorted.droppedLessons = []
        for lesson in try recorded(in: period.classIDs, timetable, in: tx) {
            let day: Day = lesson.place.day
            let concerned: [UUID] = timetable.classes(of: lesson.group).filter { timetable.schoolDays.applies(period, on: day, to: $0) }
            guard !concerned.isEmpty else { continue }
            if closed.closure(ofAll: concerned, on: day) != nil {
                if closed.wasHeld(lesson.id) { sorted.heldLessons.insert(lesson.id) }
                if closed.dropped(on: day).contains(lesson.id) { sorted.droppedLessons.insert(lesson.id) }
                continue
            }
            let begins: Date = zone.date(day, timetable.bell(at: lesson.place, of: lesson.group)?.starts ?? .midnight)
            if lesson.hasMarks || begins <= now {
                sorted.heldLessons.insert(lesson.id)
            } else {
                sorted.droppedLessons.insert(lesson.id)
            }
        }
        return sorted
    }

    private func recorded(in classes: [UUID], _ timetable: SchoolTimetable, in tx: borrowing Transaction) throws -> [Recorded] {
        // A joint lesson stands in the journal of its first class.
        let shared: [UUID] = classes.flatMap(timetable.partIDs(of:)).compactMap { timetable.part($0)?.classIDs.first }
        let isAsked: SQL = "class_id = any(\(Set(classes + shared).sorted())) and day between \(first) and \(last)"
        return try tx.records(
            """
            select id, coalesce(group_id, class_id) as learners, day, number,
                exists (select from mark where lesson_id = written.id and not ended) as has_marks
            from (
                select id, class_id, group_id, day, number from lesson where \(isAsked)
                union select lesson_id, class_id, group_id, day, number from homework_task where \(isAsked)
            ) written
            """
        ) { row in
            try Recorded(
                id: row["id"], group: row["learners"], place: LessonChange.Place(day: row["day"], number: row["number"]),
                hasMarks: row["has_marks"])
        }
    }
}
