import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The family's share of a sale, paid in cash by a child of whose meal the budget pays the rest.
///
/// The sale is an ordinary one. Ledger puts the cash on the child's account, from which the sale's charge takes it.
enum CashShare {
    private static let columns: SQL = "id, person_id, school_id, day, cash_parts, sold_by, cash_returned_at is not null as is_undone"

    /// Estimates what the budget pays of each meal of a basket; it pays none that the child has had.
    static func budget(for priced: Basket.Priced, by coverage: Coverage?, had: [Serving]) -> [MealKind: Money] {
        var prices: [MealKind: Money] = [:]
        for portions in priced.portions {
            guard let meal = MealKind(rawValue: portions.meal), !had.contains(where: { $0.meal == meal }) else { continue }
            prices[meal] = max(prices[meal] ?? .zero, portions.price)
        }
        return coverage?.budgetParts(of: prices) ?? [:]
    }

    /// Divides cash among a basket's lines: the buffet's goods first, then what the budget leaves of each meal.
    static func parts(of cash: Money, for priced: Basket.Priced, budget: [MealKind: Money]) -> [CashShareChanged.Part] {
        let buffet: Money = min(cash, priced.amount - priced.portions.map { $0.price * $0.quantity }.total)
        var parts: [CashShareChanged.Part] = [.init(portions: nil, amount: buffet)]
        var left: Money = cash - buffet
        var unused: [MealKind: Money] = budget
        for (place, portions) in priced.portions.enumerated() {
            var due: Money = portions.price * portions.quantity
            if let meal = MealKind(rawValue: portions.meal), let offered = unused[meal] {
                unused[meal] = max(.zero, offered - due)
                due = max(.zero, due - offered)
            }
            // An offline till may have counted on less from the budget.
            let amount: Money = place == priced.portions.count - 1 ? left : min(left, due)
            parts.append(.init(portions: portions, amount: amount))
            left -= amount
        }
        return parts.filter { $0.amount > .zero }
    }

    /// Returns the cash that was taken for a sale, which is zero if the budget paid all; nil for any other sale.
    static func taken(for sale: UUID, in tx: borrowing Transaction) throws -> Money? {
        try tx.first("select cash_kopecks from sale where id = \(sale) and cash_kopecks is not null", as: Money.self)
    }

    /// Stores the cash of a sale and tells Ledger.
    static func take(
        _ parts: [CashShareChanged.Part], for sale: UUID, in tx: borrowing Transaction, outbox: Outbox
    ) throws -> CashShareChanged? {
        let stored: [CashShareChanged] = try read(
            """
            update sale set cash_kopecks = \(parts.map(\.amount).total), cash_parts = \(JSON(parts)) where id = \(sale)
            returning \(columns)
            """, in: tx)
        guard let event = stored.first, !parts.isEmpty else { return nil }
        try outbox.publish(event, in: tx)
        return event
    }

    /// Notes that a cashier has given back the cash of her sale, once.
    ///
    /// - Returns: the sum; nil if there is none to give back.
    @discardableResult
    static func giveBack(_ undo: UndoSale, at moment: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Money? {
        let returned: [CashShareChanged] = try read(
            """
            update sale set cash_returned_at = greatest(\(moment), sold_at)
            where id = \(undo.saleID) and sold_by = \(undo.by) and sold_at > \(moment - UndoSale.longest) and cash_kopecks > 0
                and cash_returned_at is null
            returning \(columns)
            """, in: tx)
        guard let event = returned.first else { return nil }
        try outbox.publish(event, in: tx)
        return event.parts.map(\.amount).total
    }

    /// Returns a page of all shares, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [CashShareChanged] {
        try read("select \(columns) from sale where cash_kopecks > 0 and \(page.rows(by: "id"))", in: tx)
    }

    private static func read(_ statement: SQL, in tx: borrowing Transaction) throws -> [CashShareChanged] {
        try tx.records(statement) { row in
            try CashShareChanged(
                saleID: row["id"], personID: row["person_id"], schoolID: row["school_id"], day: row["day"],
                parts: row["cash_parts", as: JSON<[CashShareChanged.Part]>.self].value, by: row["sold_by"], isUndone: row["is_undone"])
        }
    }
}
