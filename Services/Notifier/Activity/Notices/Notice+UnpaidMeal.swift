import Events

extension Notice {
    /// The refusal reasons that mean an unpaid meal: too little money, or no open account.
    static let unpaidReasons: Set<DeclineReason> = [.notEnoughMoney, .noAccount, .accountClosed]

    /// A meal with the class that the child has eaten and could not pay.
    var isUnpaidMeal: Bool {
        guard case .refusal(_, .collective, let reason, _) = facts else { return false }
        return Self.unpaidReasons.contains(reason)
    }

    /// The names of the meals that a till did not hand out, because of the account or the daily limit.
    var refusedMeals: [String] {
        guard case .refusal(let bill, let kind, let reason, _) = facts, kind != .collective,
            reason == .dailyLimit || Self.unpaidReasons.contains(reason)
        else { return [] }
        return bill.items.filter { !$0.parts.isEmpty }.map(\.name)
    }

    var isRefusedMeal: Bool { !refusedMeals.isEmpty }

    /// Whether a top-up would settle it.
    var asksForMoney: Bool {
        switch facts {
        case .lowBalance, .service(.refused, _), .refusal(_, .collective, .notEnoughMoney, _): true
        default: false
        }
    }
}
