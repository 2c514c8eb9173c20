import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles a change of a school's calendar or of its days without meals.
///
/// Meal orders need no update, since they are read through ``MealCalendar``.
enum WhenMealDaysChange {
    /// The consumer of Directory's events; after each committed batch it refreshes the open pages of portions.
    ///
    /// - Parameters:
    ///   - schoolsChanged: what follows in the same transaction from a change of these schools, such as of their admissions.
    ///   - placed: what follows in the same transaction from a change of these pupils' stays.
    ///   - rightsChanged: what follows in the same transaction from a change of these people's rights.
    ///   - homeChanged: what follows in the same transaction when a school's meals go off or come back on these days.
    static func hearing(
        schoolsChanged: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void,
        placed: @escaping @Sendable ([UUID], borrowing Transaction) throws -> Void,
        rightsChanged: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void,
        homeChanged: @escaping @Sendable (UUID, [Day], borrowing Transaction) throws -> Void
    ) -> Hearing {
        let directory = DirectoryParts.hearing(
            queue: "canteen.directory", schoolsChanged: schoolsChanged, placed: { changed, tx, _ in try placed(changed.pupils, tx) },
            daysChanged: { schools, tx, outbox in
                for school in schools.sorted() {
                    try homeChanged(school, FollowHomeDays.run(at: school, now: Date(), in: tx), tx)
                    try react(school, at: Date(), in: tx, outbox)
                }
            }, rightsChanged: rightsChanged)
        return Hearing(queue: directory.queue, afterBatch: { await CanteenNews.ordersChanged.tell($0) }, directory.subscriptions)
    }

    /// Publishes the coming menus again, those of days off as ended, and withdraws the reminder of a menu that is no longer needed.
    static func react(_ school: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try MenuOfDay.tellAgain(of: school, from: Directory.zone(of: school, in: tx).day(of: now), in: tx, outbox)
        if let due = try tx.first("select day from menu_due where school_id = \(school) and not ended", as: Day.self),
            try !MealCalendar.of(school, on: due, in: tx).hasMeals(due)
        {
            try RemindOfMenu.settle(school, day: due, in: tx, outbox)
        }
        try StaleOrders.note(school: school, in: tx)
        CanteenNews.ordersChanged.note([school])
    }
}

extension StateBlock {
    /// Returns the notice shown on a day off in place of the menu, the meal order or the portions.
    static func dayOff(_ visit: Visit) -> StateBlock {
        .empty(visit.tr("No meals on this day"), visit.tr("It is no school day, or the kitchen is closed. Nothing is cooked or charged."))
    }
}
