import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Closes a month of meals for good, and with it the earlier ones that are still open (SM-12).
///
/// From then on a sale or refund of those months stands in the first open one (`open_month`).
struct CloseMealMonth {
    let school: UUID
    let month: Month
    /// The month's total as the accountant saw it; nil takes it as it is.
    var expected: Money?
    let by: UUID
    /// At a school's first closing: the month from which compensation at home is paid here; nil for the month of its first sale.
    var since: Month?

    enum Refused: Error, Equatable {
        case noBooks
        case blocked(ClosingObstacle)
        /// The month's total differs from the expected one, and is now this.
        case changed(Money)
    }

    /// How far back closing reaches, so that a rate with a mistyped year does not make hundreds of empty months.
    private static let mostDaysBack = 5 * 366

    /// Closes the months; closing a closed one changes nothing.
    ///
    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard
            let books = try transaction.record(
                "select \(MonthBooks.columns) from school_books where school_id = \(school) for no key update", as: MonthBooks.self)
        else { throw Refused.noBooks }
        let firstOpen = try books.lastClosed(in: transaction)?.next
        guard month >= (firstOpen ?? month) else { return }
        let terms: SupplyTerms = try SupplyTerms(of: school, in: transaction)
        var wording = try MonthWording(of: school, in: transaction)
        wording.holders = terms.separateHolders
        var closing = try firstOpen ?? firstMonth(books, in: transaction)
        let classes = try Directory.classes(ofSchool: school, in: transaction).map(\.id)
        let former = try Directory.stays(inClasses: classes, in: transaction).filter { $0.until != nil }
        // A charge asks for its month under its account's lock, so none slips in. Pupils who have moved away may still be charged or refunded.
        try transaction.execute(
            """
            select from meals_account where id = any(array(
                select id from meals_account where school_id = \(school)
                union select unnest(\(former.map { Account.id(of: $0.personID) })::uuid[])
                union select id from meals_account where person_id = any(array(
                    select held.person_id from \(Directory.rolesHeld) held where held.school_id = \(school)))
                union select account_id from budget_part where school_id = \(school) and month >= \(closing.first)))
            order by id for update
            """)
        // Contracts wait for the books' lock and sales for the accounts', so the acts are checked as they will be closed.
        let obstacles: [ClosingObstacle] = ClosingObstacle.all(
            closing: month, today: books.zone.day(of: now), signers: wording.signers,
            disagreements: try ActDisagreement.all(under: terms, in: transaction))
        if let obstacle: ClosingObstacle = obstacles.first { throw Refused.blocked(obstacle) }
        while closing <= month {
            let sums = try books.sums(of: closing, in: transaction)
            let total = sums.map(\.amount).total
            if closing == month, let expected, expected != total { throw Refused.changed(total) }
            try transaction.execute(
                """
                insert into closed_month (school_id, month, closed_at, closed_by, wording, cash, cash_shares, budgets, subsidies)
                values (\(school), \(closing.first), \(now), \(by), \(JSON(wording)),
                    \(StaffAndCash.cashSum(where: "school_id = \(school) and month = \(closing.first)")),
                    \(CashShares.sumsByDay(where: "school_id = \(school) and month = \(closing.first)")),
                    \(MonthBooks.budgetsByDay(where: "school_id = \(school) and month = \(closing.first)")),
                    \(MonthBooks.subsidiesByDay(among: Transaction.monthOfMeals(closing, of: school))))
                """)
            try PublishMealMonths.tell(closing, of: books, sums: sums, until: now, isClosed: true, in: transaction, outbox)
            closing = closing.next
        }
    }

    private func firstMonth(_ books: MonthBooks, in transaction: borrowing Transaction) throws -> Month {
        let months: [Month] = try Self.possibleFirstMonths(before: month, books, in: transaction)
        return months.last { $0 >= (since ?? month) } ?? months.first ?? month
    }

    /// Returns the months with which a first closing may begin: that of the first sale, and back from it those with a rate at home.
    static func possibleFirstMonths(before month: Month, _ books: MonthBooks, in transaction: borrowing Transaction) throws -> [Month] {
        let school: UUID = books.school
        let found: (Day?, Day?, JSON<[[MealRate]]>)? = try transaction.first(
            """
            select (select min(month) from meal_line where supplier_id = \(books.supplier)),
                (select month from cash_movement where school_id = \(school) order by month limit 1),
                (select coalesce(jsonb_agg(rates), '[]') from meal_category where school_id = \(school) and kind = 'home' and not ended)
            """, as: Day?.self, Day?.self, JSON<[[MealRate]]>.self)
        guard let (sold, inCash, rates) = found else { return [month] }
        let firstRate: Day? = rates.value.joined().map(\.from).min()
        let atHome: Month? = firstRate.map { Month(of: max($0, month.first - Self.mostDaysBack)) }
        let begun: Month = Month(of: min(month.first, sold ?? month.first, inCash ?? month.first))
        return Array(sequence(first: begun) { $0 > (atHome ?? begun) ? $0.previous : nil })
    }
}
