import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Asks a class teacher to check who is at school while the gates' data are missing, once for each gap in the data.
package enum AttendanceChecks {
    /// How long the data may be missing before the class teacher is asked.
    private static let patience: TimeInterval = 15 * 60
    private static let columns: SQL = "id, school_id, class_id, day, since, ended"

    /// Returns since when the data are missing, if that is long, lessons are on, and nobody has accounted for some pupil.
    package static func dueSince(in today: ClassToday, at now: Date, _ zone: SchoolZone) -> Date? {
        let time: TimeOfDay = zone.timeOfDay(of: now)
        guard let since = today.gateDataMissingSince(at: time), now >= since + patience else { return nil }
        let isAnybodyInDoubt: Bool = today.pupils.contains { _, day in
            guard day.isExpected, day.lessons.contains(where: { $0.starts <= time }), day.lessons.contains(where: { time < $0.ends }) else {
                return false
            }
            let isUnseen: Bool = day.hasCard && day.place(at: time) == .unknown
            return isUnseen || day.discrepancy(at: time).map { !day.confirms($0, until: now, at: time) } == true
        }
        return isAnybodyInDoubt ? since : nil
    }

    /// Opens and ends the checks of some classes, and returns the events to publish.
    static func follow(_ classes: [ClassToday], at now: Date, _ zone: SchoolZone, in tx: borrowing Transaction) throws
        -> [AttendanceCheckChanged]
    {
        let day: Day = zone.day(of: now)
        let due: [(today: ClassToday, since: Date)] = classes.compactMap { today in dueSince(in: today, at: now, zone).map { (today, $0) } }
        let ended: [AttendanceCheckChanged] = try found(
            """
            update attendance_check set ended = true
            where class_id = any(\(classes.map(\.classID))) and not ended and (day <> \(day) or class_id <> all(\(due.map(\.today.classID))))
            returning \(columns)
            """, in: tx)
        guard !due.isEmpty else { return ended }
        let opened: [AttendanceCheckChanged] = try found(
            """
            insert into attendance_check as known (class_id, id, school_id, since, day)
            select *, \(day)::date from unnest(
                \(due.map(\.today.classID)), \(due.map { _ in UUID.v7() }), \(due.map(\.today.timetable.school)), \(due.map(\.since)))
            on conflict (class_id) do update set id = excluded.id, since = excluded.since, day = excluded.day, ended = false
            where known.ended
            returning \(columns)
            """, in: tx)
        return ended + opened
    }

    /// Returns a page of the latest check of each class, for republishing.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [AttendanceCheckChanged] {
        try found("select \(columns) from attendance_check where \(page.rows(by: "id"))", in: tx)
    }

    private static func found(_ query: SQL, in tx: borrowing Transaction) throws -> [AttendanceCheckChanged] {
        try tx.records(query) { row in
            let hasEnded: Bool = try row["ended"]
            return try AttendanceCheckChanged(
                checkID: row["id"], version: hasEnded ? 2 : 1, schoolID: row["school_id"], classID: row["class_id"], day: row["day"],
                since: row["since"], ended: hasEnded)
        }
    }
}
