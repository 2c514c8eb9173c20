/// A shop as the acquirer tells it.
struct AcquirerShop: Equatable, Sendable {
    let number: String
    /// Whether it may take payments.
    var isEnabled = true
    /// A test shop answers like a real one, and no money moves.
    var isTest = false
    /// The ИНН of its owner.
    var inn: String?
    /// The ways to pay that it has, of those that we know.
    var ways: Set<PaymentWay> = []
    /// Whether it makes receipts, and so wants one with every payment.
    var makesReceipts = false
    /// Who makes them: `avanpost` is ЮKassa itself, any other a rented cash register.
    var receiptProvider: String?

    /// Whether ЮKassa makes the receipts itself; these know fewer kinds of ``ReceiptMode``.
    var makesOwnReceipts: Bool { makesReceipts && receiptProvider == "avanpost" }
}
