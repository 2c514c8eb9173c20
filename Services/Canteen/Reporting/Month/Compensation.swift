import Foundation
import Kernel
import Postgres

/// The money for children taught at home: each meal day of the school at its rate, unless it is struck out or the child was fed (SM-9, SM-10).
///
/// It is a list to pay by. Nothing of it reaches a meal account.
struct Compensation: Sendable, Equatable {
    enum State: String, Sendable {
        case paid, fed, struck
    }

    struct HomeDay: Sendable, Equatable {
        let person: UUID
        /// The day compensated; it is before the month if it corrects a closed month.
        let day: Day
        let state: State
        let rate: Money
        let amount: Money
        let document: String
        /// Why the day is struck out, or why staff have corrected it.
        let reason: String
    }

    /// What a family has been paid too much, by corrections that came to more than a month's days.
    struct Overpaid: Sendable, Equatable {
        /// Before this month's list, which withholds it.
        let before: Money
        /// What is left for later lists.
        let after: Money
    }

    /// An entry for each child and day, ordered by day.
    let days: [HomeDay]
    /// By child on the list.
    let overpaid: [UUID: Overpaid]

    /// What each child's family is paid by this list; it never changes once the month is closed.
    var toBePaid: [UUID: Money] {
        Dictionary(days.map { ($0.person, $0.amount) } + overpaid.map { ($0.key, $0.value.after - $0.value.before) }) { $0 + $1 }
    }

    init(of booked: BookedMonth, today: Day, in transaction: borrowing Transaction) throws {
        let ofMonth: SQL = "school_id = \(booked.school) and month = \(booked.month.first)"
        if booked.isClosed {
            days = try transaction.records(
                """
                select person_id, day, state, rate_kopecks, amount_kopecks, document, reason from compensated_day
                where \(ofMonth) order by day, person_id
                """, as: HomeDay.self)
            let rows: [(UUID, Money, Money)] = try transaction.rows(
                "select person_id, before_kopecks, after_kopecks from overpaid_compensation where \(ofMonth)",
                as: UUID.self, Money.self, Money.self)
            overpaid = Dictionary(rows.map { ($0, Overpaid(before: $1, after: $2)) }) { $1 }
        } else {
            let days: [HomeDay] =
                try (booked.isFirstOpen ? Self.corrections(before: booked, in: transaction) : [])
                + Self.due(at: booked.school, on: booked.month.days.filter { $0 <= today }, in: transaction)
            self.days = days
            overpaid = try Self.overpaid(after: days, of: booked, in: transaction)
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
        let families: [(key: UUID, value: Overpaid)] = Array(overpaid)
        try transaction.execute(
            """
            insert into overpaid_compensation (school_id, month, person_id, before_kopecks, after_kopecks)
            select \(booked.school), \(booked.month.first), * from unnest(\(families.map(\.key))::uuid[],
                \(families.map(\.value.before))::bigint[], \(families.map(\.value.after))::bigint[])
            """)
    }

    /// The condition that the child of the row `home` had a meal on its day, at any school.
    static let isFed: SQL = """
        exists (select from sale s
            where s.person_id = home.person_id and s.day = home.day and s.meal <> 'buffet' and s.state = 'completed' and not \(Serving.isRefunded))
        """

    /// Returns what today's documents and calendar give for these ordered days; of two categories, the higher rate pays.
    static func due(at school: UUID, on days: [Day], in transaction: borrowing Transaction) throws -> [HomeDay] {
        guard let first = days.first, let last = days.last else { return [] }
        let held = try transaction.records(
            """
            select home.person_id, home.class_id, home.day, home.rate_kopecks, home.document, coalesce(struck.reason, '') as reason,
                case when \(isFed) then 'fed' when struck.day is not null then 'struck' else 'paid' end as state
            from (
                select distinct on (e.person_id, d.day) e.person_id, e.class_id, d.day, rate.amount_kopecks as rate_kopecks,
                    trim(n.document_kind || ' ' || n.document_number) as document
                from entitled e join meal_entitlement n on n.id = e.entitlement_id
                join unnest(\(days.filter { !$0.isPublicHoliday })::date[]) as d (day) on d.day between e.from_on and e.until_on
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
        let calendar = try MealCalendar.of(school, from: first, through: last, in: transaction)
        return held.filter { calendar.hasMeals($0.home.day) && !calendar.isDayOff($0.home.day, for: $0.schoolClass) }.map(\.home)
    }

    /// Returns the differences between what closed lists have for a day and what is owed for it now.
    static func corrections(before booked: BookedMonth, in transaction: borrowing Transaction) throws -> [HomeDay] {
        try transaction.records(
            """
            select person_id, day, state, rate as rate_kopecks, document, reason,
                case when state = 'paid' then rate else 0 end - so_far as amount_kopecks
            from (
                select *, case when standing in ('removed', 'struck') then 'struck' when is_fed then 'fed' else 'paid' end as state
                from \(ClosedHomeDay.source(of: booked.school, before: booked.month)) closed
            ) judged
            where so_far <> case when state = 'paid' then rate else 0 end order by day, person_id
            """, as: HomeDay.self)
    }

    private static func overpaid(
        after days: [HomeDay], of booked: BookedMonth, in transaction: borrowing Transaction
    ) throws -> [UUID: Overpaid] {
        let sums: [UUID: Money] = Dictionary(days.map { ($0.person, $0.amount) }) { $0 + $1 }
        guard booked.isFirstOpen, !sums.isEmpty else { return [:] }
        let rows: [(UUID, Money)] = try transaction.rows(
            """
            select distinct on (person_id) person_id, after_kopecks from overpaid_compensation
            where school_id = \(booked.school) and month < \(booked.month.first) order by person_id, month desc
            """, as: UUID.self, Money.self)
        let earlier: [UUID: Money] = Dictionary(rows) { $1 }
        var overpaid: [UUID: Overpaid] = [:]
        for (person, sum) in sums {
            let before: Money = earlier[person] ?? .zero
            guard before > .zero || sum < .zero else { continue }
            overpaid[person] = Overpaid(before: before, after: max(.zero, before - sum))
        }
        return overpaid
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
