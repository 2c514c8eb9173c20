import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Ledger's total for a school's day beside the sum of its answers to single charges; a gap reveals a lost message.
struct BookedDay: Sendable, Equatable {
    /// Ledger's number of charges, less reversals.
    let sales: Int
    let amount: Money
    /// The moment up to which Ledger has summed.
    let until: Date
    /// The sum of Ledger's answers to single charges, up to the same moment.
    let told: Money
    /// The day's cash sales in Ledger's books; nil from a Ledger that does not book them yet.
    var cash: Money?

    var difference: Money { amount - told }

    /// Returns by how much the booked cash exceeds the cash sales that had arrived by then; zero if Ledger does not say.
    func cashDifference(from sales: [CashSale]) -> Money {
        let standing: [CashSale] = sales.filter { $0.receivedAt < until && ($0.undoingReceivedAt ?? until) >= until }
        return cash.map { $0 - standing.map(\.amount).total } ?? .zero
    }

    /// Returns a day's totals; nil until Ledger has published one for the day.
    static func of(_ school: UUID, on day: Day, in zone: SchoolZone, _ transaction: borrowing Transaction) throws -> BookedDay? {
        guard
            let (sales, amount, until, cash) = try transaction.first(
                "select sales, amount_kopecks, until, cash_kopecks from booked_day where school_id = \(school) and day = \(day)",
                as: Int.self, Money.self, Date.self, Money?.self)
        else { return nil }
        let told = try transaction.first(
            "select coalesce(sum(t.amount), 0)::bigint from (\(Self.told(school, on: day, until: until, in: zone))) as t", as: Money.self)
        return BookedDay(sales: sales, amount: amount, until: until, told: told ?? .zero, cash: cash)
    }

    /// Returns a query of the charges that, by Ledger's answers, were posted on a day before `until`.
    static func told(_ school: UUID, on day: Day, until: Date, in zone: SchoolZone) -> SQL {
        let begins = zone.start(of: day)
        // What was sold without the network may be booked weeks later. The attempts are looked up: a plain join may read all schools'.
        return """
            select a.charge_id, a.sale_id, s.person_id, a.charged_kopecks as amount
            from sale s cross join lateral (select * from attempt where sale_id = s.id offset 0) a
            where s.school_id = \(school) and s.day between \(day - 60) and \(day + 1) and a.state in ('accepted', 'withdrawing')
                and (a.charged_at >= \(begins) and a.charged_at < \(until) or a.charged_at is null and a.charged_on = \(day))
            union all
            select u.id, u.sale_id, u.person_id, u.amount_kopecks
            from unknown_charge u
            where u.school_id = \(school)
                and (u.charged_at >= \(begins) and u.charged_at < \(until) or u.charged_at is null and u.day = \(day))
            """
    }

    static func remember(_ heard: Received<DayBooked>, in transaction: borrowing Transaction) throws {
        let booked = heard.event
        try transaction.execute(
            """
            insert into booked_day as known (school_id, day, sales, amount_kopecks, until, version, cash_kopecks)
            values (\(booked.schoolID), \(booked.day), \(booked.count), \(booked.amount), \(booked.until), \(heard.version),
                \(booked.cash))
            on conflict (school_id, day) do update set sales = excluded.sales, amount_kopecks = excluded.amount_kopecks,
                until = excluded.until, version = excluded.version, cash_kopecks = excluded.cash_kopecks
            where excluded.version > known.version
            """)
    }
}
