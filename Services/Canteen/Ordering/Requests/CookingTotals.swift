import Foundation
import Kernel
import Web

/// What the kitchen cooks for one meal of the day, summed across rations and divided by the shifts of the classes that eat.
struct CookingTotals: Encodable, Sendable, Equatable {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        /// The portions and their weight, for each of `heads`.
        let amounts: [String]
    }

    let title: String
    /// A column for each shift, unless only the first one eats, and last the column of all.
    let heads: [String]
    let dishes: [Row]
}

extension CookingTotals {
    /// One portion of a dish.
    private struct Helping {
        let name: String
        let shift: Int
        /// Nil if the menu's yield is not a weight.
        let grams: Double?
    }

    /// Returns the totals of each meal for which something is ordered.
    static func all(of ordered: [Place], meals: [MealKind], _ visit: Visit) -> [CookingTotals] {
        let shifts: [Int] = shifts(of: ordered)
        let heads: [String] = shifts.map { visit.tr("Shift %@", $0) } + [visit.tr("To cook in all")]
        return meals.compactMap { meal in
            let dishes: [Row] = helpingsByDish(of: ordered.filter { $0.meal == meal }).map { helpings in
                let parts: [[Helping]] = shifts.map { shift in helpings.filter { $0.shift == shift } } + [helpings]
                return Row(name: helpings[0].name, amounts: parts.map { amount(of: $0, visit) })
            }
            return dishes.isEmpty ? nil : CookingTotals(title: visit.tr(meal.title), heads: heads, dishes: dishes)
        }
    }

    /// Returns a sentence on each shift's portions; none if only the first shift eats.
    static func sentencesByShift(of ordered: [Place], meals: [MealKind], _ visit: Visit) -> [String] {
        shifts(of: ordered).map { shift in
            let counts: [String] = meals.compactMap { meal in
                let count: Int = ordered.count { $0.shift == shift && $0.meal == meal }
                return count == 0 ? nil : "\(visit.tr(meal.title)): \(count)"
            }
            return visit.tr("Shift %@. %@.", shift, counts.joined(separator: ", "))
        }
    }

    /// Returns the weight of a portion; the parts of a yield like «90/30» are added up.
    static func grams(ofYield text: String) -> Double? {
        let parts: [Double?] = text.split(separator: "/").map { DraftDish.amount($0.trimmingCharacters(in: .whitespaces)) }
        return parts.isEmpty || parts.contains(nil) ? nil : parts.compactMap(\.self).reduce(0, +)
    }

    /// Returns a weight in kilograms, to a tenth.
    static func kilograms(_ grams: Double, _ visit: Visit) -> String {
        let tenths: Int = Int((grams / 100).rounded())
        return tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10)\(visit.language == .russian ? "," : ".")\(tenths % 10)"
    }

    private static func shifts(of ordered: [Place]) -> [Int] {
        let shifts: [Int] = Set(ordered.map(\.shift)).sorted()
        return shifts == [1] ? [] : shifts
    }

    /// Groups the portions by dish, in the menu's order. Names that differ only in case or spaces are one dish.
    private static func helpingsByDish(of eaters: [Place]) -> [[Helping]] {
        var places: [String: Int] = [:]
        var groups: [[Helping]] = []
        var seen: Set<UUID> = []
        let byRation: [UUID: [Place]] = Dictionary(grouping: eaters, by: \.served.id)
        for served in eaters.map(\.served) where seen.insert(served.id).inserted {
            for dish in served.meal.dishes {
                let key: String = FoodName.key(dish.name)
                let place: Int = places[key] ?? groups.count
                if places.updateValue(place, forKey: key) == nil { groups.append([]) }
                let grams: Double? = grams(ofYield: dish.yieldGrams)
                groups[place] += byRation[served.id, default: []].map { Helping(name: dish.name, shift: $0.shift, grams: grams) }
            }
        }
        return groups
    }

    private static func amount(of helpings: [Helping], _ visit: Visit) -> String {
        guard !helpings.isEmpty else { return "–" }
        let portions: String = visit.trn(helpings.count, "%d portion", "%d portions")
        let weights: [Double] = helpings.compactMap(\.grams)
        guard weights.count == helpings.count else { return portions }
        return visit.tr("%@, %@ kg", portions, kilograms(weights.reduce(0, +), visit))
    }
}
