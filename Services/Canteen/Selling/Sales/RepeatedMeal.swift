import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A meal that tills have charged to a child twice on a day, while nobody confirmed a second portion.
///
/// Tills without the network cannot see each other's sales. Only people know whether the child ate twice, so the
/// accountant decides. The sale that stays is the one that the budget and subsidies paid most of, or else the first.
struct RepeatedMeal: Sendable, Equatable {
    /// The reason stored with the sale; in Russian, since families read it and the accounts are kept in Russian.
    static let reason = "продано дважды"

    /// The sale that is one too many.
    let sale: Sale
    let meal: MealKind
    /// The sale that stays.
    let kept: Sale
    /// False once a part of the sale is refunded: selling its other goods anew would charge that part again.
    let isReturnable: Bool

    var price: Money { Self.price(of: meal, in: sale) }

    /// Notes a till's sale that repeats another till's, and its second portions. The caller holds `Serving.lock`.
    static func note(
        _ sale: UUID, repeating servings: [Serving], secondPortions: Set<MealKind>?,
        in transaction: borrowing Transaction
    ) throws {
        let seconds: Set<MealKind> = secondPortions ?? []
        let meals: [MealKind] = Array(seconds.union(servings.filter { $0.till != nil }.map(\.meal)))
        guard !meals.isEmpty else { return }
        try transaction.execute(
            """
            insert into repeated_meal (sale_id, meal, school_id, day, is_second_portion)
            select s.id, noted.meal, s.school_id, s.day, noted.is_second
            from sale s, unnest(\(meals.map(\.rawValue))::text[], \(meals.map { seconds.contains($0) })::boolean[])
                as noted (meal, is_second)
            where s.id = \(sale)
            on conflict do nothing
            """)
    }

    /// Returns the meals that wait for a decision, in the order of their sales.
    ///
    /// They follow from the sales as they stand, so one that is undone or refunded in another way waits no more.
    static func waiting(at school: UUID, on day: Day? = nil, in transaction: borrowing Transaction) throws
        -> [RepeatedMeal]
    {
        let ofDay: SQL = day.map { "and r.day = \($0)" } ?? ""
        let found: [Portion] = try transaction.records(
            """
            select \(Sale.list), repeated, refunded, granted
            from (
                select distinct noted.person_id as child, r.day as eaten_on, r.meal as repeated
                from repeated_meal r cross join lateral (select person_id from sale where id = r.sale_id offset 0) noted
                where r.school_id = \(school) and not r.is_second_portion and r.decided_at is null \(ofDay)
            ) asked
            cross join lateral (select * from sale where person_id = asked.child and day = asked.eaten_on offset 0) s
            cross join lateral (
                select s.subsidy_kopecks + (select coalesce(sum(p.amount_kopecks), 0)::bigint from budget_part p
                        where p.sale_id = s.id and p.meal = asked.repeated) as granted,
                    (select coalesce(sum(k.amount_kopecks), 0)::bigint
                        from attempt a join known_refund k on k.charge_id = a.charge_id
                        where a.sale_id = s.id) as refunded
            ) paid
            where s.school_id = \(school) and s.class_id is null and s.state = 'completed' and s.undone_because is null
                and not exists (
                    select from repeated_meal r
                    where r.sale_id = s.id and r.meal = asked.repeated and r.is_second_portion)
            order by granted desc, refunded desc, sold_at, id
            """
        ) { row in
            try Portion(
                sale: Sale(row: row), meal: MealKind(rawValue: row["repeated"]) ?? .lunch, refunded: row["refunded"])
        }
        // A refund of the meal's price may have been of this very meal, which must not come back twice.
        let standing: [Portion] = found.filter { $0.refunded < price(of: $0.meal, in: $0.sale) }
        let repeated: [RepeatedMeal] = standing.compactMap { portion in
            guard let kept = standing.first(where: portion.isSameMeal), kept.sale.id != portion.sale.id else {
                return nil
            }
            return RepeatedMeal(
                sale: portion.sale, meal: portion.meal, kept: kept.sale, isReturnable: portion.refunded == .zero)
        }
        return repeated.sorted {
            ($0.sale.soldAt, $0.sale.id, $0.meal.rawValue) < ($1.sale.soldAt, $1.sale.id, $1.meal.rawValue)
        }
    }

    /// Returns a sale's meal to the family, or records it as a second portion.
    ///
    /// - Returns: false if it waits for no such decision; then nothing was done.
    static func decide(
        _ meal: MealKind, of sale: Sale, isSecondPortion: Bool, by person: UUID, at now: Date,
        in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Bool {
        try Serving.lock([sale.personID], in: transaction)
        _ = try Sale.locked(sale.id, in: transaction)
        let all: [RepeatedMeal] = try waiting(at: sale.schoolID, on: sale.day, in: transaction)
        guard let found = all.first(where: { $0.sale.id == sale.id && $0.meal == meal }),
            isSecondPortion || found.isReturnable
        else { return false }
        try transaction.execute(
            """
            insert into repeated_meal (sale_id, meal, school_id, day, is_second_portion, decided_by, decided_at)
            values (\(sale.id), \(meal.rawValue), \(sale.schoolID), \(sale.day), \(isSecondPortion), \(person), \(now))
            on conflict (sale_id, meal) do update set is_second_portion = excluded.is_second_portion,
                decided_by = excluded.decided_by, decided_at = excluded.decided_at
            """)
        guard !isSecondPortion else { return true }
        let anew = SellAnew(
            sale: found.sale, without: meal, reason: reason, note: "two tills sold the same meal")
        return try anew.run(in: transaction, outbox: outbox).isDone
    }

    /// Carries what is noted of a sale over to the one that replaces it.
    ///
    /// - Parameter without: the meal of which a portion was left out; further ones were bought on purpose.
    static func carry(
        from sale: UUID, to anew: UUID, without: MealKind?, in transaction: borrowing Transaction
    ) throws {
        try note(anew, repeating: [], secondPortions: without.map { [$0] }, in: transaction)
        try transaction.execute(
            """
            insert into repeated_meal (sale_id, meal, school_id, day, is_second_portion)
            select \(anew), meal, school_id, day, is_second_portion from repeated_meal where sale_id = \(sale)
            on conflict do nothing
            """)
    }

    /// Returns the price of one portion; zero if the sale has none.
    private static func price(of meal: MealKind, in sale: Sale) -> Money {
        sale.items.first { Serving.meals(among: [$0]) == [meal] }?.price ?? .zero
    }

    private struct Portion: Sendable {
        let sale: Sale
        let meal: MealKind
        let refunded: Money

        func isSameMeal(as other: Portion) -> Bool {
            sale.personID == other.sale.personID && sale.day == other.sale.day && meal == other.meal
        }
    }
}
