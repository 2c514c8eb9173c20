import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Puts a payment on the accounts that an accountant names: divides one that waits, or corrects one that was credited.
///
/// She says where the money belongs, and only the difference to where it lies is posted. So a repeat moves nothing.
struct AllocatePayment: Sendable {
    let payment: AllocatedPayment
    /// Nil while the payment waits.
    let standing: PaymentAllocation?
    /// The losses first.
    let differences: [Difference]

    /// - Parameter wanted: parts that make the whole payment, or none to take a bank payment off all accounts.
    init(_ payment: AllocatedPayment, to wanted: [AccountPart], in tx: borrowing Transaction, at now: Date) throws {
        self.payment = payment
        standing = try payment.standing(in: tx)
        differences = try Difference.all(wanted + (standing?.parts ?? []).map(\.negated), in: tx, at: now)
    }

    /// Stands for what a preview shows. It changes with every correction, and when a loss would now leave a debt.
    var digest: String {
        let shown: [String] = differences.map {
            "\($0.account.number) \($0.amount.kopecks) \($0.amount < .zero && $0.account.free + $0.amount < .zero)"
        }
        return CorrectionPreview.digest(of: shown + ["\(key.owner.text) \(key.number) \(standing?.nextStep ?? 0)"])
    }

    /// Posts the differences and tells each family. The caller has read them under the locks of the payment and the accounts.
    ///
    /// - Throws: `DecidePayment.Refusal.settledAlready` if the partner's own call has credited it meanwhile.
    func post(reason: String, by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        if let standing {
            for difference in differences { try correct(difference, of: standing, (reason, by), in: tx, outbox, at: now) }
        } else if let listed = payment.listed {
            try divide(listed, by: by, in: tx, outbox, at: now)
        }
        for gain in differences where gain.amount > .zero {
            try gain.payDebts(key: (key.owner, id(of: gain)), by: by, in: tx, outbox, at: now)
        }
        guard let listed = payment.listed, let child = differences.last(where: { $0.amount > .zero })?.account.personID else { return }
        try tx.execute(
            "update statement_payment set person_id = \(child) where partner_id = \(listed.partnerID) and number = \(listed.number)")
    }

    /// Each family gets a top-up of its own part, and never sees the whole sum.
    private func divide(_ payment: ListedPayment, by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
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

    /// The other side is the school that has the money, wherever the child learns now.
    private func correct(
        _ difference: Difference, of standing: PaymentAllocation, _ grounds: (reason: String, by: UUID),
        in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let account: Account = difference.account
        let id: UUID = id(of: difference)
        switch payment {
        case .listed(let listed):
            let bank: UUID = try tx.open(OrganisationAccount(standing.method), of: listed.school, at: now)
            let origin = Origin(topUp: standing.topUp, source: bank, school: listed.school, day: listed.day)
            try difference.post(id, of: origin, cause: nil, grounds: grounds, in: tx, at: now)
        case .direct(let direct):
            let cause: PaymentCause = direct.method == .cashDesk ? .cashMoved : .cardMoved
            try difference.post(id, of: direct.origin, cause: cause, grounds: grounds, in: tx, at: now)
        }
        try record(difference, in: tx)
        if difference.amount > .zero {
            try difference.announceGain(id, method: standing.method, by: grounds.by, in: tx, outbox, at: now)
        } else {
            let state: AccountState = (try tx.account(of: account.personID, at: now) ?? account).state
            try tx.pauseAutoTopUps(of: account.id, because: .paymentMoved)
            let news = MoneyMoved(
                movementID: id, personID: account.personID, kind: .cancelledTopUp, amount: difference.amount, by: grounds.by, at: now,
                account: state, isMisdirected: true)
            try outbox.publish(news, in: tx)
            try tx.tell(account.personID, outbox, at: now)
        }
    }

    /// What tells the payment from all others.
    private var key: (owner: UUID, number: String) {
        switch payment {
        case .listed(let listed): (listed.partnerID, listed.number)
        case .direct(let direct): (direct.topUp, "direct")
        }
    }

    private func id(of difference: Difference) -> UUID {
        .derived(from: key.owner, "part.\(key.number).\(standing?.nextStep ?? 0).\(difference.account.id.text)")
    }

    private func record(_ difference: Difference, in tx: borrowing Transaction) throws {
        if case .direct(let direct) = payment { return try direct.record(id(of: difference), difference, in: tx) }
        try tx.execute(
            """
            insert into payment_part (transfer_id, partner_id, number, step, account_id, amount)
            values (\(id(of: difference)), \(key.owner), \(key.number), \(standing?.nextStep ?? 0),
                \(difference.account.id), \(difference.amount))
            """)
    }
}
