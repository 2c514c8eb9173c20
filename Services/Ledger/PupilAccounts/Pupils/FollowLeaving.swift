import Events
import Foundation
import Kernel
import Postgres

/// Records since when a pupil is away, and resumes subsidies, subscriptions and automatic top-ups on a return (MV-13). Posts nothing.
///
/// If the leaving was undone, the days since count as if the pupil had never gone.
/// After a new enrolment, the days away bring no subsidy, and the family subscribes anew.
struct FollowLeaving {
    let pupil: PupilChanged
    /// The pupil's account, locked and with the change already applied.
    let account: Account

    func run(in tx: borrowing Transaction) throws {
        let id = account.id
        let today = account.today
        let leftOn: Day? = try tx.first("select left_on from meals_account where id = \(id)", as: Day?.self) ?? nil
        let told: Day? = pupil.pastClasses?.last?.until.adding(days: 1)
        let away: Day? = pupil.ended ? .some(told ?? leftOn ?? today) : nil
        if away != leftOn { try tx.execute("update meals_account set left_on = \(away) where id = \(id)") }
        if let begun = pupil.lastDayOfMove {
            try tx.execute("update meals_account set finishes_on = \(begun) where id = \(id) and coalesce(finishes_on < \(begun), true)")
        }
        // The next round finds out whether his automatic top-ups hold in his new place. A pupil's first state has moved nobody.
        if pupil.version > 1 {
            try tx.execute("update auto_top_up set check_at = agreed_at where account_id = \(id) and state in ('active', 'paused')")
        }
        guard !pupil.ended else { return }
        try forgetSubscriptionsBeforeAnotherSchool(in: tx)
        guard let leftOn else { return }
        try tx.execute(
            "update subsidy set ended_at = null where meals_id = \(id) and ended_at is not null and ended_by is null and valid_until >= \(today)"
        )
        guard let back = Self.firstDayWithoutGap(of: pupil, today: today), back > leftOn else { return }
        // A subsidy accrues on its first day: it begins anew unless the month of his return, or its one sum, has been given.
        try tx.pipeline([
            """
            update subsidy set accrued_through = greatest(accrued_through, \(back - 1)),
                starts_on = case
                    when every = 'schoolDay' or accrued_through < starts_on or every = 'month' and accrued_through < \(Month(of: back).first)
                    then greatest(starts_on, \(back)) else starts_on end
            where meals_id = \(id) and ended_at is null
            """,
            "update subscription set may_resume = false, ended_by_change = null where account_id = \(id) and may_resume",
            "update auto_top_up set suspended_until = agreed_at where account_id = \(id) and state in ('active', 'paused')",
        ])
    }

    /// A pupil who has really been at another school subscribes anew. A transfer that was cancelled has left no such stay.
    private func forgetSubscriptionsBeforeAnotherSchool(in tx: borrowing Transaction) throws {
        let elsewhere = (pupil.pastClasses ?? []).filter { $0.schoolID != pupil.schoolID && $0.from ?? $0.until <= $0.until }
        guard let last = elsewhere.map(\.until).max() else { return }
        try tx.execute(
            """
            update subscription set may_resume = false, ended_by_change = null
            where account_id = \(account.id) and school_id = \(pupil.schoolID) and may_resume
                and subscribed_at < \(account.zone.start(of: last + 1))
            """)
    }

    /// Returns the first day of the pupil's unbroken enrolment; nil if it began before the school's records.
    static func firstDayWithoutGap(of pupil: PupilChanged, today: Day) -> Day? {
        guard let past = pupil.pastClasses, pupil.classID != nil else { return today }
        var first = pupil.since
        for stay in past.reversed() {
            guard let day = first, stay.until + 1 >= day else { break }
            first = stay.from.map { min($0, day) }
        }
        return first
    }
}
