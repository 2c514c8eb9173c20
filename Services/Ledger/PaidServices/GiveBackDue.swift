import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Gives back what was paid for a contract, a trip or the days of a closed school and is not owed any more, without anybody's request.
///
/// It comes from whoever was paid, at whatever school the child is now. The account must be locked.
struct GiveBackDue {
    let due: ServiceDue
    let amount: Money
    let child: UUID
    /// The contract's organisation, the trip's leader, or whoever entered the service.
    let by: UUID

    /// - Returns: the id of the refund, which the caller records with its cause; nil when there is nothing to give.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> UUID? {
        guard amount > .zero, let charge = due.chargeID, let account = try tx.account(of: child, at: now),
            let provider = try tx.first("select payee_id from charge where id = \(charge)", as: UUID.self)
        else { return nil }
        let id: UUID = .derived(from: charge, "refund.\(due.refunded.kopecks)")
        try tx.post(
            Posting(
                id: id, kind: .refund, accountID: account.id, amount: amount, day: account.today, what: due.what,
                by: nil, refund: .init(chargeID: charge, saleID: due.id, purchase: .service, device: nil),
                legs: [.meals(account.id, amount), .organisation(provider, -amount)]),
            at: now)
        try tx.execute("update charge set refunded = refunded + \(amount) where id = \(charge)")
        try tx.reviewReceipts(of: account.id, after: id)
        guard let after = try tx.account(of: child, at: now) else { return id }
        try outbox.publish(
            ServiceRefunded(
                refundID: id, chargeID: charge, dueID: due.id, personID: child, amount: amount, what: due.what,
                reason: "", askedBy: by, confirmedBy: by, postedAt: now, account: after.state),
            in: tx)
        try outbox.publish(AccountChanged(account: after.state), in: tx)
        return id
    }
}
