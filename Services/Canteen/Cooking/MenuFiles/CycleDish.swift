import Kernel
import Tables

/// A dish of a cyclic menu, before its day has a number.
struct CycleDish {
    let line: Int
    let day: WrittenCycleDay
    let meal: MealKind
    let shift: String
    let dish: DraftDish

    /// Groups dishes into meals by day number; rows whose days lie beyond the longest cycle are returned as bad.
    static func days(
        _ dishes: [CycleDish], ration: String, noting account: inout CellAccount
    ) -> (days: [Int: [DraftMeal]], bad: [ImportMenu.BadLine]) {
        var days: [Int: [DraftMeal]] = [:]
        var bad: [ImportMenu.BadLine] = []
        var seen: Set<String> = []
        var last = ""
        for (one, number) in zip(dishes, WrittenCycleDay.numbers(of: dishes.map(\.day), noting: &account)) {
            if let number {
                let meal = "\(number) \(one.meal) \(one.shift)"
                if !seen.insert(meal).inserted, meal != last {
                    account.guess(Sentence("Row %@ returns to a meal that stood further up: their dishes are one meal.", "\(one.line)"))
                }
                last = meal
                days[number, default: []].add(one.dish, to: one.meal, ration: ration, shift: one.shift)
            } else {
                bad.append(.init(line: one.line, why: Sentence("A cycle has up to %@ weeks.", "\(CyclicMenu.mostWeeks)")))
            }
        }
        for number in days.keys.sorted() { days[number] = days[number]?.spreadOverShifts(noting: &account) }
        return (days, bad)
    }

    /// Returns a row's shift: from the shift column, or else from the meal's name. Throws if the two differ.
    static func shift(_ cell: String, of meal: WrittenMeal, line: Int) throws(ImportMenu.BadLine) -> String {
        guard cell.count <= 80 else { throw .init(line: line, why: Sentence("A ration and a shift are named in up to 80 letters.")) }
        guard !cell.isEmpty else { return meal.shift }
        guard meal.shift.isEmpty || [cell, "\(cell) смена"].contains(where: { WrittenMeal("обед \($0)")?.shift == meal.shift }) else {
            throw .init(line: line, why: Sentence("The row names two shifts: «%@» and «%@».", cell, meal.shift))
        }
        return cell
    }
}
