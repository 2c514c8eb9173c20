import Foundation
import Kernel

/// Whoever takes bank cards for us on pages of his own (AC-02): the port that the rest of the service knows.
///
/// Everything that changes something carries a key of idempotence: asked again with the same key, it is done once.
protocol Acquirer: Sendable {
    /// What the shop is, as the acquirer knows it.
    func me() async throws(AcquirerFailure) -> AcquirerShop
    /// Asks for a payment that the payer then makes on the acquirer's page.
    func create(_ order: CardOrder) async throws(AcquirerFailure) -> AcquirerPayment
    /// What became of it.
    func payment(_ id: String) async throws(AcquirerFailure) -> AcquirerPayment
    /// Takes money that is only held on the card.
    func capture(_ id: String, amount: Money, key: UUID) async throws(AcquirerFailure) -> AcquirerPayment
    /// Lets go of money that is only held on the card.
    func cancel(_ id: String, key: UUID) async throws(AcquirerFailure) -> AcquirerPayment
    /// Gives paid money back to the card it came from.
    /// - Parameter reason: up to 250 characters, as the payer may read it in his statement.
    func refund(
        _ id: String, amount: Money, reason: String, receipt: CardReceipt?, key: UUID
    ) async throws(AcquirerFailure) -> AcquirerRefund
    /// What became of a refund.
    func refund(_ id: String) async throws(AcquirerFailure) -> AcquirerRefund
    /// All refunds of a payment.
    func refunds(of payment: String) async throws(AcquirerFailure) -> [AcquirerRefund]

    /// Asks the payer to save a card or СБП without paying; he agrees on the acquirer's page.
    func saveMethod(
        _ way: PaymentWay, returnAddress: String, key: UUID
    ) async throws(AcquirerFailure) -> AcquirerMethod
    /// What became of that.
    func method(_ id: String) async throws(AcquirerFailure) -> AcquirerMethod
    /// Takes money by a saved method, without the payer. The answer may be `pending`.
    func debit(_ debit: CardDebit) async throws(AcquirerFailure) -> AcquirerPayment

    /// Asks for the receipt that offsets a payment's advance by what was given for it.
    func offset(_ offset: AdvanceOffset) async throws(AcquirerFailure) -> AcquirerReceipt
    /// All receipts of a payment, without those of its refunds.
    func receipts(of payment: String) async throws(AcquirerFailure) -> [AcquirerReceipt]

    /// A page of the shop's payments that were begun in a span of time, newest first.
    /// - Parameter cursor: `next` of the page before; nil for the first.
    func payments(
        in span: Range<Date>, cursor: String?
    ) async throws(AcquirerFailure) -> AcquirerList<AcquirerPayment>
    /// The same of refunds, whoever asked for them.
    func refunds(in span: Range<Date>, cursor: String?) async throws(AcquirerFailure) -> AcquirerList<AcquirerRefund>
    /// The same of receipts.
    func receipts(
        in span: Range<Date>, cursor: String?
    ) async throws(AcquirerFailure) -> AcquirerList<AcquirerReceipt>
}

/// What is asked of the acquirer.
struct CardOrder: Equatable, Sendable {
    /// Ours; the key of idempotence, and told with the payment so that we know it again.
    let id: UUID
    /// What the payer pays, the fee included.
    let total: Money
    let description: String
    /// Where the payer comes back to.
    let returnAddress: String
    let receipt: CardReceipt?
    /// Nil lets the payer choose on the acquirer's page.
    var way: PaymentWay?
    /// Whether the way of paying is saved for debits; nil says nothing of it.
    var savesMethod: Bool?
    var shares: [CardShare] = []
}

/// What a receipt by 54-ФЗ says: one line, an advance. The address is kept until the payment has ended, and no longer.
struct CardReceipt: Codable, Equatable, Sendable {
    /// Where it is sent.
    let email: String
    /// What is paid for, up to 128 characters.
    let line: String
    /// Tag 1055.
    let taxSystem: Int
    /// Tag 1199.
    let vat: Int
    /// Tag 1214; nil in receipts of before it was a setting.
    var mode: ReceiptMode?
}

/// How a receipt says that money was paid before anything was given for it (tag 1214), as the acquirer writes it.
///
/// Receipts that ЮKassa makes itself take `full_prepayment` and `full_payment` only, other cash registers all of them:
/// yookassa.ru/developers/payment-acceptance/receipts/54fz/yoomoney/parameters-values#payment-mode and, for the others,
/// …/54fz/other-services/parameters-values#payment-mode.
enum ReceiptMode: String, CaseIterable, Codable, Sendable {
    case advance
    case fullPrepayment = "full_prepayment"
    case partialPrepayment = "partial_prepayment"
    case fullPayment = "full_payment"
}

/// A payment as the acquirer tells it.
struct AcquirerPayment: Equatable, Sendable {
    enum Status: String, Decodable, Sendable {
        case pending
        /// The money is held on the card.
        case waitingForCapture = "waiting_for_capture"
        case succeeded, canceled
    }

    let id: String
    var status: Status
    /// In roubles; nil when it is another currency or none.
    var total: Money?
    /// Ours, as we told it.
    let order: UUID?
    /// Where the payer goes; nil once he need not.
    var payAt: String?
    /// The last four digits of the card.
    var card: String?
    /// Why it was cancelled.
    var reason: String?
    /// Whether a test shop made it: no money has moved.
    var isTest: Bool = false
    /// What has gone back, whoever asked for it.
    var refunded: Money = .zero
    /// What became of its receipt; nil where none is made.
    var receipt: AcquirerReceipt.Status?
    /// How it was paid; nil until the payer has chosen.
    var method: AcquirerMethod?
    var description: String?
    var madeAt: Date?
    /// What the shop gets of it after the acquirer's commission; nil until it is paid.
    var income: Money?
    var capturedAt: Date?
    /// As we told them; none if they do not add up to ``total``.
    var shares: [CardShare] = []
}

/// A refund as the acquirer tells it.
struct AcquirerRefund: Equatable, Sendable {
    enum Status: String, Sendable { case pending, succeeded, canceled }

    let id: String
    var status: Status
    var reason: String?
    /// In roubles; nil when it is another currency or none.
    var amount: Money?
    var madeAt: Date?
    /// The acquirer's ID of the payment.
    var payment: String?
    /// What became of its receipt; nil where none is made.
    var receipt: AcquirerReceipt.Status?
}

/// Why the acquirer gave no answer that counts.
enum AcquirerFailure: Error, Equatable, Sendable, CustomStringConvertible {
    /// Whether it was done is not known: ask again with the same key.
    case unknown(String)
    /// Our shop or secret is not accepted: nothing is decided by it, and the operator must look.
    case notTrusted(String)
    /// It was not done and will not be. The code `forbidden` says that the secret is right and the shop may not do it.
    case refused(code: String, String)
    /// There is no such payment.
    case notFound

    /// Whether the question that was answered so has changed nothing.
    var isRefusal: Bool { if case .unknown = self { false } else { true } }

    /// Whether the shop lacks a permission, which the acquirer's manager gives.
    var isForbidden: Bool { code == "forbidden" }

    /// In a word, for whoever asked.
    var code: String {
        switch self {
        case .refused(let code, _): code
        case .notTrusted: "invalid_credentials"
        case .notFound: "not_found"
        case .unknown: "no_answer"
        }
    }

    var description: String {
        switch self {
        case .unknown(let why): "not known whether it was done: \(why)"
        case .notTrusted(let why): "the acquirer does not accept our shop and secret (acquirer.shop, acquirer.secret): \(why)"
        case .refused(let code, let words): "refused, \(code): \(words)"
        case .notFound: "there is no such payment"
        }
    }
}
