import Events

extension Notice {
    /// There is no money, or no account that it could be on.
    static let unpaidReasons: Set<DeclineReason> = [.notEnoughMoney, .noAccount, .accountClosed]

    /// A meal with the class that the child has eaten and could not pay.
    var isUnpaidMeal: Bool {
        guard case .refusal(_, .collective, let reason, _) = facts else { return false }
        return Self.unpaidReasons.contains(reason)
    }
}
