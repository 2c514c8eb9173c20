public import Foundation
public import Kernel

/// A mistaken charge was given back, in part or as a whole, after a tutor confirmed it (AC-12).
public struct RefundPosted: Event {
    public static let name = "ledger.refund.posted.v1"

    public let refundID: UUID
    public let chargeID: UUID
    public let saleID: UUID
    public let personID: UUID
    public let amount: Money
    public let kind: PurchaseKind
    /// What the statement says was bought.
    public let what: String
    /// In the words of who asked.
    public let reason: String
    public let askedBy: UUID
    public let confirmedBy: UUID
    public let postedAt: Date
    public let account: AccountState
    /// The first day of the accounting month in which it is given back.
    public let month: Day?
    /// What of the amount went back to the budget.
    public let budget: [BudgetPart]?
    /// The lines of the charge that it gives back; nil where it names none.
    public let lines: [RefundedLine]?
    /// What of the amount went back to subsidies; nil for nothing.
    public let subsidised: Money?

    public init(
        refundID: UUID, chargeID: UUID, saleID: UUID, personID: UUID, amount: Money, kind: PurchaseKind, what: String,
        reason: String, askedBy: UUID, confirmedBy: UUID, postedAt: Date, account: AccountState,
        month: Day? = nil, budget: [BudgetPart]? = nil, lines: [RefundedLine]? = nil, subsidised: Money? = nil
    ) {
        self.refundID = refundID
        self.chargeID = chargeID
        self.saleID = saleID
        self.personID = personID
        self.amount = amount
        self.kind = kind
        self.what = what
        self.reason = reason
        self.askedBy = askedBy
        self.confirmedBy = confirmedBy
        self.postedAt = postedAt
        self.account = account
        self.month = month
        self.budget = budget
        self.lines = lines
        self.subsidised = subsidised
    }

    public var aggregate: UUID { chargeID }

    public static var example: RefundPosted {
        RefundPosted(
            refundID: Example.refund, chargeID: Example.charge, saleID: Example.sale, personID: Example.child,
            amount: Money(kopecks: 4_500), kind: .personal, what: "Обед № 2", reason: "Пробили дважды",
            askedBy: Example.guardian, confirmedBy: Example.cashier, postedAt: Example.moment, account: .example,
            month: Example.month, budget: [.example], lines: [RefundedLine(line: 0, amount: Money(kopecks: 4_500))],
            subsidised: Money(kopecks: 1_000))
    }
}

/// A charge took the balance under the sum that the guardians named, or a confirmed meal left the account overdrawn.
public struct BalanceLow: Event {
    public static let name = "ledger.balance.low.v1"

    public let chargeID: UUID
    public let personID: UUID
    /// The sum that the guardians named; zero for an overdraft.
    public let below: Money
    public let at: Date
    public let account: AccountState

    public init(chargeID: UUID, personID: UUID, below: Money, at: Date, account: AccountState) {
        self.chargeID = chargeID
        self.personID = personID
        self.below = below
        self.at = at
        self.account = account
    }

    public var aggregate: UUID { account.accountID }

    public static var example: BalanceLow {
        BalanceLow(
            chargeID: Example.charge, personID: Example.child, below: Money(kopecks: 100_000), at: Example.moment, account: .example)
    }
}
