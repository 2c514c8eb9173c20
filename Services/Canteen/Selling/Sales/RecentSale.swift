import Events
import Foundation
import Kernel
import Postgres

/// A sale that its cashier can still take back, paid from an account or in cash.
struct RecentSale: Sendable, Equatable {
    /// How many the cashier's page lists.
    static let maximumListed = 60

    let id: UUID
    let person: UUID?
    let isCash: Bool
    let amount: Money
    let fromBudget: Money
    /// What the family paid for the portions that the daily limit leaves out.
    let ordered: Money
    let items: [SoldItem]
    let soldAt: Date
    let day: Day

    /// Returns a cashier's latest sales, the newest first.
    static func of(_ cashier: UUID, at now: Date, in transaction: borrowing Transaction) throws -> [RecentSale] {
        let since: Date = now - UndoSale.longest
        return try transaction.records(
            """
            select id, person_id, coalesce(cash_kopecks > 0, false) as is_cash, amount_kopecks,
                coalesce(amount_kopecks - cash_kopecks, budget_kopecks) as budget_kopecks, items, sold_at, day,
                (select coalesce(sum(sold.price - (
                        select coalesce(sum(p.amount_kopecks), 0) from budget_part p
                        where p.person_id = sale.person_id and p.day = sale.day and p.sale_id = sale.id and p.meal = sold.meal)), 0)::bigint
                    from jsonb_to_recordset(portions) as sold (meal text, price bigint, "isOrdered" boolean)
                    where sold."isOrdered") as ordered
            from sale
            where sold_by = \(cashier) and sold_at > \(since) and class_id is null and state = 'completed'
                and undone_because is null
            union all
            select id, person_id, true, amount_kopecks, 0, items, sold_at, day, 0 from cash_sale
            where sold_by = \(cashier) and sold_at > \(since) and undone_at is null
            order by sold_at desc, id desc limit \(maximumListed)
            """
        ) { row in
            try RecentSale(
                id: row["id"], person: row["person_id"], isCash: row["is_cash"], amount: row["amount_kopecks"],
                fromBudget: row["budget_kopecks"], ordered: row["ordered"], items: row["items", as: JSON<[SoldItem]>.self].value,
                soldAt: row["sold_at"], day: row["day"])
        }
    }
}
