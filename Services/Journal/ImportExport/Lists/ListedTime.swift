import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Decides the timestamp of imported records, and whether they are published as history or as news.
///
/// A record of a day before the school's today is history: it gets the time of its lesson, so it appears in the diary
/// and the feed on that day and causes no alert or digest. Records of today or later are news, stamped with `now`.
struct ListedTime: Sendable {
    let now: Date
    let today: Day
    let zone: SchoolZone
    private let timetable: SchoolTimetable

    init(_ now: Date, _ timetable: SchoolTimetable, in transaction: borrowing Transaction) throws {
        self.now = now
        zone = try Directory.zone(of: timetable.school, in: transaction)
        today = zone.day(of: now)
        self.timetable = timetable
    }

    func isHistory(_ day: Day) -> Bool { day < today }

    /// Returns a record's timestamp: on a past day the lesson's end (noon if it has no bell), otherwise `now`.
    func of(_ number: Int?, of schoolClass: UUID, on day: Day) -> Date {
        guard isHistory(day) else { return now }
        let ends: TimeOfDay? = number.flatMap { timetable.bell($0, of: schoolClass, on: day)?.ends }
        return zone.date(day, ends ?? TimeOfDay(hour: 12, minute: 0) ?? .midnight)
    }

    /// Publishes the events of past days as history, and the others as ordinary events.
    func publish<E: Event>(_ events: [(day: Day, event: E)], by outbox: Outbox, in transaction: borrowing Transaction) throws {
        try outbox.publish(history: events.filter { isHistory($0.day) }.map(\.event), in: transaction)
        try outbox.publish(events.filter { !isHistory($0.day) }.map(\.event), in: transaction)
    }
}
