import Foundation
import Kernel
import Postgres

/// What the acquirer last said of a shop, so that pages need not ask it.
struct ShopStanding: Equatable, Sendable {
    /// Why a shop takes no payments.
    enum Trouble: Sendable { case secret, disabled, test }

    var isAccepted = true
    var isEnabled = true
    var isTest = false
    var takesSBP = true
    var makesReceipts = false
    var makesOwnReceipts = false
    /// Of the organisation that gets the money.
    var inn: String?

    func trouble(isTrial: Bool) -> Trouble? {
        if !isAccepted { return .secret }
        if !isEnabled { return .disabled }
        return isTest && !isTrial ? .test : nil
    }

    /// Whether the shop takes a receipt of this mode. It refuses the whole payment otherwise.
    func takes(_ mode: ReceiptMode) -> Bool { !makesOwnReceipts || mode == .fullPrepayment || mode == .fullPayment }
}

extension ShopStanding {
    init(_ told: AcquirerShop) {
        self.init(
            isEnabled: told.isEnabled, isTest: told.isTest, takesSBP: told.ways.contains(.sbp),
            makesReceipts: told.makesReceipts, makesOwnReceipts: told.makesOwnReceipts, inn: told.inn)
    }

    /// Asks the acquirer. A secret that it rejects is an answer; silence is thrown.
    init(asking acquirer: any Acquirer) async throws(AcquirerFailure) {
        do {
            self.init(try await acquirer.me())
        } catch {
            guard error.isRefusal else { throw error }
            self.init(isAccepted: false)
        }
    }
}

extension ShopStanding: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            isAccepted: row["is_accepted"], isEnabled: row["is_enabled"], isTest: row["is_test"],
            takesSBP: row["takes_sbp"], makesReceipts: row["makes_receipts"],
            makesOwnReceipts: row["makes_own_receipts"], inn: row["inn"])
    }
}

extension Transaction {
    /// Nil until the acquirer has answered once.
    func standing(ofShop number: String) throws -> ShopStanding? {
        try record(
            """
            select is_accepted, is_enabled, is_test, takes_sbp, makes_receipts, makes_own_receipts, inn
            from shop_standing where shop = \(number)
            """, as: ShopStanding.self)
    }

    /// Keeps an answer, unless one to a later question is stored: the secret may have been replaced meanwhile.
    func note(_ standing: ShopStanding, ofShop number: String, askedAt: Date) throws {
        try execute(
            """
            insert into shop_standing as known
                (shop, is_accepted, is_enabled, is_test, takes_sbp, makes_receipts, makes_own_receipts, inn, asked_at)
            values (\(number), \(standing.isAccepted), \(standing.isEnabled), \(standing.isTest), \(standing.takesSBP),
                \(standing.makesReceipts), \(standing.makesOwnReceipts), \(standing.inn), \(askedAt))
            on conflict (shop) do update
            set is_accepted = excluded.is_accepted, is_enabled = excluded.is_enabled, is_test = excluded.is_test,
                takes_sbp = excluded.takes_sbp, makes_receipts = excluded.makes_receipts,
                makes_own_receipts = excluded.makes_own_receipts, inn = excluded.inn, asked_at = excluded.asked_at
            where excluded.asked_at >= known.asked_at
            """)
    }
}
