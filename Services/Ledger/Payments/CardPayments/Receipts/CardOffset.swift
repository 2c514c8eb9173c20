import Foundation
import Kernel
import Postgres

/// The receipt that offsets an advance by what was given for it up to the end of a month, as it stands.
struct CardOffset: Equatable, Sendable {
    enum State: String, Sendable {
        case asked, made
        /// It is left to the accountant. Its sum is not offset again.
        case failed
    }

    let id: UUID
    let paymentID: UUID
    let month: Month
    /// Below zero for a refund receipt, which takes back what earlier receipts named as given. The accountant issues it by hand.
    let amount: Money
    /// Nil once it is made, or the address has been erased.
    let receipt: CardReceipt?
    let state: State
    let attempt: Int
    let acquirerID: String?
    /// When this attempt began.
    let askedAt: Date

    var key: UUID { .derived(from: id, "attempt.\(attempt)") }
}

extension CardOffset: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], paymentID: row["payment_id"], month: Month(of: row["month"]), amount: row["amount"],
            receipt: row["receipt", as: JSON<CardReceipt>?.self]?.value,
            state: State(rawValue: row["state"]) ?? .failed,
            attempt: row["attempt"], acquirerID: row["acquirer_id"], askedAt: row["asked_at"])
    }
}

extension Transaction {
    private static let offsetRows: SQL = """
        select id, payment_id, month, amount, receipt, state, attempt, acquirer_id, asked_at from card_offset
        """

    func cardOffset(_ id: UUID) throws -> CardOffset? {
        try record("\(Self.offsetRows) where id = \(id)", as: CardOffset.self)
    }

    func cardOffsets(of payments: [UUID]) throws -> [CardOffset] {
        try records("\(Self.offsetRows) where payment_id = any(\(payments)) order by month, amount < 0, asked_at, id", as: CardOffset.self)
    }

    /// Those that have these IDs at the acquirer.
    func cardOffsets(named receipts: [String]) throws -> [CardOffset] {
        try records("\(Self.offsetRows) where acquirer_id = any(\(receipts))", as: CardOffset.self)
    }

    /// Begins another attempt of one that has failed; false when its address is gone.
    func sendOffsetAgain(_ id: UUID, at now: Date) throws -> Bool {
        try execute(
            """
            update card_offset
            set state = 'asked', attempt = attempt + 1, acquirer_id = null, asked_at = \(now), ask_at = \(now)
            where id = \(id) and state = 'failed' and receipt is not null
            """) == 1
    }
}
