import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// A job that publishes the sums of each open month that has changed, and once more when the month is over.
///
/// Canteen compares its sales with them. What was booked for a closed month meanwhile is noted for a recount.
/// An open month is also published when the decisions that hold for its days have changed.
struct PublishMealMonths: ScheduledJob {
    static let name = "meal months"

    let context: JobContext
    var pause: Duration { .seconds(180) }

    /// How far the sums lag behind now, so that movements being posted at this moment are counted next time.
    private static let lag: TimeInterval = 10
    /// How far a run looks back before the last one, so that a movement that was slow to commit is still found.
    private static let overlap: TimeInterval = 60
    /// After this time a movement has committed, and enters the stored sums that later runs only add to.
    static let settling: TimeInterval = 900

    /// Publishes the months whose sums are new, and returns how many.
    func round(at now: Date) async throws -> Int {
        let until = Date(timeIntervalSince1970: (now.timeIntervalSince1970 - Self.lag).rounded(.down))
        let schools = try await database.records("select \(MonthBooks.columns) from school_books order by 1", as: MonthBooks.self)
        return try await Round.shareSchools(schools, id: \.school, in: database) { books in
            try await database.transaction { [outbox] tx in
                let (months, since) = try Self.dueMonths(of: books, at: until, in: tx)
                let today: Day = books.zone.day(of: now)
                try WhenRightsChange.noteLateLines(at: books.school, since: since, today: today, in: tx)
                try WhenPlacesChange.follow(classMealsAt: books.school, since: since, today: today, in: tx)
                let published: [Month] = try months.filter { try Self.update($0, of: books, until: until, in: tx, outbox) }
                return try Set((published + Self.publishDecisions(of: books, today: today, in: tx, outbox)).map(\.first)).count
            }
        }
    }

    /// Publishes the open months whose decided days have changed, and returns them.
    ///
    /// A decision may move no money, and it lapses without a movement when its order or period is withdrawn.
    private static func publishDecisions(of books: MonthBooks, today: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws -> [Month]
    {
        let open: [(Day, String?)] = try tx.rows(
            "select month, decided_digest from told_month where school_id = \(books.school) and not is_closed order by month",
            as: Day.self, String?.self)
        var published: [Month] = []
        for (first, known) in open {
            let month: Month = Month(of: first)
            let days: [String] = try ServedDays.decided(in: month, at: books.school, today: today, tx)
                .map { "\($0.personID.text) \($0.day.iso) \($0.grade ?? -1)" }
            let digest: String? = days.isEmpty ? nil : CorrectionPreview.digest(of: days)
            guard digest != known else { continue }
            let id: UUID = monthID(month, of: books)
            try tx.execute("update told_month set decided_digest = \(digest), version = version + 1 where id = \(id) and not is_closed")
            try outbox.publish(states(where: "t.id = \(id)", in: tx), in: tx)
            published.append(month)
        }
        return published
    }

    /// Adds the latest movements to a month's settled sums, and returns whether the result was published.
    ///
    /// The first count of each day reads the whole month, and so finds a movement that took even longer than ``settling`` to commit.
    private static func update(
        _ month: Month, of books: MonthBooks, until: Date, in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws -> Bool {
        let id: UUID = monthID(month, of: books)
        let settledUntil: Date = until - settling
        let midnight: Date = books.zone.start(of: books.zone.day(of: until))
        let stored: (JSON<[MealMonthSum]>, Date)? = try transaction.first(
            """
            select settled_sums, settled_until from told_month where id = \(id) and settled_until between \(midnight) and \(settledUntil)
            """, as: JSON<[MealMonthSum]>.self, Date.self)
        let settled: [MealMonthSum]
        if let (earlier, since) = stored {
            settled = try books.sums(of: month, adding: since..<settledUntil, to: earlier.value, in: transaction)
        } else {
            settled = try books.sums(of: month, until: settledUntil, in: transaction)
        }
        let sums: [MealMonthSum] = try books.sums(of: month, adding: settledUntil..<until, to: settled, in: transaction)
        let isPublished: Bool = try tell(month, of: books, sums: sums, until: until, in: transaction, outbox)
        let isContinued: SQL = "t.subsidies_until = \(stored?.1)::timestamptz"
        try transaction.execute(
            """
            update told_month t set settled_sums = \(JSON(settled)), settled_until = \(settledUntil), subsidies_until = \(settledUntil),
                settled_subsidies = (
                    select coalesce(jsonb_object_agg(day, amount), '{}') from (
                        select day, sum(amount) as amount from (
                            select key::date as day, value::bigint as amount from jsonb_each_text(t.settled_subsidies) where \(isContinued)
                            union all
                            select l.day, l.subsidised from \(Transaction.monthOfMeals(month, of: books.school)) and l.subsidised <> 0
                                and l.made_at >= case when \(isContinued) then t.subsidies_until else '-infinity' end
                                and l.made_at < \(settledUntil)
                        ) parts group by day
                    ) paid)
            where id = \(id) and not is_closed
            """)
        return isPublished
    }

    private static func monthID(_ month: Month, of books: MonthBooks) -> UUID { .derived(from: books.school, "meal month \(month.iso)") }

    /// Returns the months to publish, and the moment since which movements count as new.
    private static func dueMonths(
        of books: MonthBooks, at until: Date, in transaction: borrowing Transaction
    ) throws -> (months: [Month], since: Date) {
        let open = try transaction.rows(
            "select month, until, is_over from told_month where school_id = \(books.school) and not is_closed", as: Day.self, Date.self,
            Bool.self)
        let firstOpen = try books.lastClosed(in: transaction)?.next
        let since: Date =
            open.map(\.1).max().map { $0 - overlap } ?? firstOpen.map { books.zone.start(of: $0.first) }
            ?? Date(timeIntervalSince1970: 0)
        let changed = try books.months(changedSince: since, in: transaction).map(\.first)
        let current = Month(of: books.zone.day(of: until))
        let ended = open.filter { !$0.2 && $0.0 < current.first }.map(\.0)
        return (Set(changed + ended).sorted().map(Month.init(of:)).filter { $0 >= (firstOpen ?? $0) }, since)
    }

    /// Stores a month's sums, publishes them if they or the month's state changed, and returns whether it did.
    @discardableResult
    static func tell(
        _ month: Month, of books: MonthBooks, sums: [MealMonthSum], until: Date, isClosed: Bool = false,
        in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws -> Bool {
        let id: UUID = monthID(month, of: books)
        let isOver = isClosed || until >= books.zone.start(of: month.next.first)
        let before = try transaction.first("select version from told_month where id = \(id) for update", as: Int64.self)
        let after = try transaction.first(
            """
            insert into told_month as known (id, school_id, month, version, sums, until, is_over, is_closed)
            values (\(id), \(books.school), \(month.first), 1, \(JSON(sums)), \(until), \(isOver), \(isClosed))
            on conflict (id) do update set sums = excluded.sums, until = excluded.until, is_over = excluded.is_over,
                is_closed = excluded.is_closed, version = known.version
                    + ((excluded.sums, excluded.is_over, excluded.is_closed) <> (known.sums, known.is_over, known.is_closed))::integer
            where not known.is_closed and (excluded.is_closed or excluded.until > known.until)
            returning version
            """, as: Int64.self)
        guard let after, after != before else { return false }
        try outbox.publish(states(where: "t.id = \(id)", in: transaction), in: transaction)
        return true
    }

    /// Returns a page of all published months, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [MealMonthChanged] {
        try states(where: page.rows(by: "t.id"), in: transaction)
    }

    private static func states(where condition: SQL, in transaction: borrowing Transaction) throws -> [MealMonthChanged] {
        let stored = try transaction.records(
            """
            select t.id, t.school_id, t.month, t.version, t.sums, t.until, t.is_over, c.closed_at, c.closed_by, b.supplier_id, b.time_zone
            from told_month t join school_books b on b.school_id = t.school_id
            left join closed_month c on c.school_id = t.school_id and c.month = t.month
            where \(condition)
            """
        ) { row in
            let state = try MealMonthChanged(
                monthID: row["id"], version: row["version"], schoolID: row["school_id"], month: row["month"],
                sums: row["sums", as: JSON<[MealMonthSum]>.self].value, until: row["until"], closedAt: row["closed_at"],
                closedBy: row["closed_by"])
            return try (state: state, books: MonthBooks(row: row), isOver: row["is_over", as: Bool.self])
        }
        return try stored.map { state, books, isOver in
            let decided: [DecidedMealDay] =
                try state.closedAt != nil
                ? [] : ServedDays.decided(in: Month(of: state.month), at: books.school, today: books.zone.day(of: state.until), transaction)
            return MealMonthChanged(
                monthID: state.monthID, version: state.version, schoolID: state.schoolID, month: state.month, sums: state.sums,
                accounts: isOver ? try books.accounts(in: Month(of: state.month), transaction) : [], until: state.until,
                closedAt: state.closedAt, closedBy: state.closedBy, decidedDays: decided.isEmpty ? nil : decided)
        }
    }
}
