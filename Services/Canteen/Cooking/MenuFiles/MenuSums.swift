import Foundation
import Tables

/// Adds up the prices and nutrients of a federal form's dishes, to compare them with its totals.
struct MenuSums {
    private static let nutrients: [String] = ["kcal", "protein_g", "fat_g", "carbs_g"]
    /// How many parts back a total may begin: more than a day has meals.
    private static let longestReach: Int = 16

    private struct State {
        var dishes: Int = 0
        var sums: [String: Decimal] = [:]
    }

    private var prices: RunningSum = RunningSum()
    private var whole: State = State()
    /// What had been read where each of the latest parts began.
    private var beginnings: [State] = []

    /// - Parameter cell: a dish's cell by its column's key.
    mutating func add(_ cell: (String) -> String) {
        prices.add(Totals.number(in: cell("price_rub")) ?? 0)
        whole.dishes += 1
        for key in Self.nutrients { whole.sums[key, default: 0] += Totals.number(in: cell(key)) ?? 0 }
    }

    /// Notes a new meal or a total.
    mutating func beginPart() {
        prices.beginPart()
        if beginnings.last?.dishes != whole.dishes { beginnings = beginnings.suffix(Self.longestReach) + [whole] }
    }

    /// Returns each number of a total beside what was read for it.
    ///
    /// The form shows nutrients rounded and adds them up unrounded, so each dish may be off by half a unit.
    func compare(_ cell: (String) -> String) -> [ComparedTotal] {
        var compared: [ComparedTotal] =
            Totals.number(in: cell("price_rub")).map { [ComparedTotal($0, prices.read(for: $0), isMoney: true)] } ?? []
        for key in Self.nutrients {
            guard let stated = Totals.number(in: cell(key)), stated != 0 else { continue }
            let parts: [(sum: Decimal, slack: Decimal)] = ([State()] + beginnings).map { start in
                ((whole.sums[key] ?? 0) - (start.sums[key] ?? 0), Decimal(whole.dishes - start.dishes + 1) / 2)
            }
            let nearest: Decimal = parts.map(\.sum).min { abs($0 - stated) < abs($1 - stated) } ?? 0
            compared.append(ComparedTotal(stated, parts.contains { abs($0.sum - stated) <= $0.slack } ? stated : nearest))
        }
        return compared
    }
}
