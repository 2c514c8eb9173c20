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
        try await Round.together("school", due: "select school_id from school_books", in: database) { try await tell(of: $0, at: now) }
    }

    private func tell(of schools: ItemFilter, at now: Date) async throws -> Int {
        let outbox = outbox
        return try await database.transaction { tx in
            let zones = try tx.rows("select distinct time_zone from school_books order by 1", as: String.self).compactMap { SchoolZone($0) }
            var count = 0
            for zone in zones {
                let today = zone.day(of: now)
                for day in [today - 1, today] { count += try Self.tell(day, of: schools, in: zone, at: now, tx, outbox) }
            }
            return count
        }
    }

    private static func tell(
        _ day: Day, of schools: ItemFilter, in zone: SchoolZone, at now: Date, _ transaction: borrowing Transaction, _ outbox: Outbox
    ) throws -> Int {
        let bounds = zone.bounds(of: day)
        // A whole second is the same moment in a message, which has no parts of a millisecond.
        let until = min(bounds.upperBound, Date(timeIntervalSince1970: (now.timeIntervalSince1970 - lag).rounded(.down)))
        guard until > bounds.lowerBound else { return 0 }
        // A charge that was taken back stands among the lines with its way back.
        let booked = try transaction.records(
            """
            with charged as (select b.school_id,
                (count(distinct t.id) filter (where t.kind = 'charge') - count(distinct t.id) filter (where t.kind = 'reversal'))::integer as sales,
                sum(t.moved)::bigint as amount
            from organisation_line t join school_books b on b.supplier_id = t.line_of
            where t.kind in ('charge', 'reversal') and t.made_at >= \(bounds.lowerBound) and t.made_at < \(until)
                and b.time_zone = \(zone.identifier) and \(schools.allows("b.school_id"))
            group by b.school_id
            ), in_cash as (
                select b.school_id, sum(\(CashSales.signedAmount))::bigint as cash
                from school_books b join cash_movement c on c.school_id = b.school_id
                where c.month = \(Month(of: day).first) and c.day = \(day) and c.made_at < \(until)
                    and b.time_zone = \(zone.identifier) and \(schools.allows("b.school_id"))
                group by b.school_id
            )
            select school_id, coalesce(sales, 0) as sales, coalesce(amount, 0) as amount, coalesce(cash, 0) as cash
            from charged full join in_cash using (school_id) order by school_id
            """
        ) { row in
            try (
                school: row["school_id", as: UUID.self], sales: row["sales", as: Int.self],
                amount: row["amount", as: Money.self], cash: row["cash", as: Money.self]
            )
        }
        guard !booked.isEmpty else { return 0 }
        let ids = booked.map { UUID.derived(from: $0.school, "booked day \(day)") }
        let told = try transaction.records(
            """
            insert into booked_day as known (id, school_id, day, sales, amount, cash, until, version)
            select id, school, \(day), sales, amount, cash, \(until), 1
            from unnest(\(ids), \(booked.map(\.school)), \(booked.map(\.sales)), \(booked.map(\.amount)),
                \(booked.map(\.cash))) as t (id, school, sales, amount, cash)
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
