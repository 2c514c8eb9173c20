import Foundation
import Kernel
import Messaging
import Postgres

/// Ends the wait of an unclear payment by an accountant's decision, or lets it wait again (EX-9).
///
/// Deciding twice the same way changes nothing. The money of an assigned payment is posted under the line's own
/// partner and number, like that of any other, so it comes once whoever else credits it.
struct DecidePayment: Sendable {
    enum Decision: Sendable, Equatable {
        /// To the account with this number or pupil code, as a person types it.
        case assign(String)
        case returned(paper: String?)
        case notOurs
        /// Takes `returned` or `notOurs` back.
        case reopen
    }

    enum Refusal: Error, Equatable {
        case noPayment
        case noAccount
        /// Somebody has settled it in another way.
        case settledAlready
        /// It has a twin or another doubt, so only a decision credits it.
        case maybeCredited
    }

    let partner: String
    let number: String
    let school: UUID
    let decision: Decision
    let by: UUID

    /// - Throws: ``Refusal``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try tx.lockRegisters()
        guard let payment = try ListedPayment.one(number, of: partner, at: school, in: tx) else {
            throw Refusal.noPayment
        }
        switch decision {
        case .assign(let code): try assign(payment, to: code, in: tx, outbox, at: now)
        case .returned(let paper): try setAside(payment, .returned, paper: paper, in: tx, at: now)
        case .notOurs: try setAside(payment, .notOurs, paper: nil, in: tx, at: now)
        case .reopen:
            guard payment.paidAccount == nil, !payment.paysOrder else { throw Refusal.settledAlready }
            try tx.execute(
                "delete from register_decision where partner_id = \(payment.partnerID) and number = \(number)")
            try keepWords(of: payment, until: now + PayerWords.longestLife, in: tx)
        }
    }

    private func assign(
        _ payment: ListedPayment, to code: String, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        guard let account = try tx.accounts(.typed(code), at: now).first,
            try tx.payable([account.number], at: school).contains(account.number)
        else { throw Refusal.noAccount }
        if payment.holders == [account.number] { return }
        guard payment.waits else { throw Refusal.settledAlready }
        do {
            _ = try tx.credit(payment, to: account.number, isDecided: true, outbox, at: now)
        } catch is PartnerRefusal {
            // The partner's own call has brought it at this very moment.
            throw Refusal.settledAlready
        }
        try WrittenOffDebt.cover(
            from: (payment.partnerID, payment.number, payment.amount), on: account.number, by: by, in: tx, outbox, at: now)
        try note(.assigned, of: payment, paper: nil, in: tx, at: now)
    }

    private func setAside(
        _ payment: ListedPayment, _ outcome: ListedPayment.Outcome, paper: String?, in tx: borrowing Transaction,
        at now: Date
    ) throws {
        if payment.outcome == outcome { return }
        guard payment.waits else { throw Refusal.settledAlready }
        try note(outcome, of: payment, paper: paper, in: tx, at: now)
    }

    func note(
        _ outcome: ListedPayment.Outcome, of payment: ListedPayment, paper: String?, in tx: borrowing Transaction,
        at now: Date
    ) throws {
        try tx.execute("delete from register_decision where partner_id = \(payment.partnerID) and number = \(number)")
        try tx.execute(
            """
            insert into register_decision
                (partner_id, number, day, account_number, amount, school_id, outcome, paper, decided_by, decided_at)
            values (\(payment.partnerID), \(number), \(payment.day), \(payment.account), \(payment.amount), \(school),
                \(outcome.rawValue), \(paper), \(by), \(now))
            """)
        try keepWords(of: payment, until: now + PayerWords.lifeAfterDecision, in: tx)
    }

    private func keepWords(of payment: ListedPayment, until: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update statement_payment set words_until = \(until)
            where partner_id = \(payment.partnerID) and number = \(number) and words_until is not null
            """)
    }
}
