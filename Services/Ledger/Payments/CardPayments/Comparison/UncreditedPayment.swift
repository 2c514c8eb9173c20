import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A payment that the acquirer has and no row of ours names. Credited, it gets rows, and is refunded and compared like any other.
struct UncreditedPayment: Sendable {
    /// What one account gets. The account's row is locked.
    struct Part {
        let account: Account
        /// The school that was paid.
        let schoolID: UUID
        var amount: Money
        var fee: Money
    }

    /// The payer of a row whose own payer is not known.
    private static let nobody: UUID = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// Of the kind `notCredited`.
    let difference: CardDifference

    /// Credits the shares of a payment that was made in a lost period, if all their accounts are open and are served by its shop.
    /// The caller has checked that it has no refund.
    ///
    /// - Returns: whether the payment is credited, now or earlier.
    func creditIfLost(by shop: CardShop, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        let lost: [DateInterval] = try LostWrites.periods(endingAfter: difference.happenedAt, in: tx)
        guard !difference.shares.isEmpty, lost.contains(where: { $0.contains(difference.happenedAt) }) else { return false }
        // An accountant who has closed the difference may have settled the payment in another way.
        let decided: [Bool] = try tx.rows(
            """
            select ended_at is not null from card_difference
            where shop = \(difference.shop) and thing = \(difference.thing) and kind = 'notCredited' for update
            """, as: Bool.self)
        guard !decided.contains(true) else { return false }
        let accounts: [UUID: Account] = try lockedAccounts(in: tx, at: now)
        var parts: [Part] = []
        for share in difference.shares {
            guard let account: Account = accounts[share.accountID], account.isOpen,
                try tx.ownShop(of: account.schoolID).map({ $0.number == shop.number }) ?? shop.isInstallations
            else { return false }
            parts.append(Part(account: account, schoolID: account.schoolID, amount: share.amount, fee: share.fee))
        }
        try credit(parts, by: nil, in: tx, outbox, at: now)
        return true
    }

    /// Locks the accounts of the shares and one more, in the order of their ids, and returns those that exist by id.
    func lockedAccounts(with other: UUID? = nil, in tx: borrowing Transaction, at now: Date) throws -> [UUID: Account] {
        let ids: [UUID] = difference.shares.map(\.accountID) + [other].compactMap(\.self)
        let children: [UUID] = try tx.rows("select person_id from meals_account where id = any(\(ids))", as: UUID.self)
        return Dictionary(try tx.lockedAccounts(ofChildren: children, at: now).values.map { ($0.id, $0) }) { first, _ in first }
    }

    /// Posts the parts, unless the payment has rows by now or its own order is under way again.
    ///
    /// The rows take the ids of the lost ones where those are free. So an automatic debit that hears of the payment later finds it
    /// credited, and of two transactions that credit it at once, one fails on a unique index.
    func credit(_ parts: [Part], by accountant: UUID?, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let named: UUID? = difference.paymentID ?? difference.orderID
        var order: CardPayment?
        if let named { order = try tx.cardPayment(.id(named)) }
        guard order?.state.isEnd != false, try tx.cardPayment(.acquirer(difference.thing)) == nil else { return }
        let found: UUID = .derived(from: Self.nobody, "ledger.card.found.\(difference.shop).\(difference.thing)")
        let first: UUID = order == nil ? named ?? found : found
        let payer: UUID? = order?.by ?? accountant
        for (index, part) in parts.enumerated() {
            let id: UUID = index == 0 ? first : CardPayment.id(inOrder: first, of: part.account.personID)
            let transferID: UUID = CardPayment.transferID(of: id)
            try tx.execute(
                """
                insert into card_payment (id, account_id, person_id, school_id, by_id, amount, fee, state, acquirer_id,
                    made_at, ended_at, transfer_id, shop, order_id)
                values (\(id), \(part.account.id), \(part.account.personID), \(part.schoolID), \(payer ?? Self.nobody), \(part.amount),
                    \(part.fee), 'credited', \(difference.thing), \(difference.happenedAt), \(now), \(transferID), \(difference.shop),
                    \(parts.count > 1 ? first : nil))
                """)
            try tx.post(TopUp(id: transferID, amount: part.amount, method: .bankCard, by: payer), to: part.account, outbox, at: now)
        }
        if let payment = try tx.cardPayment(.id(first)) { try tx.recheck(payment, at: now) }
    }
}
