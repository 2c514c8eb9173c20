import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Replaces an unpaid month with its share up to the last day of the pupil, the service or the school, which was entered while the month
/// waited for money.
struct ShortenDue {
    let due: UUID

    /// Returns SQL for the unpaid months `d` that reach beyond such a day.
    static func overlong(at now: Date) -> SQL {
        let away: SQL = Departure.firstDay(of: "m.person_id", from: "s.school_id", today: "(\(now) at time zone m.time_zone)::date")
        return """
            service_due d join paid_service s on s.id = d.service_id join meals_account m on m.id = d.account_id
            where d.state = 'due' and s.rhythm = 'month' and \(PaidService.inCatalogue)
                and (s.offered_until < d.last_on or \(PaidService.closingDay) <= d.last_on or not m.is_staff and \(away) <= d.last_on)
            """
    }

    /// Lets the month lapse if it qualifies, and returns whether it did. The job's last step charges the share.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        _ = try tx.lock(accounts: tx.rows("select account_id from service_due where id = \(due)", as: UUID.self))
        let query: SQL = "select d.subscription_id, d.first_on from \(Self.overlong(at: now)) and d.id = \(due)"
        guard let (id, first) = try tx.first(query, as: UUID.self, Day.self), let subscription = try tx.subscriptions(.one(id)).first,
            let account = try tx.account(of: subscription.child, at: now),
            let service = try tx.paidService(subscription.serviceID, on: account.today)
        else { return false }
        try UnpaidDues.cancel(where: "id = \(due)", of: account.id, in: tx, outbox, at: now)
        let away: Day? = try Departure.firstDay(of: account, from: service.schoolID, in: tx)
        let own: PaidService = try service.of(Directory.child(subscription.child, in: tx)?.classID, awayFrom: away)
        if away.map({ account.today < $0 }) ?? true, let period = own.period(holding: first, startsOn: first) {
            _ = try tx.owe(period, of: own, by: subscription, at: now)
        }
        return true
    }
}
