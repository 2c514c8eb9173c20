import Foundation
import Kernel
import Postgres
import Web

/// A cashier's cash of a day: what she took, and what she counted at the end of her shift.
///
/// What the drawer should have held follows from the sales as they stand, so one that arrives late mends the count.
struct Drawer: Sendable, Equatable {
    struct Count: Sendable, Equatable {
        let cashier: UUID
        /// The change with which the shift began.
        let float: Money
        let counted: Money
        let countedAt: Date

        /// Stores the count; a later one of the same day replaces it.
        func save(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws {
            try transaction.execute(
                """
                insert into drawer_count (school_id, day, counted_by, float_kopecks, counted_kopecks, counted_at)
                values (\(school), \(day), \(cashier), \(float), \(counted), \(countedAt))
                on conflict (school_id, day, counted_by) do update set float_kopecks = excluded.float_kopecks,
                    counted_kopecks = excluded.counted_kopecks, counted_at = excluded.counted_at
                """)
        }
    }

    let cashier: UUID
    /// Her cash sales, the undone ones too.
    let sales: [CashSale]
    let count: Count?

    var standing: [CashSale] { sales.filter { !$0.isUndone } }
    var taken: Money { standing.map(\.amount).total }

    /// What was counted, less what the drawer should have held at that moment; nil without a count.
    var difference: Money? { count.map { $0.counted - $0.float - taken(by: $0.countedAt) } }

    /// Whether the drawer is counted, agrees, and has not changed since.
    var isRight: Bool { difference == .zero && count.map { taken(by: $0.countedAt) } == taken }

    private func taken(by moment: Date) -> Money {
        sales.filter { $0.soldAt <= moment && ($0.undoneAt ?? .distantFuture) > moment }.map(\.amount).total
    }

    /// Returns the drawers of all cashiers who took cash or counted it.
    static func all(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [Drawer] {
        let sales: [CashSale] = try CashSale.all(at: school, on: day, in: transaction)
        let counts: [Count] = try transaction.records(
            """
            select counted_by, float_kopecks, counted_kopecks, counted_at from drawer_count
            where school_id = \(school) and day = \(day)
            """
        ) { row in
            try Count(
                cashier: row["counted_by"], float: row["float_kopecks"], counted: row["counted_kopecks"],
                countedAt: row["counted_at"])
        }
        return Set(sales.map(\.soldBy) + counts.map(\.cashier)).sorted().map { cashier in
            Drawer(
                cashier: cashier, sales: sales.filter { $0.soldBy == cashier },
                count: counts.first { $0.cashier == cashier })
        }
    }

    /// Says how the count came out.
    func words(_ visit: Visit) -> String {
        guard let count, let difference else { return visit.tr("The drawer is not counted.") }
        let counted: String = visit.tr(
            "Counted at %@: %@, of which %@ was there at the start.", visit.format.time(count.countedAt),
            visit.format.money(count.counted), visit.format.money(count.float))
        let outcome: String =
            difference == .zero
            ? visit.tr("It agrees with the sales.")
            : difference < .zero
                ? visit.tr("Shortage: %@.", visit.format.money(-difference))
                : visit.tr("Surplus: %@.", visit.format.money(difference))
        let since: Money = taken - taken(by: count.countedAt)
        let later: String? = since == .zero ? nil : visit.tr("Cash since the count: %@.", visit.format.money(since))
        return [counted, outcome, later].compactMap(\.self).joined(separator: " ")
    }
}
