import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The deadline for ordering and cancelling a day's meals, as Canteen publishes it (BY-16).
///
/// It is the first shift's. Another shift may have a deadline of its own, which Canteen does not publish.
package struct MealCutOff: Sendable, Equatable {
    let day: Day
    let until: Date

    package static let hearing = Hearing(
        queue: "journal.menus", [.each(MenuPublished.self) { heard, tx, _ in try remember(heard, in: tx) }.needing(revision: 2)])

    static func remember(_ heard: Received<MenuPublished>, in transaction: borrowing Transaction) throws {
        let menu = heard.event
        try transaction.execute(
            """
            insert into meal_cut_off as known (menu_id, school_id, day, order_until, version, ended)
            values (\(menu.menuID), \(menu.schoolID), \(menu.day), \(menu.orderUntil), \(heard.version), \(menu.ended))
            on conflict (menu_id) do update set day = excluded.day, order_until = excluded.order_until, version = excluded.version,
                ended = excluded.ended
            where excluded.version \(VersionRule(for: [heard]).comparison) known.version
            """)
    }

    static func of(_ school: UUID, from first: Day, through last: Day, in transaction: borrowing Transaction) throws -> [MealCutOff] {
        try transaction.records(
            """
            select day, order_until from meal_cut_off
            where school_id = \(school) and day between \(first) and \(last) and order_until is not null and not ended order by day
            """
        ) { try MealCutOff(day: $0["day"], until: $0["order_until"]) }
    }

    /// Returns a calendar event for the last 15 minutes before the deadline: long enough to be noticed and to act.
    /// For a child of another shift, the event takes the whole day of the meals and names no hour.
    func event(for days: ChildDays, _ visit: Visit, in zone: SchoolZone) -> ICalendar.Event {
        let format = Format(visit.language, zone: zone)
        guard days.isInFirstShift(on: day) else {
            return ICalendar.Event(
                id: "meals-\(day)", time: .days(day, day),
                title: visit.tr("Meals of %@: the deadline for ordering is on the meals page", format.date(day)))
        }
        return ICalendar.Event(
            id: "meals-\(day)", time: .from(until.addingTimeInterval(-900), to: until),
            title: visit.tr("Meals of %@: order or cancel until %@", format.date(day), format.time(until)))
    }
}
