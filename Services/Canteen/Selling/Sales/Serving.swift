import Events
import Foundation
import Kernel
import Postgres
import Web

/// A meal that a child has been given and charged for, at a till or with his class, or has paid in cash with his card shown.
///
/// Tills and the class's list of who ate both derive servings from the sales, so each sees the other's charges.
struct Serving: Sendable, Equatable {
    let sale: UUID
    let meal: MealKind
    /// The till's name; nil for a meal with the class.
    let till: String?
    let soldAt: Date
    /// Whether the sale was refunded in full; such servings are read only with `withRefunded`.
    var wasRefunded = false

    /// Locks these children's meals against other charges until the transaction ends. Call it before locking any sale.
    static func lock(_ children: [UUID], in transaction: borrowing Transaction) throws {
        guard !children.isEmpty else { return }
        // One order for everybody, so that no two wait for each other.
        let keys = children.map { "meals of \($0.text)" }.sorted()
        try transaction.executeLater(
            "select pg_advisory_xact_lock(hashtextextended(name, 0)) from unnest(\(keys)) as child (name)")
    }

    /// Each child's servings of a day, oldest first. A sale counts while it is paid or may still be: not once it is refused, given up,
    /// taken back or refunded in full.
    ///
    /// - Parameter withRefunded: whether those that were paid and then refunded in full are read too.
    static func of(
        _ children: [UUID], on day: Day, withRefunded: Bool = false, in transaction: borrowing Transaction
    ) throws -> [UUID: [Serving]] {
        let never: SQL = "false"
        let refunded: SQL = withRefunded ? isRefunded : never
        let counts: SQL = withRefunded ? "\(isPaidMeal) and s.amount_kopecks > 0" : stands
        let found = try transaction.records(
            """
            select s.id, s.person_id, s.meal, s.items, s.sold_at, case when s.class_id is null then s.till_name end as till,
                \(refunded) as was_refunded, \(refundedMeals) as refunded_meals
            from \(sales(of: children, on: day))
            where \(counts)
            union all
            select c.id, c.person_id, c.meal, c.items, c.sold_at, c.till_name, false, array[]::text[]
            from unnest(\(Set(children).sorted())) as child (id)
            cross join lateral (select * from cash_sale where person_id = child.id and day = \(day) offset 0) c
            where c.meal <> 'buffet' and c.undone_at is null
            order by sold_at, id
            """
        ) { row in
            let sale: UUID = try row["id"]
            let till: String? = try row["till"]
            let soldAt: Date = try row["sold_at"]
            // The column names only the first meal of a basket.
            let first = try MealKind(rawValue: row["meal"])
            let inBasket = try meals(among: row["items", as: JSON<[SoldItem]>.self].value)
            let kinds = MealKind.allCases.filter { $0 == first || inBasket.contains($0) }
            let wasRefunded: Bool = try row["was_refunded"]
            let gone: [String] = try row["refunded_meals"]
            let servings = kinds.map {
                Serving(sale: sale, meal: $0, till: till, soldAt: soldAt, wasRefunded: wasRefunded || gone.contains($0.rawValue))
            }.filter { withRefunded || !$0.wasRefunded }
            return try (row["person_id", as: UUID.self], servings)
        }
        return Dictionary(found, uniquingKeysWith: +)
    }

    /// Returns the SQL condition that the child of a sale has a serving of that sale's meal and day.
    ///
    /// - Parameter other: the sale's alias, which must not be `s`.
    static func exists(like other: SQL) -> SQL {
        let isSameMeal: SQL = """
            s.person_id = \(other).person_id and s.day = \(other).day
                and (s.meal = \(other).meal or s.portions @> jsonb_build_array(jsonb_build_object('meal', \(other).meal)))
            """
        return """
            (exists (
                select from sale s
                where \(isSameMeal) and \(stands) and \(other).meal <> all(\(refundedMeals)) offset 0)
            or exists (select from cash_sale s where \(isSameMeal) and s.undone_at is null offset 0))
            """
    }

    /// The condition that the sale `s` has a serving.
    static let stands: SQL = "\(isPaidMeal) and not \(isRefunded)"

    /// The condition that the sale `s` has a meal, and is paid or may still be.
    private static let isPaidMeal: SQL = """
        s.meal <> 'buffet' and s.undone_because is null
            and (s.state = 'completed'
                or s.state = 'pending' and exists (select from attempt a where a.sale_id = s.id and a.state = 'asked'))
        """

    /// Returns a SQL source `s` of these children's sales on a day.
    ///
    /// It looks them up child by child, since for a long list the planner would read all schools' sales.
    static func sales(of children: [UUID], on day: Day) -> SQL {
        """
        unnest(\(Set(children).sorted())) as child (id)
        cross join lateral (select * from sale where person_id = child.id and day = \(day) offset 0) s
        """
    }

    /// An array of the meals of the sale `s` whose lines were refunded in full.
    static let refundedMeals: SQL = """
        array(
            select sold.portions ->> 'meal'
            from jsonb_array_elements(s.portions) with ordinality as sold (portions, place)
            cross join lateral (
                select coalesce(sum(l.amount), 0) as amount from attempt a join known_refund r on r.charge_id = a.charge_id
                cross join jsonb_to_recordset(r.lines) as l (line integer, amount bigint)
                where a.sale_id = s.id and l.line = sold.place - 1
            ) back
            group by 1
            having sum(back.amount) >= greatest(sum((sold.portions ->> 'price')::bigint * (sold.portions ->> 'quantity')::bigint), 1))
        """

    /// The condition that all of the sale `s` has been refunded, or all of its meals.
    static let isRefunded: SQL = """
        (select s.amount_kopecks <= coalesce(sum(r.amount_kopecks), 0) or count(r.lines) > 0 and s.meal <> 'buffet' and s.portions is not null
                and array(select jsonb_array_elements(s.portions) ->> 'meal') <@ \(refundedMeals)
            from attempt a join known_refund r on r.charge_id = a.charge_id where a.sale_id = s.id)
        """

    /// The meals among the lines of a sale. A meal has dishes; a product that is called like one has none.
    static func meals(among items: [SoldItem]) -> Set<MealKind> {
        Set(MealKind.allCases.filter { kind in items.contains { !$0.parts.isEmpty && $0.name == SellGoods.russianTitle(kind) } })
    }

    /// What the cashier reads: «Завтрак уже списан с классом в 9:40».
    func words(_ visit: Visit, zone: SchoolZone? = nil) -> String {
        let title = visit.tr(meal.title)
        let time = Format(visit.language, zone: zone ?? visit.zone).time(soldAt)
        guard let till else { return visit.tr("%@ was already charged with the class at %@", title, time) }
        return visit.tr("%@ was already sold at %@, %@", title, time, till.isEmpty ? visit.tr("Till") : till)
    }
}

/// A serving as the till API reports it.
struct ServedMeal: Encodable, Sendable, Equatable {
    let meal: MealKind
    /// A sentence for the cashier on when and where the meal was charged.
    let words: String

    /// - Parameter zone: the till's, because a till's token names no school whose clock the visit could use.
    init(_ serving: Serving, _ visit: Visit, zone: SchoolZone) { (meal, words) = (serving.meal, serving.words(visit, zone: zone)) }
}
