import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A payer consents to automatic top-ups. What he had agreed to before stands until the new method is saved.
struct AgreeToAutoTopUp: Sendable {
    /// What is debited.
    enum Source: String, CaseIterable, Sendable {
        /// The card or account of his consent that stands.
        case saved
        case card, sbp
    }

    enum Refused: Error, Equatable {
        /// The account is closed, or its school takes no such payments.
        case notTaken
        case feeChanged, capTooLow, noAddress, nothingSaved
    }

    /// Made from the form, so that one sent twice is one consent.
    let id: UUID
    let child: UUID
    let payer: UUID
    let sums: AutoTopUp.Sums
    /// The fee that he has seen.
    let fee: Money
    let source: Source
    let email: String?
    /// The sentences that he has seen.
    let terms: [String]

    /// - Throws: ``Refused``.
    func run(_ shops: CardShops, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard let account = try tx.lockedAccount(.child(child), at: now) else { throw Refused.notTaken }
        guard try AutoTopUp.one(id, in: tx) == nil else { return }
        let school: CardTerms = try tx.cardTerms(of: account.schoolID)
        let isClosed: Bool = try Directory.school(account.schoolID, in: tx)?.isClosed(on: account.today) == true
        guard account.isOpen, school.isOpen, !isClosed,
            let shop = try tx.schoolShop(of: account.schoolID, among: shops),
            shop.takesPayments, source != .sbp || shop.takesSBP
        else { throw Refused.notTaken }
        guard CardRules.fee(of: sums.amount, at: school.fee) == fee else { throw Refused.feeChanged }
        guard sums.amount + fee <= sums.cap else { throw Refused.capTooLow }
        guard !school.receipts || StartCardPayment.isAddress(email ?? "") else { throw Refused.noAddress }
        let earlier: [AutoTopUp] = try AutoTopUp.unended(of: payer, for: child, in: tx)
        let saved: AutoTopUp? = source == .saved ? earlier.first { $0.stands && $0.shop == shop.number } : nil
        guard source != .saved || saved != nil else { throw Refused.nothingSaved }
        for topUp in earlier where !topUp.stands || saved != nil {
            try topUp.end(.replaced, of: account, in: tx, outbox, at: now)
        }
        let state: AutoTopUp.State = saved == nil ? .linking : .active
        try tx.execute(
            """
            insert into auto_top_up (id, account_id, person_id, by_id, school_id, shop, below, amount, fee, cap, terms,
                agreed_at, receipt_email, state, by_sbp, method, card, check_at)
            values (\(id), \(account.id), \(child), \(payer), \(account.schoolID), \(shop.number), \(sums.below),
                \(sums.amount), \(fee), \(sums.cap), \(terms.joined(separator: "\n")), \(now),
                \(school.receipts ? email : nil), \(state.rawValue), \(saved?.isBySBP ?? (source == .sbp)),
                \(saved?.method), \(saved?.card), \(now + 3))
            """)
    }
}
