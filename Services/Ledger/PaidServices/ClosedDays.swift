import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Gives back what was paid for the days of a service from its school's closing on, and owes them anew if the school is reopened.
enum ClosedDays {
    private static let closing: SQL = Directory.closingDay(ofSchool: "s.school_id")

    /// SQL for the paid months and terms `d` that reach the closing, with the days and the sum `back` that are still to be returned.
    ///
    /// Earlier refunds count towards the sum, and a request that waits is decided first, so that no day is returned twice.
    static let paid: SQL = """
        paid_service s join service_due d on d.service_id = s.id and d.state = 'paid' join charge c on c.id = d.charge_id
        cross join lateral (select greatest(\(closing), d.first_on) as day) closed
        cross join lateral (
            select closed.day as first_on, coalesce(min(r.first_on) - 1, d.last_on) as last_on,
                d.amount - d.amount * (closed.day - d.first_on) / (d.last_on - d.first_on + 1) - c.refunded as amount
            from closing_refund r where r.due_id = d.id) back
        where \(closing) is not null and \(PaidService.inCatalogue)
            and (s.rhythm = 'month' or s.rhythm = 'once' and s.offered_until is not null)
            and c.state = 'posted' and back.first_on <= back.last_on and back.amount > 0
            and not exists (select from refund_request q where q.charge_id = c.id and q.state = 'asked')
        """

    /// Returns SQL for the refunds `r` of running subscriptions `u` whose days from `opened.day` on are not closed any more.
    ///
    /// The due that owes them has the refund's id in its period, so they are owed once.
    static func reopened(at now: Date) -> SQL {
        """
        closing_refund r join service_due d on d.id = r.due_id join paid_service s on s.id = d.service_id
        join school_books b on b.school_id = s.school_id
        join subscription u on u.service_id = d.service_id and u.account_id = d.account_id and u.ends_on is null
        cross join lateral (select greatest(r.first_on, (\(now) at time zone b.time_zone)::date) as day) opened
        where opened.day <= r.last_on and coalesce(\(closing) > opened.day, true) and not exists (
            select from service_due again
            where again.account_id = d.account_id and again.service_id = d.service_id and again.period = \(periodAgain))
        """
    }

    private static let periodAgain: SQL = "left(d.period, 7) || '+' || r.id"

    /// - Returns: whether money went back.
    static func giveBack(of due: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        let owners: SQL = """
            select d.service_id, d.account_id, m.person_id, s.entered_by
            from service_due d join meals_account m on m.id = d.account_id join paid_service s on s.id = d.service_id where d.id = \(due)
            """
        guard let (service, account, child, author) = try tx.first(owners, as: UUID.self, UUID.self, UUID.self, UUID.self) else {
            return false
        }
        _ = try tx.lock(accounts: [account])
        let days: SQL = "select back.first_on, back.last_on, back.amount from \(paid) and d.id = \(due)"
        guard let (first, last, amount) = try tx.first(days, as: Day.self, Day.self, Money.self),
            let charged = try tx.serviceDues(.service(service, of: account)).first(where: { $0.id == due }),
            let refund = try GiveBackDue(due: charged, amount: amount, child: child, by: author).run(in: tx, outbox, at: now)
        else { return false }
        try tx.execute(
            "insert into closing_refund (id, due_id, first_on, last_on, amount) values (\(refund), \(due), \(first), \(last), \(amount))")
        return true
    }

    /// Owes the share of a refund that falls on the days from the reopening on, and tries to charge it.
    ///
    /// - Returns: whether anything became owed.
    static func oweAgain(_ refund: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        let account: SQL = "select d.account_id from closing_refund r join service_due d on d.id = r.due_id where r.id = \(refund)"
        _ = try tx.lock(accounts: tx.rows(account, as: UUID.self))
        let due: UUID = .derived(from: refund, "due")
        let owed: Int = try tx.execute(
            """
            insert into service_due (id, subscription_id, service_id, account_id, period, first_on, last_on, amount, what, made_at)
            select \(due), u.id, d.service_id, d.account_id, \(periodAgain), opened.day, r.last_on,
                greatest(r.amount * (r.last_on - opened.day + 1) / (r.last_on - r.first_on + 1), 1), d.what, \(now)
            from \(reopened(at: now)) and r.id = \(refund)
            """)
        guard owed > 0 else { return false }
        _ = try ChargeDue(due: due, by: nil, notesRefusal: false).run(in: tx, outbox, at: now)
        return true
    }
}
