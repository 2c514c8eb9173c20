import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension AllocatePayment {
    /// What a correction says of its payment.
    struct Origin: Sendable {
        let topUp: UUID
        /// The organisation's account that has the money, at the school that was paid.
        let source: UUID
        let school: UUID
        let day: Day
    }

    /// What an account gains; below zero for a loss.
    struct Difference: Sendable {
        let account: Account
        let amount: Money

        /// Adds the parts up by account; the losses come first.
        static func all(_ parts: [AccountPart], in tx: borrowing Transaction, at now: Date) throws -> [Difference] {
            var found: [Difference] = []
            for part in AccountPart.sums(of: parts) {
                found += try tx.accounts(.code(part.number), at: now).filter { $0.number == part.number }
                    .map { Difference(account: $0, amount: part.amount) }
            }
            return found.sorted { ($0.amount, $0.account.number) < ($1.amount, $1.account.number) }
        }

        /// Posts it as a correction of the payment. The account must be locked.
        func post(
            _ id: UUID, of origin: Origin, cause: PaymentCause?, grounds: (reason: String, by: UUID), in tx: borrowing Transaction,
            at now: Date
        ) throws {
            let correction = Correction(
                id: id, subject: .payment, schoolID: origin.school, aboutID: origin.topUp, accountID: account.id, day: origin.day,
                month: Month(of: account.today), amount: amount, cause: cause?.rawValue, reason: grounds.reason, by: grounds.by)
            try correction.post([.meals(account.id, amount), .organisation(origin.source, -amount)], today: account.today, in: tx, at: now)
        }

        /// Tells the family of a gain that is posted.
        func announceGain(
            _ id: UUID, method: TopUpMethod, by: UUID, chargeback: UUID? = nil, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
        ) throws {
            let state: AccountState = (try tx.account(of: account.personID, at: now) ?? account).state
            let news = TopUpPosted(
                topUpID: id, personID: account.personID, amount: amount, method: method, receipt: nil, by: by, postedAt: now,
                account: state, chargebackID: chargeback)
            try outbox.publish(news, in: tx)
        }

        /// Pays what a leaver owes from a gain that is posted.
        func payDebts(key: (payment: UUID, movement: UUID), by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
            try tx.payMonths(ofLeaver: account, outbox, at: now)
            try WrittenOffDebt.cover(from: (key.payment, key.movement.text, amount), on: account.number, by: by, in: tx, outbox, at: now)
        }
    }
}
