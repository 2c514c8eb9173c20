import Events
import Foundation
import Kernel
import Postgres

/// What a till's sale of a meal must know of its buyer besides his servings: what the budget pays, and what adults have ordered.
struct TillEntitlement: Sendable {
    let coverage: Coverage?
    /// The meals whose first portion the daily limit leaves out.
    let ordered: Set<MealKind>

    /// Reads both in one statement, because the queue at the till waits for every round trip.
    init(of child: UUID, at school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let rows: [(coverage: Coverage?, wish: MealOrders.Wish?)] = try tx.records(
            """
            select wish.*, c.grade, c.id, c.meals, c.is_by_grade, c.rate, c.budget, c.paid
            from (\(MealOrders.rows(of: [child], at: [school], on: day))) wish
            full join (select row_number() over () as place, * from (\(Coverage.rows(of: [child], at: school, on: day))) held) c on false
            order by c.place
            """
        ) { row in
            let isCategory: Bool = try row["id", as: UUID?.self] != nil
            return try isCategory ? (Coverage(row: row, at: school), nil) : (nil, MealOrders.wish(in: row, on: day))
        }
        coverage = rows.compactMap(\.coverage).reduce(nil) { $0?.joined(with: $1) ?? $1 }
        ordered = Set(MealOrders(rows.map(\.wish)).mealsOrderedByAdults(for: child, at: school))
    }

    /// Marks the dearest portion of each ordered meal among these.
    ///
    /// - Parameter repeated: the meals of which this sale is not the first.
    func marking(_ portions: [SoldPortions], but repeated: Set<MealKind>) -> [SoldPortions] {
        let lines: [Int] = ordered.subtracting(repeated).compactMap { meal in
            portions.indices.filter { portions[$0].meal == meal.rawValue }.max { portions[$0].price < portions[$1].price }
        }
        return portions.enumerated().map { line, sold in
            guard lines.contains(line) else { return sold }
            return SoldPortions(meal: sold.meal, ration: sold.ration, price: sold.price, quantity: sold.quantity, isOrdered: true)
        }
    }
}
