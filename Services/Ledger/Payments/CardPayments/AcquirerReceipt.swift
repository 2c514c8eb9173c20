import Foundation
import Kernel

/// A receipt by 54-ФЗ as the acquirer tells it. A payment can succeed while its receipt fails.
struct AcquirerReceipt: Equatable, Sendable {
    enum Status: String, Sendable { case pending, succeeded, canceled }

    let id: String
    let status: Status
    /// The acquirer's ID of the payment.
    var payment: String?
    /// The acquirer's ID of the refund, if it is a refund's receipt.
    var refund: String?
    /// What of an advance it offsets, below zero if it takes an offset back; nil when it is no such receipt.
    var offset: Money?
}

/// The second receipt of an advance: what was given for it.
struct AdvanceOffset: Equatable, Sendable {
    /// Ours; the key of idempotence.
    let id: UUID
    /// The acquirer's ID of the payment that brought the advance.
    let payment: String
    /// Above zero, because the acquirer takes no receipt that undoes an offset.
    let amount: Money
    let receipt: CardReceipt
}
