import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// The kitchen takes a published day back: it becomes a draft again, and nothing of it is cooked, sold or charged.
///
/// Orders are kept. They count only on a day with a menu, so they hold again if the day is published again.
struct WithdrawMenu {
    enum Refused: Error, Equatable {
        case isOver
        /// Meals of the day are already sold, so the menu can only be corrected.
        case isSold
    }

    let school: UUID
    let day: Day
    let by: UUID

    /// Withdraws the day. A day without a menu stays as it is.
    ///
    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws {
        let locked = try transaction.first(
            "select id, version + 1 from menu where school_id = \(school) and day = \(day) for update", as: UUID.self, Int64.self)
        guard let (menu, next) = locked else { return }
        guard try day >= Directory.zone(of: school, in: transaction).day(of: now) else { throw Refused.isOver }
        guard try !Self.isSold(at: school, on: day, in: transaction) else { throw Refused.isSold }
        if try MenuDraft.of(school, on: day, in: transaction) == nil {
            try MenuDraft(meals: MenuOfDay.meals(school: school, day: day, in: transaction).map(DraftMeal.init))
                .save(school, on: day, by: by, in: transaction, at: now)
        }
        try Self.remove(menu, as: next, at: school, on: day, in: transaction, outbox)
    }

    /// Deletes a locked menu, and tells the other services that it has ended.
    ///
    /// - Parameter caterer: its author, if the menu goes because he is not admitted on its day.
    static func remove(
        _ menu: UUID, as next: Int64, at school: UUID, on day: Day, of caterer: UUID? = nil,
        in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws {
        try transaction.execute("delete from menu where id = \(menu)")
        let version = try transaction.first(
            """
            insert into withdrawn_menu as known (id, school_id, day, version, caterer_id)
            values (\(menu), \(school), \(day), \(next), \(caterer))
            on conflict (id) do update set version = greatest(known.version + 1, excluded.version), caterer_id = excluded.caterer_id
            returning version
            """, as: Int64.self)
        let told = try MenuOfDay.told(menu, version: version ?? next, school: school, day: day, meals: [], in: transaction)
        try outbox.publish(told, in: transaction)
        try StaleOrders.note(school: school, in: transaction)
        CanteenNews.ordersChanged.note([school])
    }

    /// Whether a meal of the day is paid or being paid, at a till or with a class.
    static func isSold(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Bool {
        // Counted: asked whether one exists, the planner hopes for an early hit among all schools' sales.
        let isSold = try transaction.first(
            """
            select count(*) > 0 from (
                select id from sale
                where school_id = \(school) and day = \(day) and meal <> 'buffet' and state in ('pending', 'completed')
                union all
                select id from cash_sale
                where school_id = \(school) and day = \(day) and meal <> 'buffet' and undone_at is null
            ) sold
            """, as: Bool.self)
        return isSold ?? false
    }

    /// Continues a republished menu's version from the version of its withdrawal.
    ///
    /// - Returns: the menu's new version; nil if it had not been withdrawn.
    static func resume(_ menu: UUID, in transaction: borrowing Transaction) throws -> Int64? {
        try transaction.first(
            """
            with withdrawn as (delete from withdrawn_menu where id = \(menu) returning version)
            update menu set version = greatest(menu.version, withdrawn.version + 1) from withdrawn where menu.id = \(menu)
            returning menu.version
            """, as: Int64.self)
    }
}
