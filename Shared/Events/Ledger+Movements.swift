public import Foundation
public import Kernel

/// How money came to a child's account or left it without a purchase and without being paid in.
public enum MovementKind: String, DescribedEnum {
    /// From or to another child of the family (AC-09); the sign of the amount says which.
    case familyTransfer
    /// Paid out to the family (BY-04).
    case payout
    /// Back to the card that it came from (AC-02).
    case cardReturn
    /// The payment system cancelled its own top-up (AC-03).
    case cancelledTopUp
}

/// Money moved on a child's account. Purchases, top-ups, refunds and paid services have events of their own.
public struct MoneyMoved: Event {
    public static let name = "ledger.money.moved.v1"

    /// The movement's id; a family transfer is published once for each of its two children.
    public let movementID: UUID
    public let personID: UUID
    public let kind: MovementKind
    /// Below zero when it left the account.
    public let amount: Money
    public let by: UUID?
    public let at: Date
    public let account: AccountState
    /// True for a `cancelledTopUp` by which the accountant took off a bank payment that was not meant for this child.
    public let isMisdirected: Bool?
    /// True for a `cardReturn` that the payer has forced by disputing the payment at the bank.
    public let isChargeback: Bool?

    public init(
        movementID: UUID, personID: UUID, kind: MovementKind, amount: Money, by: UUID? = nil, at: Date, account: AccountState,
        isMisdirected: Bool? = nil, isChargeback: Bool? = nil
    ) {
        self.movementID = movementID
        self.personID = personID
        self.kind = kind
        self.amount = amount
        self.by = by
        self.at = at
        self.account = account
        self.isMisdirected = isMisdirected
        self.isChargeback = isChargeback
    }

    public var aggregate: UUID { account.accountID }

    public static var example: MoneyMoved {
        MoneyMoved(
            movementID: Example.topUp, personID: Example.child, kind: .familyTransfer, amount: Money(kopecks: -20_000),
            by: Example.guardian, at: Example.moment, account: .example, isMisdirected: false, isChargeback: false)
    }
}
