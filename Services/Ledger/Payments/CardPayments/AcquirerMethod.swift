import Foundation
import Kernel

/// A way to pay that we ask for by name, as the acquirer writes it.
enum PaymentWay: String, CaseIterable, Codable, Sendable {
    case card = "bank_card"
    case sbp
}

/// What somebody paid with or saved, as the acquirer tells it.
struct AcquirerMethod: Equatable, Sendable {
    enum Status: String, Sendable { case pending, active, inactive }

    /// Every payment has one; it is good for debits only if `isSaved`, and only in its shop.
    let id: String
    /// `bank_card`, `sbp`, `sberbank`, `yoo_money` and others.
    let type: String
    var isSaved = false
    /// The acquirer's words for it: `Bank card *4477`.
    var title: String?
    /// The last four digits, if it is a card.
    var card: String?
    /// Of one that is saved without money: whether the payer has agreed.
    var status: Status?
    /// Where the payer goes to agree; nil once he need not.
    var confirmAt: String?

    /// Nil for a way that we never ask for by name.
    var way: PaymentWay? { PaymentWay(rawValue: type) }
}

/// Money that is taken by a saved method.
struct CardDebit: Equatable, Sendable {
    /// Ours; the key of idempotence, and told with the payment as its `order`.
    let id: UUID
    let total: Money
    let description: String
    /// The acquirer's ID of the saved method.
    let method: String
    let receipt: CardReceipt?
    var shares: [CardShare] = []
}
