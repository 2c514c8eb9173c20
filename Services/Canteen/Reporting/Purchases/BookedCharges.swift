import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Finds a day's charges for which Ledger's posted transactions differ from the answers it gave to the sales.
enum BookedCharges {
    /// Stores Ledger's posted transactions, idempotently and in any order.
    ///
    /// A transaction moves to a later day only if Ledger lost it and posted it again.
    static func remember(_ heard: [Received<ChargesBooked>], in transaction: borrowing Transaction) throws {
        let lines = heard.map(\.event).flatMap { list in list.charges.map { (list, $0) } }
        guard !lines.isEmpty else { return }
        let charges = lines.map(\.1)
        try transaction.execute(
            """
            insert into booked_charge (id, charge_id, sale_id, person_id, school_id, day, amount_kopecks, what, made_at)
            select distinct on (id) * from unnest(\(charges.map(\.movementID)), \(charges.map(\.chargeID)), \(charges.map(\.saleID)),
                \(charges.map(\.personID)), \(lines.map(\.0.schoolID)), \(lines.map(\.0.day)), \(charges.map(\.amount)),
                \(charges.map(\.what)), \(charges.map(\.at)))
                as told (id, charge_id, sale_id, person_id, school_id, day, amount, what, made_at)
            order by id, made_at desc
            on conflict (id) do update set day = excluded.day, made_at = excluded.made_at where excluded.made_at > booked_charge.made_at
            """)
    }

    /// Returns a day's charges whose posted sum differs from Ledger's answer.
    ///
    /// Empty until Ledger has listed every charge in its day total: with a partial list the rest would look unposted.
    static func differences(
        _ school: UUID, on day: Day, in zone: SchoolZone, _ transaction: borrowing Transaction
    ) throws -> [DayReport.Difference] {
        guard let until = try untilWhenAllAreNamed(school, on: day, in: transaction) else { return [] }
        return try transaction.records(
            """
            with booked as (
                select charge_id, sale_id, person_id, sum(amount_kopecks)::bigint as amount, min(what) as what
                from booked_charge where school_id = \(school) and day = \(day) and made_at < \(until)
                group by charge_id, sale_id, person_id
            ), told as (
                \(BookedDay.told(school, on: day, until: until, in: zone))
            ), other as (
                select coalesce(b.charge_id, t.charge_id) as charge_id, coalesce(b.sale_id, t.sale_id) as sale_id,
                    coalesce(b.person_id, t.person_id) as person_id, b.amount as booked, t.amount as told, coalesce(b.what, '') as what
                from booked b full join told t on t.charge_id = b.charge_id
                where coalesce(b.amount, 0) <> coalesce(t.amount, 0)
            )
            select o.sale_id, o.person_id, o.booked, o.told, o.what, s.state, case when s.class_id is null then s.till_name end as place,
                s.sold_at, s.day as sold_on, s.amount_kopecks, elsewhere.day as other_day, elsewhere.amount as other_amount
            from other o left join sale s on s.id = o.sale_id
            left join lateral (
                select min(e.day) as day, sum(e.amount_kopecks)::bigint as amount
                from booked_charge e where e.charge_id = o.charge_id and e.day <> \(day)
            ) elsewhere on true
            order by s.sold_at, o.charge_id
            """
        ) { row in
            let booked = try row["booked", as: Money?.self]
            let state = try row["state", as: String?.self]
            let soldOn = try row["sold_on", as: Day?.self]
            let otherAmount = try row["other_amount", as: Money?.self] ?? .zero
            let other = try row["other_day", as: Day?.self].map { (day: $0, amount: otherAmount) }
            let found = try kind(
                booked, row["told"], other, state.flatMap(Sale.State.init(rawValue:)), soldOn == day ? nil : soldOn, row["what"])
            return try DayReport.Difference(
                kind: found, sale: state == nil ? nil : row["sale_id", as: UUID.self], person: row["person_id"], place: row["place"],
                soldAt: row["sold_at"], sold: row["amount_kopecks"], charged: booked)
        }
    }

    /// Classifies a difference between a charge's posted sum (`booked`) and the sum in Ledger's answer (`told`).
    ///
    /// - Parameters:
    ///   - other: what is booked for the same charge on another day.
    ///   - state: the sale's state; nil if Canteen has no such sale.
    ///   - soldOn: the sale's day, if it is not the day of the report.
    private static func kind(
        _ booked: Money?, _ told: Money?, _ other: (day: Day, amount: Money)?, _ state: Sale.State?, _ soldOn: Day?, _ what: String
    ) -> DayReport.Difference.Kind {
        if let told {
            if booked != nil { return .told(told) }
            if let other { return .chargedOn(other.day) }
            return .notInBooks
        }
        guard let state else { return .unknown(what) }
        let sum = booked ?? .zero
        if let other, other.amount + sum == .zero { return sum > .zero ? .takenBackOn(other.day) : .takenBackSince(other.day) }
        switch state {
        case .pending: return .notHeard
        case .completed:
            if let soldOn { return .soldOn(soldOn) }
            return .notHeard
        case .refused, .undone: return .notSold
        }
    }

    /// Returns the moment up to which Ledger summed the day; nil while the listed charges do not add up to that total.
    private static func untilWhenAllAreNamed(_ school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Date? {
        try transaction.first(
            """
            select d.until from booked_day d cross join lateral (
                select coalesce(sum(b.amount_kopecks), 0) as amount, coalesce(sum(sign(b.amount_kopecks)), 0) as sales
                from booked_charge b where b.school_id = d.school_id and b.day = d.day and b.made_at < d.until
            ) named
            where d.school_id = \(school) and d.day = \(day) and named.amount = d.amount_kopecks and named.sales = d.sales
            """, as: Date.self)
    }
}
