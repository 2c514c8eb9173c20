public import Foundation
public import Kernel

/// What the payer of an automatic top-up is told.
public enum AutoTopUpStep: String, DescribedEnum {
    /// A debit is coming. It is made only after ``DebitWarningQueued``.
    case warning
    case debited
    /// The bank refused a debit, which is tried once more on the next day.
    case refused
    /// The next debit would exceed the month's cap.
    case capReached
    /// Ledger's database went back in time and may have lost a stop, so the payer must confirm. With a cause, an order has
    /// suspended the rule instead, and cancelling that order resumes it. With an intervention, money has left the account unspent.
    case paused
    case ended
}

/// Why a debit was refused, or an automatic top-up has ended.
public enum AutoTopUpCause: String, DescribedEnum {
    /// By the payer, in the cabinet.
    case stopped
    /// By a later consent of the same payer.
    case replaced
    /// The bank did not save the card or account.
    case notLinked
    case notEnoughMoney, bankLimit, declined
    /// The payer withdrew the permission at the bank.
    case revoked
    /// The card has expired or is blocked.
    case unusable
    case guardianshipEnded, accountClosed
    /// Another shop takes the child's money, or none.
    case shopChanged
    /// The acquirer does not let the shop make such debits.
    case shopRefused
    /// The fee has risen, or receipts need an address that the payer has not given.
    case termsChanged
}

/// What somebody has done that pauses or ends an automatic top-up, which replaces only money that was spent.
public enum AutoTopUpIntervention: String, DescribedEnum {
    case chargeback, cardRefund, cashOut, familyTransfer
    /// The accountant moved a payment to another account.
    case paymentMoved
    /// The cash desk or a payment system took a top-up back, or an opening balance was lowered.
    case topUpCancelled
    case stoppedBySchool
}

/// A step of an automatic top-up, for its payer alone.
public struct AutoTopUpStepped: Event {
    public static let name = "ledger.auto-top-up.stepped.v1"

    /// The same whenever this step is published; of a warning, the debit's id.
    public let stepID: UUID
    public let step: AutoTopUpStep
    /// The child.
    public let personID: UUID
    public let payerID: UUID
    public let schoolID: UUID
    /// What a debit takes, with the fee; of `capReached`, the cap.
    public let amount: Money
    /// The balance below which the account is topped up.
    public let below: Money
    /// The last four digits of the card; nil for СБП.
    public let card: String?
    /// Of a warning: the debit is not made before.
    public let dueAt: Date?
    public let cause: AutoTopUpCause?
    /// Why it is paused until the payer confirms, or has ended. Such a step has no `cause`.
    public let intervention: AutoTopUpIntervention?
    public let at: Date

    public init(
        stepID: UUID, step: AutoTopUpStep, personID: UUID, payerID: UUID, schoolID: UUID, amount: Money, below: Money,
        card: String? = nil, dueAt: Date? = nil, cause: AutoTopUpCause? = nil, intervention: AutoTopUpIntervention? = nil, at: Date
    ) {
        self.stepID = stepID
        self.step = step
        self.personID = personID
        self.payerID = payerID
        self.schoolID = schoolID
        self.amount = amount
        self.below = below
        self.card = card
        self.dueAt = dueAt
        self.cause = cause
        self.intervention = intervention
        self.at = at
    }

    public var aggregate: UUID { personID }

    public static var example: AutoTopUpStepped {
        AutoTopUpStepped(
            stepID: Example.topUp, step: .refused, personID: Example.child, payerID: Example.guardian,
            schoolID: Example.school, amount: Money(kopecks: 100_000), below: Money(kopecks: 30_000), card: "4477",
            dueAt: Example.later, cause: .notEnoughMoney, intervention: .cashOut, at: Example.moment)
    }
}

/// An automatic top-up has begun or ceased to wait for its payer's confirmation.
public struct AutoTopUpPauseChanged: VersionedEvent {
    public static let name = "ledger.auto-top-up-pause.changed.v1"

    public let autoTopUpID: UUID
    public let version: Int64
    /// The child.
    public let personID: UUID
    public let payerID: UUID
    /// Whether the wait is over: the payer has confirmed, or the top-up is suspended or has ended.
    public let ended: Bool

    public init(autoTopUpID: UUID, version: Int64, personID: UUID, payerID: UUID, ended: Bool = false) {
        self.autoTopUpID = autoTopUpID
        self.version = version
        self.personID = personID
        self.payerID = payerID
        self.ended = ended
    }

    public var aggregate: UUID { autoTopUpID }

    public static var example: AutoTopUpPauseChanged {
        AutoTopUpPauseChanged(autoTopUpID: Example.topUp, version: 1, personID: Example.child, payerID: Example.guardian)
    }
}

/// Notifier has queued the warning of a debit for its payer, in time and by at least one channel.
public struct DebitWarningQueued: Event {
    public static let name = "notifier.debit-warning.queued.v1"

    public let debitID: UUID
    public let at: Date

    public init(debitID: UUID, at: Date) {
        self.debitID = debitID
        self.at = at
    }

    public var aggregate: UUID { debitID }

    public static var example: DebitWarningQueued { DebitWarningQueued(debitID: Example.topUp, at: Example.moment) }
}
