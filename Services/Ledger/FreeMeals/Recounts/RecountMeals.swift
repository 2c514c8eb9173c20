import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Posts the corrections of one child's meals that the accountant has seen, and tells the family and the canteen.
///
/// Each child has a transaction of his own, so that recounting a whole school keeps no till waiting.
struct RecountMeals: Sendable {
    let school: UUID
    /// The differences of one account, as the preview had them.
    let seen: [Recount.Difference]
    let reason: String
    let by: UUID

    /// - Returns: false if the differences are others by now, or are posted already; nothing moves then.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        guard let first = seen.first else { return false }
        let accountID: UUID = first.charge.accountID
        // A closing holds this row, so no correction slips into a month that is being closed.
        try transaction.execute("select from school_books where school_id = \(school) for share")
        _ = try transaction.lock(accounts: [accountID])
        guard let account = try transaction.account(of: first.charge.personID, at: now) else { return false }
        let scope: Recount.Scope = .accounts([accountID: first.charge.day])
        let days: Set<Day> = Set(seen.map(\.charge.day))
        let found: [Recount.Difference] = try Recount(of: school, [scope], only: days, today: account.today, in: transaction)
            .differences
        guard found.map(\.fingerprint) == seen.map(\.fingerprint) else { return false }
        let budget: UUID = try transaction.open(.municipality, of: school, at: now)
        var corrections: [MealCorrection] = []
        for difference in found {
            corrections.append(try post(difference, budget: budget, today: account.today, in: transaction, at: now))
        }
        // His present school's recount may have waited for this one.
        for place in Set([school, account.schoolID]).sorted() {
            try WhenRightsChange.note(scope, at: place, today: account.today, in: transaction)
        }
        // What counts against the limit may have changed where the balance has not.
        try transaction.execute("update meals_account set version = version + 1 where id = \(accountID)")
        let state: AccountState = (try transaction.account(of: account.personID, at: now) ?? account).state
        try outbox.publish(
            MealsRecounted(
                recountID: first.id, personID: account.personID, schoolID: school, corrections: corrections, by: by,
                at: now, account: state), in: transaction)
        try outbox.publish(AccountChanged(account: state), in: transaction)
        return true
    }

    private func post(
        _ difference: Recount.Difference, budget: UUID, today: Day, in transaction: borrowing Transaction, at now: Date
    ) throws -> MealCorrection {
        let charge: StandingCharge = difference.charge
        let open: Day? = try transaction.first("select open_month(\(school), \(charge.day))", as: Day.self)
        let month = Month(of: open ?? charge.day)
        let legs: [Posting.Leg] =
            [.meals(charge.accountID, difference.family), .organisation(budget, -difference.parts.amount)]
            + difference.subsidies.map { .subsidy($0.key, $0.value) }
        try Correction(
            id: difference.id, subject: .meal, schoolID: school, aboutID: charge.id, accountID: charge.accountID,
            day: charge.day, month: month, amount: difference.family, cause: difference.cause.rawValue, reason: reason,
            by: by
        ).post(legs, today: today, in: transaction, at: now)
        try charge.note(
            difference.claims.map(\.part), claims: difference.claims, by: difference.id, school: school,
            month: month.first, grade: difference.grade, in: transaction)
        return MealCorrection(
            correctionID: difference.id, chargeID: charge.id, saleID: charge.sale.id, day: charge.day, month: month.first,
            cause: difference.cause, family: difference.family, subsidies: difference.subsidies.values.total,
            claimed: difference.parts.filter { $0.amount > .zero },
            returned: difference.parts.filter { $0.amount < .zero }.map(\.negated))
    }
}
