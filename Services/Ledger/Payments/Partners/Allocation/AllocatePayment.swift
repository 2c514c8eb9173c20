import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Puts a bank payment on the accounts that an accountant names: divides one that waits, or corrects one that was credited.
///
/// She says where the money belongs, and only the difference to where it lies is posted. So a repeat moves nothing.
struct AllocatePayment: Sendable {
    /// What an account gains; below zero for a loss.
    struct Difference: Sendable {
        let account: Account
        let amount: Money
    }

    let payment: ListedPayment
    /// Nil while the payment waits.
    let standing: PaymentAllocation?
    /// The losses first.
    let differences: [Difference]

    /// - Parameter wanted: parts that make the whole payment, or none to take it off all accounts.
    init(_ payment: ListedPayment, to wanted: [AccountPart], in tx: borrowing Transaction, at now: Date) throws {
        self.payment = payment
        standing = try PaymentAllocation(payment.number, of: payment.partnerID, in: tx)
        var gains: [String: Money] = [:]
        for part in wanted { gains[part.number, default: .zero] += part.amount }
        for part in standing?.parts ?? [] { gains[part.number, default: .zero] -= part.amount }
        var found: [Difference] = []
        for (number, amount) in gains where amount != .zero {
            found += try tx.accounts(.code(number), at: now).filter { $0.number == number }.map { Difference(account: $0, amount: amount) }
        }
        differences = found.sorted { ($0.amount, $0.account.number) < ($1.amount, $1.account.number) }
    }

    /// Stands for what a preview shows. It changes with every correction, and when a loss would now leave a debt.
    var digest: String {
        let shown: [String] = differences.map {
            "\($0.account.number) \($0.amount.kopecks) \($0.amount < .zero && $0.account.free + $0.amount < .zero)"
        }
        return CorrectionPreview.digest(of: shown + ["\(payment.partnerID.text) \(payment.number) \(standing?.nextStep ?? 0)"])
    }

    /// Posts the differences and tells each family. The caller has read them under the locks of the registers and the accounts.
    ///
    /// - Throws: `DecidePayment.Refusal.settledAlready` if the partner's own call has credited it meanwhile.
    func post(reason: String, by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        if let standing {
            for difference in differences { try correct(difference, of: standing, (reason, by), in: tx, outbox, at: now) }
        } else {
            try divide(by: by, in: tx, outbox, at: now)
        }
        for gain in differences where gain.amount > .zero {
            try tx.payMonths(ofLeaver: gain.account, outbox, at: now)
            try WrittenOffDebt.cover(
                from: (payment.partnerID, id(of: gain).text, gain.amount), on: gain.account.number, by: by, in: tx, outbox, at: now)
        }
        guard let child = differences.last(where: { $0.amount > .zero })?.account.personID else { return }
        try tx.execute(
            "update statement_payment set person_id = \(child) where partner_id = \(payment.partnerID) and number = \(payment.number)")
    }

    /// Each family gets a top-up of its own part, and never sees the whole sum.
    private func divide(by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard let first = differences.first else { return }
        let isRepeat: Bool
        do {
            isRepeat = try tx.credit(payment, to: first.account.number, part: first.amount, isDecided: true, outbox, at: now).isRepeat
        } catch is PartnerRefusal {
            throw DecidePayment.Refusal.settledAlready
        }
        guard !isRepeat, let credited = try PaymentAllocation(payment.number, of: payment.partnerID, in: tx) else {
            throw DecidePayment.Refusal.settledAlready
        }
        for other in differences.dropFirst() {
            var topUp = TopUp(id: id(of: other), amount: other.amount, method: credited.method, what: payment.partnerTitle)
            topUp.source = credited.source
            try tx.post(topUp, to: other.account, outbox, at: now)
            try record(other, in: tx)
        }
        try DecidePayment(
            partner: payment.partnerName, number: payment.number, school: payment.school, decision: .assign(first.account.number), by: by
        ).note(.assigned, of: payment, paper: nil, in: tx, at: now)
    }

    /// The other side is the school whose bank has the money, wherever the child learns now.
    private func correct(
        _ difference: Difference, of standing: PaymentAllocation, _ grounds: (reason: String, by: UUID),
        in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let account: Account = difference.account
        let amount: Money = difference.amount
        let bank: UUID = try tx.open(OrganisationAccount(standing.method), of: payment.school, at: now)
        let correction = Correction(
            id: id(of: difference), subject: .payment, schoolID: payment.school, aboutID: standing.topUp, accountID: account.id,
            day: payment.day, month: Month(of: account.today), amount: amount, reason: grounds.reason, by: grounds.by)
        try correction.post([.meals(account.id, amount), .organisation(bank, -amount)], today: account.today, in: tx, at: now)
        try record(difference, in: tx)
        let state: AccountState = (try tx.account(of: account.personID, at: now) ?? account).state
        if amount > .zero {
            let news = TopUpPosted(
                topUpID: correction.id, personID: account.personID, amount: amount, method: standing.method, receipt: nil,
                by: grounds.by, postedAt: now, account: state)
            try outbox.publish(news, in: tx)
        } else {
            try tx.pauseAutoTopUps(of: account.id, because: .paymentMoved)
            let news = MoneyMoved(
                movementID: correction.id, personID: account.personID, kind: .cancelledTopUp, amount: amount, by: grounds.by, at: now,
                account: state, isMisdirected: true)
            try outbox.publish(news, in: tx)
            try tx.tell(account.personID, outbox, at: now)
        }
    }

    private func id(of difference: Difference) -> UUID {
        .derived(from: payment.partnerID, "part.\(payment.number).\(standing?.nextStep ?? 0).\(difference.account.id.text)")
    }

    private func record(_ difference: Difference, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into payment_part (transfer_id, partner_id, number, step, account_id, amount)
            values (\(id(of: difference)), \(payment.partnerID), \(payment.number), \(standing?.nextStep ?? 0),
                \(difference.account.id), \(difference.amount))
            """)
    }
}
