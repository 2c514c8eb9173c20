import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A job that publishes each school's meal bookings of today a few times an hour, and again when the day is over.
struct PublishBookedDays: ScheduledJob {
    static let name = "booked days"

    let context: JobContext
    var pause: Duration { .seconds(300) }

    /// How far the sums lag behind now, so that movements being posted at this moment are counted next time.
    private static let lag: TimeInterval = 10

    /// - Returns: for how many days a new sum was published.
    func round(at now: Date) async throws -> Int {
        let schools = try await database.records("select \(MonthBooks.columns) from school_books order by 1", as: MonthBooks.self)
        return try await Round.shareSchools(schools, id: \.school, in: database) { books in
            try await database.transaction { [outbox] tx -> Int in
                let today: Day = books.zone.day(of: now)
                var count: Int = 0
                for day in [today - 1, today] { count += try Self.tell(day, of: books, at: now, tx, outbox) }
                return count
            }
        }
    }

    private static func tell(
        _ day: Day, of books: MonthBooks, at now: Date, _ transaction: borrowing Transaction, _ outbox: Outbox
    ) throws -> Int {
        let bounds = books.zone.bounds(of: day)
        // A whole second is the same moment in a message, which has no parts of a millisecond.
        let until = min(bounds.upperBound, Date(timeIntervalSince1970: (now.timeIntervalSince1970 - lag).rounded(.down)))
        guard until > bounds.lowerBound else { return 0 }
        let id: UUID = .derived(from: books.school, "booked day \(day)")
        // A charge that was taken back stands among the lines with its way back.
        let told = try transaction.records(
            """
            with charged as (
                select (count(distinct t.id) filter (where t.kind = 'charge')
                    - count(distinct t.id) filter (where t.kind = 'reversal'))::integer as sales, sum(t.moved)::bigint as amount
                from organisation_line t
                where t.line_of = \(books.supplier) and t.kind in ('charge', 'reversal')
                    and t.made_at >= \(bounds.lowerBound) and t.made_at < \(until)
            ), in_cash as (
                select sum(\(CashSales.signedAmount))::bigint as cash from cash_movement c
                where c.school_id = \(books.school) and c.month = \(Month(of: day).first) and c.day = \(day) and c.made_at < \(until)
            )
            insert into booked_day as known (id, school_id, day, sales, amount, cash, until, version)
            select \(id), \(books.school), \(day), sales, coalesce(amount, 0), coalesce(cash, 0), \(until), 1
            from charged, in_cash where amount is not null or cash is not null
            on conflict (id) do update set sales = excluded.sales, amount = excluded.amount, until = excluded.until,
                cash = excluded.cash, version = known.version + 1
            where excluded.until > known.until
                and (excluded.sales <> known.sales or excluded.amount <> known.amount or excluded.until = \(bounds.upperBound)
                    or excluded.cash <> coalesce(known.cash, 0))
            returning \(columns)
            """, Self.event)
        try outbox.publish(told, in: transaction)
        return told.count
    }

    private static let columns: SQL = "id, school_id, day, sales, amount, cash, until, version"

    private static func event(_ row: DatabaseRow) throws -> DayBooked {
        try DayBooked(
            bookID: row["id"], version: row["version"], schoolID: row["school_id"], day: row["day"], count: row["sales"],
            amount: row["amount"], until: row["until"], cash: row["cash"])
    }

    /// Returns a page of all published days, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [DayBooked] {
        try transaction.records(
            "select \(columns) from booked_day where \(page.rows(by: "id"))",
            Self.event)
    }
}
