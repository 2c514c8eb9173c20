import Foundation
import Kernel
import Postgres

/// Something that the acquirer has otherwise than we. It waits for an accountant, and is raised once.
struct CardDifference: Equatable, Sendable {
    enum Kind: String, Encodable, Sendable {
        /// Refunded in the shop's cabinet, and taken off the account already.
        case cabinetRefund
        /// Paid at the acquirer, and on no account.
        case notCredited
        /// Credited, and not paid at the acquirer.
        case notPaid
        /// Credited, and paid in a test shop.
        case testPayment
        /// Credited, and the acquirer has another sum.
        case otherSum
        /// Paid, and neither credited nor given back.
        case disputed
        /// Taken off the account, and not refunded at the acquirer.
        case notRefunded
        /// A receipt was cancelled, or is not made after three days.
        case paymentReceipt, refundReceipt, offsetReceipt
        /// The receipt that offsets an advance is known not to be made, so it can be sent again.
        case offsetRefused
        /// The bank statements show less than the shop has earned, or with an amount below zero more (``ShopTransfers``).
        case transfers

        /// Those that a comparison finds anew each time, and so can also find gone.
        static let compared: [Kind] = [
            .notCredited, .notPaid, .testPayment, .otherSum, .disputed, .notRefunded, .paymentReceipt, .refundReceipt,
        ]
    }

    let kind: Kind
    let shop: String
    /// The acquirer's ID of the payment or refund, or ours of an offset or of a difference in transfers.
    let thing: String
    var paymentID: UUID?
    var accountID: UUID?
    let amount: Money
    let happenedAt: Date
    /// Of a payment without a row: our name of it, as the acquirer has it.
    var orderID: UUID?
    /// Of a payment that is on no account: for which accounts it was made, if the acquirer knows.
    var shares: [CardShare] = []

    /// How long a receipt may be pending before a person must act.
    static let receiptMayTake: TimeInterval = 3 * 86_400

    /// Whether it asks for the refund receipt that takes back an offset.
    var undoesOffset: Bool { (kind == .offsetReceipt || kind == .offsetRefused) && amount < .zero }

    func id(at school: UUID) -> UUID { .derived(from: school, "ledger.card.difference.\(shop).\(kind).\(thing)") }

    /// Lets it wait at these schools, unless it has waited there before. Returns for how many it is news.
    @discardableResult
    func raise(at schools: Set<UUID>, in tx: borrowing Transaction) throws -> Int {
        var count = 0
        for school in schools.sorted(by: { $0.text < $1.text }) {
            count += try tx.execute(
                """
                insert into card_difference (id, school_id, shop, kind, thing, payment_id, account_id, amount,
                    happened_at, order_id, shares)
                values (\(id(at: school)), \(school), \(shop), \(kind.rawValue), \(thing), \(paymentID), \(accountID),
                    \(amount), \(happenedAt), \(orderID), \(shares.isEmpty ? nil : JSON(shares)))
                on conflict (id) do nothing
                """)
        }
        return count
    }
}

extension CardDifference: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            kind: Kind(rawValue: row["kind"]) ?? .disputed, shop: row["shop"], thing: row["thing"],
            paymentID: row["payment_id"], accountID: row["account_id"], amount: row["amount"],
            happenedAt: row["happened_at"], orderID: row["order_id"], shares: row["shares", as: JSON<[CardShare]>?.self]?.value ?? [])
    }
}

extension Transaction {
    private static let differenceRows: SQL = """
        select kind, shop, thing, payment_id, account_id, amount, happened_at, order_id, shares from card_difference
        """

    /// The oldest hundred that wait at a school, or those of one payment.
    func cardDifferences(at school: UUID, of payment: UUID? = nil) throws -> [CardDifference] {
        try records(
            """
            \(Self.differenceRows)
            where school_id = \(school) and ended_at is null and (\(payment)::uuid is null or payment_id = \(payment))
            order by happened_at, id limit 100
            """, as: CardDifference.self)
    }

    /// One of a school's, whether it waits or not.
    func cardDifference(_ id: UUID, at school: UUID) throws -> CardDifference? {
        try record("\(Self.differenceRows) where id = \(id) and school_id = \(school)", as: CardDifference.self)
    }

    func countOfCardDifferences(at school: UUID) throws -> Int {
        try first(
            "select count(*) from card_difference where school_id = \(school) and ended_at is null", as: Int.self) ?? 0
    }
}
