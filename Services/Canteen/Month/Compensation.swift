import Foundation
import Kernel
import Postgres

/// The money for children taught at home: each meal day of the school at its rate, unless it is struck out or the child was fed (SM-9, SM-10).
///
/// It is a list to pay by. Nothing of it reaches Ledger or a meal account.
struct Compensation: Sendable, Equatable {
    enum State: String, Sendable {
        case paid, fed, struck
    }

    struct HomeDay: Sendable, Equatable {
        let person: UUID
        /// The day compensated; it is before the month if a late sale, refund or rate corrects a closed month.
        let day: Day
        let state: State
        let rate: Money
        let amount: Money
        let document: String
        /// Why the day is struck out.
        let reason: String
    }

    /// An entry for each child and day, ordered by day.
    let days: [HomeDay]

    var total: Money { days.map(\.amount).total }

    init(of booked: BookedMonth, today: Day, in transaction: borrowing Transaction) throws {
        if booked.isClosed {
            days = try transaction.records(
                """
                select person_id, day, state, rate_kopecks, amount_kopecks, document, reason from compensated_day
                where school_id = \(booked.school) and month = \(booked.month.first) order by day, person_id
                """, as: HomeDay.self)
        } else {
            days =
                try (booked.isFirstOpen ? Self.corrections(before: booked, in: transaction) : [])
                + Self.own(of: booked, today, in: transaction)
        }
    }

    func keep(for booked: BookedMonth, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into compensated_day (school_id, month, person_id, day, state, rate_kopecks, amount_kopecks, document, reason)
            select \(booked.school), \(booked.month.first), * from unnest(
                \(days.map(\.person))::uuid[], \(days.map(\.day))::date[], \(days.map(\.state.rawValue))::text[], \(days.map(\.rate))::bigint[],
                \(days.map(\.amount))::bigint[], \(days.map(\.document))::text[], \(days.map(\.reason))::text[])
            """)
    }

    /// The condition that the child of the row `home` had a meal on its day, at any school.
    private static let isFed: SQL = """
        exists (select from sale s
            where s.person_id = home.person_id and s.day = home.day and s.meal <> 'buffet' and s.state = 'completed' and not \(Serving.isRefunded))
        """

    /// Returns the month's own days up to today; of two categories on one day, the one with the higher rate pays.
    private static func own(of booked: BookedMonth, _ today: Day, in transaction: borrowing Transaction) throws -> [HomeDay] {
        let school = booked.school
        let month = booked.month
        let held = try transaction.records(
            """
            select home.person_id, home.class_id, home.day, home.rate_kopecks, home.document, coalesce(struck.reason, '') as reason,
                case when \(isFed) then 'fed' when struck.day is not null then 'struck' else 'paid' end as state
            from (
                select distinct on (e.person_id, d.day) e.person_id, e.class_id, d.day, rate.amount_kopecks as rate_kopecks,
                    trim(n.document_kind || ' ' || n.document_number) as document
                from entitled e join meal_entitlement n on n.id = e.entitlement_id
                join unnest(\(month.days.filter { $0 <= today })::date[]) as d (day) on d.day between e.from_on and e.until_on
                cross join lateral (
                    select amount_kopecks from meal_rate where category_id = e.category_id and from_on <= d.day order by from_on desc limit 1
                ) rate
                where e.school_id = \(school) and e.kind = 'home' order by e.person_id, d.day, rate.amount_kopecks desc, e.entitlement_id
            ) home
            left join struck_day struck on struck.school_id = \(school) and struck.day = home.day and struck.person_id = home.person_id
            order by home.day, home.person_id
            """
        ) { row in
            let state = try State(rawValue: row["state"]) ?? .paid
            let rate = try row["rate_kopecks", as: Money.self]
            let day = try HomeDay(
                person: row["person_id"], day: row["day"], state: state, rate: rate, amount: state == .paid ? rate : .zero,
                document: row["document"], reason: row["reason"])
            return try (schoolClass: row["class_id", as: UUID.self], home: day)
        }
        guard !held.isEmpty else { return [] }
        let calendar = try MealCalendar.of(school, from: month.first, through: month.last, in: transaction)
        return held.filter { calendar.hasMeals($0.home.day) && !calendar.isDayOff($0.home.day, for: $0.schoolClass) }.map(\.home)
    }

    /// Returns corrections for days of closed months whose amount due has changed through a later sale, refund or rate.
    private static func corrections(before booked: BookedMonth, in transaction: borrowing Transaction) throws -> [HomeDay] {
        try transaction.records(
            """
            with held as materialized (
                select person_id, category_id, from_on, until_on from entitled where school_id = \(booked.school) and kind = 'home'
            )
            select person_id, day, case when is_fed then 'fed' else 'paid' end as state, rate as rate_kopecks,
                case when is_fed then 0 else rate end - so_far as amount_kopecks, document, '' as reason
            from (
                select home.*, \(isFed) as is_fed, coalesce((
                    select max(r.amount_kopecks) from held h
                    cross join lateral (
                        select amount_kopecks from meal_rate where category_id = h.category_id and from_on <= home.day order by from_on desc limit 1
                    ) r
                    where h.person_id = home.person_id and home.day between h.from_on and h.until_on), home.last_rate) as rate
                from (
                    select person_id, day, (array_agg(rate_kopecks order by month desc))[1] as last_rate,
                        sum(amount_kopecks)::bigint as so_far, max(document) as document
                    from compensated_day where school_id = \(booked.school) and day < \(booked.month.first)
                    group by person_id, day having bool_and(state <> 'struck' and reason = '')
                ) home
            ) judged
            where so_far <> case when is_fed then 0 else rate end order by day, person_id
            """, as: HomeDay.self)
    }
}

extension Compensation.HomeDay: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            person: row["person_id"], day: row["day"], state: Compensation.State(rawValue: row["state"]) ?? .paid,
            rate: row["rate_kopecks"],
            amount: row["amount_kopecks"], document: row["document"], reason: row["reason"])
    }
}
