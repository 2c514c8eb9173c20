import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores the accountant's decision about one child's contradicted days, and posts its corrections or asks for its refunds.
///
/// Each child has a transaction of his own, so that deciding for a whole school keeps no till waiting.
struct DecideMeals: Sendable {
    /// The form's key, which all children of the group share.
    let id: UUID
    let school: UUID
    /// The days of one account, as the page had them.
    let seen: [ContradictedDay]
    let choice: MealChoice
    let reason: String
    let by: UUID

    /// - Returns: false if the days have changed or are decided already; nothing is stored then.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        guard let first = seen.min(by: { $0.day < $1.day }) else { return false }
        // A closing holds this row, so no correction slips into a month that is being closed.
        try tx.execute("select from school_books where school_id = \(school) for share")
        _ = try tx.lock(accounts: [first.accountID])
        guard let today = try tx.account(of: first.personID, at: now)?.today else { return false }
        let scope: Recount.Scope = .accounts([first.accountID: first.day])
        let days: [Day] = seen.map(\.day)
        let found: [ContradictedDay] = try Recount(of: school, [scope], only: Set(days), today: today, in: tx).undecided
        let isRepeated: Bool? = try tx.first(
            "select exists (select from meal_decision where id = \(id) and account_id = \(first.accountID) and day = any(\(days)))",
            as: Bool.self)
        guard isRepeated == false, Set(found.map(\.fingerprint)) == Set(seen.map(\.fingerprint)) else { return false }
        for day in found {
            try tx.execute(
                """
                insert into meal_decision (id, account_id, day, school_id, cause, choice, grade, reason, made_by, made_at)
                values (\(id), \(day.accountID), \(day.day), \(school), \(day.cause.key), \(choice.rawValue), \(day.grade)::integer,
                    \(reason), \(by), \(now))
                """)
        }
        if choice == .uneaten {
            for charge in found.flatMap(\.charges) {
                try AskRefund(
                    id: .derived(from: id, "refund \(charge.id.text)"), chargeID: charge.id, child: charge.personID,
                    amount: charge.sale.left, reason: reason, by: by, group: id
                ).run(in: tx, at: now)
            }
        } else {
            let due: [Recount.Difference] = try Recount(of: school, [scope], only: Set(days), today: today, in: tx).differences
            _ = try RecountMeals(school: school, seen: due, reason: reason, by: by).run(in: tx, outbox, at: now)
        }
        try WhenRightsChange.note(scope, at: school, today: today, in: tx)
        return true
    }
}
