import Foundation
import Kernel
import Postgres

extension Transaction {
    /// Proposes the number of a school's next payment order: one row of numbers a year, whoever is paid.
    ///
    /// A former operator numbers his orders himself, so his numbers are only passed over on their own day.
    func nextOrderNumber(of school: UUID, on today: Day) throws -> Int {
        let (last, taken): (Int, [Int]) =
            try rows(
                """
                select coalesce(max(number) filter (where not is_foreign), 0),
                    coalesce(array_agg(number::bigint) filter (where is_foreign and stands and day = \(today)), '{}')
                from (
                    select o.*, o.id in (
                        select h.id from holder_order h join opening_list l using (school_id)
                        where h.school_id = \(school) and l.is_confirmed and h.debtor #>> '{details,inn}' = l.operator ->> 'inn'
                    ) as is_foreign
                    from (\(Self.orders(of: school))) o
                ) o
                where day >= date_trunc('year', \(today)::date::timestamp)::date
                """, as: Int.self, [Int].self
            ).first ?? (0, [])
        var next: Int = last % 999_999 + 1
        for number in taken.sorted() where number == next { next = next % 999_999 + 1 }
        return next
    }

    /// Whether another order of the school has this number and day, by which a bank tells orders apart.
    ///
    /// The school's numbers stay locked until the transaction ends.
    func isOrderNumberTaken(_ number: Int, on day: Day, at school: UUID, besides own: UUID) throws -> Bool {
        try execute("select pg_advisory_xact_lock(hashtextextended(\("orders of \(school.text)"), 0))")
        let other: UUID? = try first(
            """
            select id from (\(Self.orders(of: school))) o
            where number = \(number) and day = \(day) and stands and id <> \(own) limit 1
            """, as: UUID.self)
        return other != nil
    }

    private static func orders(of school: UUID) -> SQL {
        """
        select p.id, p.number, p.paid_on as day,
            not exists (select from supplier_payment r where r.reverses = p.id) as stands
        from supplier_payment p where p.school_id = \(school) and p.reverses is null and not p.is_return
        union all select id, number, day, cancelled_at is null from holder_order where school_id = \(school)
        union all select id, number, day, true from payout_order where school_id = \(school)
        union all select id, number, day, cancelled_at is null from provider_order
        where school_id = \(school) and not is_return
        union all select p.id, p.number, p.paid_on, not exists (select from register_payment r where r.reverses = p.id)
        from register_payment p where p.register_id = \(school) and p.reverses is null and p.amount > 0
        """
    }
}
