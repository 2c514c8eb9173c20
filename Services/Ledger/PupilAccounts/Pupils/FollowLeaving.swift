import Events
import Foundation
import Kernel
import Postgres

/// Records since when a pupil is away, and resumes subsidies and subscriptions on a return (MV-13). Posts nothing.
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
        guard !pupil.ended, let leftOn else { return }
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
        ])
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
