import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Resumes a subscription when what ended it is undone: the pupil's leaving or transfer, the end of the subscriber's
/// rights, or the year change (MV-12).
///
/// It gets its place even if the places have been filled since.
struct ResumeSubscription {
    let id: UUID

    /// The days without a charge after resuming, while a change of year is pending:
    /// an undone change is mostly applied again, and its leavers would pay a month.
    static let daysOfGrace = 7

    /// The condition that a resumed subscription `u` to a service `s` is not charged yet.
    ///
    /// The undo of a change may be heard after its pupils' places, so in the months after a change it waits an hour for that.
    static func isInGrace(at now: Date) -> SQL {
        """
        (coalesce(u.resumed_at >= \(now - Double(daysOfGrace) * 86_400), false) and exists (
            select from year_change y where y.school_id = s.school_id and (y.is_pending
                or u.resumed_at >= \(now - 3_600) and y.first_applied_at > \(now)::timestamptz - interval '5 months')))
        """
    }

    /// Returns SQL for the subscriptions `u` to resume now, with their accounts `m`. Five months outlast every undo.
    static func due(at now: Date) -> SQL {
        """
        subscription u join paid_service s on s.id = u.service_id join meals_account m on m.id = u.account_id
        cross join lateral (select (\(now) at time zone m.time_zone)::date as day) today
        where u.may_resume and u.ended_at > \(now)::timestamptz - interval '5 months' and u.ended_by is null
            and m.is_open and m.school_id = s.school_id and s.closed_at is null and coalesce(s.offered_until >= today.day, true)
            and \(Directory.giverHasRights("u.subscribed_by", about: "m.person_id", on: "today.day"))
            and not exists (
                select from subscription later
                where later.account_id = u.account_id and later.service_id = u.service_id and later.id <> u.id
                    and (later.ends_on is null or later.subscribed_at > u.subscribed_at))
            and not (s.rhythm = 'once' and exists (
                select from service_due d
                where d.account_id = u.account_id and d.subscription_id = u.id and d.last_on < today.day))
        """
    }

    /// Resumes the subscription if it qualifies, and returns whether it did.
    @discardableResult
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        _ = try tx.lock(accounts: tx.rows("select account_id from subscription where id = \(id)", as: UUID.self))
        guard let today = try tx.first("select today.day from \(Self.due(at: now)) and u.id = \(id)", as: Day.self) else { return false }
        try tx.execute(
            """
            update subscription
            set ends_on = null, ended_at = null, ended_by_change = null, may_resume = false, resumed_at = \(now), version = version + 1
            where id = \(id)
            """)
        if let resumed = try tx.subscriptions(.one(id)).first, let event = try tx.subscriptionChanged(resumed, on: today) {
            try outbox.publish(event, in: tx)
        }
        return true
    }
}
