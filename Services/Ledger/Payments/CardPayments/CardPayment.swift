import Foundation
import Kernel
import Postgres
import Web

/// An attempt to top up one account by card or through СБП, as it stands. One payment for several children is a
/// ``SharedPayment`` of such rows.
struct CardPayment: Equatable, Sendable {
    /// What is known of it, and what follows. It goes forward only; a trigger refuses the rest.
    ///
    /// - `asked`: the acquirer may have the payment or not. It is asked again with the same key and body; without an answer after 23 hours
    ///   nobody ever got an address to pay at, and it is `cancelled`.
    /// - `open`: the payer has an address; the acquirer is asked what became of it.
    /// - `credited`: paid, and on the account by one transfer.
    /// - `cancelled`, `refused`: nobody paid; the acquirer did not want it.
    /// - `returning`, `returned`: paid for an account that was closed meanwhile, so it goes back to the card.
    /// - `disputed`: the acquirer tells of another sum or order than we asked for; people must look (`/ledger/desk/cards`).
    enum State: String, Sendable {
        case asked, open, credited, cancelled, refused, returning, returned, disputed

        /// Whether nothing more will become of it.
        var isEnd: Bool { ![.asked, .open, .returning].contains(self) }
    }

    let id: UUID
    let accountID: UUID
    let child: UUID
    let schoolID: UUID
    let by: UUID
    let amount: Money
    let fee: Money
    let receipt: CardReceipt?
    let state: State
    let acquirerID: String?
    let payAt: String?
    let card: String?
    let asks: Int
    let askedAt: Date?
    let madeAt: Date
    /// The acquirer's name of the refund, of one that goes back because its account was closed.
    var refundID: String?
    /// The number of the shop that took it; nil for the installation's, in rows that do not name it.
    var shop: String?
    /// The first row of a payment for several children; nil in a payment for one.
    var orderID: UUID?
    /// Whether it was asked for through СБП; once it is paid, whether it came that way.
    var isBySBP: Bool = false
    /// Whether a test shop took it, so that no money came.
    var isTest: Bool = false
    /// Why it ended without money.
    var reason: String?

    /// Whether the acquirer's payment has other children's money too, so that this row is only a part of it.
    var isShared: Bool { orderID != nil }

    var total: Money { amount + fee }
    /// Of the transfer that it becomes.
    var transferID: UUID { Self.transferID(of: id) }
    static func transferID(of id: UUID) -> UUID { .derived(from: id, "ledger.card") }
    /// Returns the id of a further child's row in a payment for several.
    static func id(inOrder first: UUID, of child: UUID) -> UUID { .derived(from: first, "ledger.card.for.\(child.text)") }
    /// Keys of idempotence of what may follow.
    var captureKey: UUID { .derived(from: id, "ledger.card.capture") }
    var cancelKey: UUID { .derived(from: id, "ledger.card.cancel") }
    var refundKey: UUID { .derived(from: id, "ledger.card.refund") }

    /// The page that says how it stands.
    var path: String { path(goesToAcquirer: false) }

    /// - Parameter goesToAcquirer: the page sends the payer on as soon as there is an address to pay at.
    func path(goesToAcquirer: Bool) -> String {
        Routes.address("/ledger/children/{child}/payments/{payment}", child, id, query: ["go": goesToAcquirer ? "1" : nil])
    }
}

extension CardPayment: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], accountID: row["account_id"], child: row["person_id"], schoolID: row["school_id"], by: row["by_id"],
            amount: row["amount"], fee: row["fee"], receipt: row["receipt", as: JSON<CardReceipt>?.self]?.value,
            state: CardPayment.State(rawValue: row["state"]) ?? .disputed, acquirerID: row["acquirer_id"], payAt: row["pay_at"],
            card: row["card"], asks: row["asks"], askedAt: row["asked_at"], madeAt: row["made_at"], refundID: row["refund_id"],
            shop: row["shop"], orderID: row["order_id"], isBySBP: row["by_sbp"], isTest: row["is_test"],
            reason: row["reason"])
    }
}

/// A payment that somebody has begun and not finished.
struct WaitingCardPayment: Equatable, Sendable {
    let id: UUID
    let total: Money
    let madeAt: Date
}

/// Which payment to read.
enum CardPaymentKey {
    case id(UUID)
    /// Of a payment for several children it finds the first row.
    case acquirer(String)
}

extension Transaction {
    /// Payments of a child's account that wait for the payer or for the acquirer's first word, newest first.
    func waitingCardPayments(of child: UUID) throws -> [WaitingCardPayment] {
        try records(
            """
            select id, amount + fee as total, made_at from card_payment
            where account_id = \(Account.id(of: child)) and state in ('asked', 'open') order by made_at desc, id
            """
        ) { row in
            try WaitingCardPayment(id: row["id"], total: row["total"], madeAt: row["made_at"])
        }
    }

    func cardPayment(_ key: CardPaymentKey, isLocked: Bool = false) throws -> CardPayment? {
        let condition: SQL =
            switch key {
            case .id(let id): "id = \(id)"
            case .acquirer(let id): "acquirer_id = \(id) and (order_id is null or order_id = id)"
            }
        let lock: SQL = isLocked ? "for update" : ""
        return try record("\(Self.cardPaymentRows) where \(condition) \(lock)", as: CardPayment.self)
    }

    /// These payments by their ids; unknown ones are left out.
    func cardPayments(_ ids: [UUID]) throws -> [UUID: CardPayment] {
        guard !ids.isEmpty else { return [:] }
        let payments = try records("\(Self.cardPaymentRows) where id = any(\(ids))", as: CardPayment.self)
        return Dictionary(payments.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }

    /// The acquirer's payment that a row belongs to, with all its rows; nil when there is no such row.
    func sharedPayment(of id: UUID, isLocked: Bool = false) throws -> SharedPayment? {
        let lock: SQL = isLocked ? "for update" : ""
        let rows: [CardPayment] = try records(
            """
            \(Self.cardPaymentRows)
            where id = \(id) or order_id = (select order_id from card_payment where id = \(id)) order by id \(lock)
            """, as: CardPayment.self)
        return SharedPayment(rows)
    }

    private static let cardPaymentRows: SQL = """
        select id, account_id, person_id, school_id, by_id, amount, fee, receipt, state, acquirer_id, pay_at, card,
            asks, asked_at, made_at, refund_id, shop, order_id, by_sbp, is_test, reason
        from card_payment
        """
}
