import Kernel

extension Place {
    /// Returns what the meal costs the family: what it has paid, or else the price less the budget's expected part.
    ///
    /// - Parameter day: all the child's places of the day, which share a category's rate.
    func familyShare(among day: [Place], _ coverage: Coverage?) -> Money {
        if let bill, bill.isPaid { return bill.amount - bill.fromBudget - bill.fromSubsidies }
        let uncharged: [Place] = day.filter { $0.awaitsBudget && ($0.order.isWanted || $0.meal == meal) }
        let prices: [MealKind: Money] = Dictionary(uncharged.map { ($0.meal, $0.served.meal.price) }) { $1 }
        return served.meal.price - (coverage?.budgetParts(of: prices)[meal] ?? .zero)
    }
}
