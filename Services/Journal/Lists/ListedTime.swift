import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// When what a list brings was, and whether it is news.
///
/// Whatever belongs to a day before the school's today is history: it bears the time of its lesson and is said as history, so that it
/// stands in the diary and the feed where it happened, and in no alert and no daily letter. Today's and later things are news of this moment.
struct ListedTime: Sendable {
    let now: Date
    private let today: Day
    private let zone: SchoolZone
    private let bells: [Int: SchoolTimetable.Bell]

    init(_ now: Date, _ timetable: SchoolTimetable, in transaction: borrowing Transaction) throws {
        self.now = now
        zone = try Directory.zone(of: timetable.school, in: transaction)
        today = zone.day(of: now)
        bells = timetable.bells
    }

    func isHistory(_ day: Day) -> Bool { day < today }

    /// The end of the lesson on an earlier day, when its marks are given; noon where no bell rings for it.
    func of(_ number: Int?, on day: Day) -> Date {
        guard isHistory(day) else { return now }
        return zone.date(day, number.flatMap { bells[$0]?.ends } ?? TimeOfDay(hour: 12, minute: 0) ?? .midnight)
    }

    /// Says what belongs to these days, each as what it is.
    func publish<E: Event>(_ events: [(day: Day, event: E)], by outbox: Outbox, in transaction: borrowing Transaction) throws {
        try outbox.publish(history: events.filter { isHistory($0.day) }.map(\.event), in: transaction)
        try outbox.publish(events.filter { !isHistory($0.day) }.map(\.event), in: transaction)
    }
}
