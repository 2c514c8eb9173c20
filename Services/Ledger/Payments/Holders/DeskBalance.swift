import Foundation
import Kernel
import Postgres

/// The cash in a school's desk: all that it has taken, less what it has paid out and what went to the bank.
enum DeskBalance {
    /// What changed the cash on one day.
    struct Change: Sendable, Equatable, Record {
        let day: Day
        let came: Money
        let went: Money
        /// The receipts that were reversed on the day, whenever they were written.
        let reversed: Money
        let banked: Money

        var total: Money { came - went - reversed - banked }

        init(row: DatabaseRow) throws {
            day = try row["day"]
            came = try row["came"]
            went = try row["went"]
            reversed = try row["reversed"]
            banked = try row["banked"]
        }
    }

    /// Returns the cash at the end of a day. It counts back from today's balance, so it reads no earlier movements.
    static func after(_ day: Day, at school: UUID, in tx: borrowing Transaction) throws -> Money {
        try tx.first("select \(sum(after: day, at: school))", as: Money.self) ?? .zero
    }

    /// The same; nil for a school that has never recorded cash taken to the bank, whose desk would seem to hold all its receipts.
    static func ifKept(after day: Day, at school: UUID, in tx: borrowing Transaction) throws -> Money? {
        try tx.first(selectIfKept(after: day, at: school), as: Money.self)
    }

    /// Returns the query of ``ifKept(after:at:in:)``, which has one row or none.
    static func selectIfKept(after day: Day, at school: UUID) -> SQL {
        """
        select \(sum(after: day, at: school))
        where exists (select from cash_deposit where school_id = \(school) and cancelled_at is null and day <= \(day))
        """
    }

    /// Returns the days of a period on which the cash changed, in their order.
    static func changes(from: Day, before: Day, at school: UUID, in tx: borrowing Transaction) throws -> [Change] {
        try tx.records(
            """
            select day, sum(came)::bigint as came, sum(went)::bigint as went, sum(reversed)::bigint as reversed,
                sum(banked)::bigint as banked
            from (
                select (made_at at time zone \(zone(of: school)))::date as day,
                    case when kind = 'topUp' then -amount else 0 end as came,
                    case when kind in ('topUp', 'return') then 0 else amount end as went,
                    case when kind = 'return' then amount else 0 end as reversed, 0 as banked
                from organisation_entry
                where account_id = \(OrganisationAccount.cashDesk.id(of: school))
                    and made_at >= \(start(of: from, at: school)) and made_at < \(start(of: before, at: school))
                union all
                select day, 0, 0, 0, amount from cash_deposit
                where school_id = \(school) and cancelled_at is null and day >= \(from) and day < \(before)
            ) moved group by day order by day
            """, as: Change.self)
    }

    private static func sum(after day: Day, at school: UUID) -> SQL {
        let desk: UUID = OrganisationAccount.cashDesk.id(of: school)
        return """
            (select coalesce(sum(amount), 0)::bigint from (
                select -balance as amount from organisation_balance where account_id = \(desk)
                union all select -amount from organisation_movement where account_id = \(desk)
                union all select amount from organisation_entry where account_id = \(desk) and made_at >= \(start(of: day + 1, at: school))
                union all select -amount from cash_deposit where school_id = \(school) and cancelled_at is null and day <= \(day)
            ) parts)
            """
    }

    private static func zone(of school: UUID) -> SQL { "(select time_zone from school_books where school_id = \(school))" }

    private static func start(of day: Day, at school: UUID) -> SQL { "(\(day)::date::timestamp at time zone \(zone(of: school)))" }
}
