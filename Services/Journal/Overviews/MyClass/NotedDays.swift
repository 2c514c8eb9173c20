import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres

/// Counts the school days that pupils missed while their class had no timetable, and so no register (BS-3).
enum NotedDays {
    /// Returns the days that confirmed notes for whole days cover, by pupil. Pupils without any are left out.
    static func byPupil(
        in record: ClassRecord, _ roll: Roll, days: ClosedRange<Day>, _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws -> [UUID: AbsenceCount] {
        let unlisted: [Day] = days.filter { timetable.hasUnlistedLessons(record.id, on: $0) }
        guard let first = unlisted.first, let last = unlisted.last else { return [:] }
        let notes: [AbsenceNote] = try AbsenceNote.confirmedWholeDays(
            of: Array(roll.pupils(from: first, to: last)), within: first...last, in: tx)
        var counts: [UUID: AbsenceCount] = [:]
        for day in unlisted {
            let covering: [UUID: [AbsenceNote]] = Dictionary(grouping: notes.filter { $0.term.takesIn(day) }, by: \.personID)
            guard !covering.isEmpty else { continue }
            for pupil in roll.pupils(from: day, to: day) {
                guard let own = covering[pupil] else { continue }
                counts[pupil, default: AbsenceCount()].days += 1
                if own.contains(where: { $0.reason == .illness }) { counts[pupil, default: AbsenceCount()].illDays += 1 }
            }
        }
        return counts
    }
}
