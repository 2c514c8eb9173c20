import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps Canteen's categories and documents, and notes the accounts whose past meals a change reaches.
///
/// So a recount finds them in closed months too, without reading a year of the school's charges.
enum WhenRightsChange {
    static let hearing = Hearing(
        queue: "ledger.categories",
        [
            .each(MealCategoryChanged.self) { heard, tx, _ in try react(to: heard, in: tx, at: Date()) }.needing(revision: 4),
            .each(MealEntitlementChanged.self) { heard, tx, _ in try react(to: heard, in: tx, at: Date()) }
                .kept(in: "meal_entitlement"),
            KnownComingMeals.subscription,
        ])

    static func react(to heard: Received<MealCategoryChanged>, in transaction: borrowing Transaction, at now: Date) throws {
        let school: UUID = heard.event.schoolID
        let before: [KnownCategory] = try KnownCategory.all(of: school, in: transaction)
        try KnownCategories.remember(heard, in: transaction)
        let after: [KnownCategory] = try KnownCategory.all(of: school, in: transaction)
        let today: Day = try today(at: school, now, in: transaction)
        let changed: Day? = (Recount.firstDay(today: today)...today).first { day in
            before.flatMap { $0.offers(on: day) } != after.flatMap { $0.offers(on: day) }
                || before.percentages(on: day) != after.percentages(on: day)
        }
        if let changed { try note(.school(changed...today), at: school, today: today, in: transaction) }
    }

    static func react(to heard: Received<MealEntitlementChanged>, in transaction: borrowing Transaction, at now: Date) throws {
        let document: MealEntitlementChanged = heard.event
        let before: Day? = try transaction.first(
            "select valid_from from meal_entitlement where id = \(document.entitlementID)", as: Day.self)
        try KnownCategories.remember(heard, in: transaction)
        let today: Day = try today(at: document.schoolID, now, in: transaction)
        let first: Day = min(before ?? document.validFrom, document.validFrom)
        try note(.accounts([Account.id(of: document.personID): first]), at: document.schoolID, today: today, in: transaction)
    }

    /// Notes a pupil whose move is dated back, at the schools whose budgets have paid for him after its day.
    ///
    /// It compares nothing, because his classes come by another queue and may not be here yet.
    static func noteMove(of pupil: PupilChanged, in transaction: borrowing Transaction) throws {
        guard let since = pupil.since, !pupil.ended else { return }
        try transaction.execute(
            """
            insert into account_to_recount as known (school_id, account_id, first_day)
            select school_id, account_id, min(day) from budget_part
            where account_id = \(Account.id(of: pupil.personID)) and day > \(since) and school_id <> \(pupil.schoolID)
            group by school_id, account_id having sum(amount) > 0
            on conflict (school_id, account_id) do update set first_day = least(known.first_day, excluded.first_day)
            """)
    }

    /// Notes the accounts that differ after sales, refunds and reversals for closed months were booked since a moment.
    static func noteLateLines(
        at school: UUID, since moment: Date, today: Day, in transaction: borrowing Transaction
    ) throws {
        let late: [(UUID, Day)] = try transaction.rows(
            """
            select account_id, min(day) from meal_line
            where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and made_at >= \(moment)
                and day < month and kind <> 'correction' and portions is not null
            group by account_id
            """, as: UUID.self, Day.self)
        guard !late.isEmpty else { return }
        try note(.accounts(Dictionary(late, uniquingKeysWith: min)), at: school, today: today, in: transaction)
    }

    /// Notes the accounts that differ within a scope that lasts until today, and forgets those that no longer do.
    static func note(_ scope: Recount.Scope, at school: UUID, today: Day, in transaction: borrowing Transaction) throws {
        let compared: SQL =
            switch scope {
            case .school(let days): "first_day >= \(days.lowerBound)"
            case .accounts(let days):
                """
                exists (
                    select from unnest(\(Array(days.keys))::uuid[], \(Array(days.values))::date[]) as a (id, day)
                    where a.id = account_id and a.day <= first_day)
                """
            }
        try transaction.execute(
            """
            delete from account_to_recount
            where school_id = \(school) and (\(compared) or first_day < \(Recount.firstDay(today: today) - 366))
            """)
        let days: [ContradictedDay] = try Recount(of: school, [scope], today: today, in: transaction).contradictions
        let firsts: [ContradictedDay] = ContradictionGroup.byAccount(days).compactMap(\.first)
        guard !firsts.isEmpty else { return }
        try transaction.execute(
            """
            insert into account_to_recount as known (school_id, account_id, first_day)
            select \(school), a.id, a.day from unnest(\(firsts.map(\.accountID)), \(firsts.map(\.day))) as a (id, day)
            on conflict (school_id, account_id) do update set first_day = least(known.first_day, excluded.first_day)
            """)
    }

    private static func today(at school: UUID, _ now: Date, in transaction: borrowing Transaction) throws -> Day {
        (try Directory.school(school, in: transaction)?.zone ?? .moscow).day(of: now)
    }
}
