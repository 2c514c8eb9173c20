import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The cost of meals and who paid it; negative sums are money returned.
struct MealSums: Sendable, Equatable {
    var cost: Money = .zero
    var budget: Money = .zero
    /// The part paid from a subsidy on the child's account.
    var subsidy: Money = .zero
    /// The number of child-days («дето-дни») that the budget paid for (SM-4).
    var childDays = 0

    var parents: Money { cost - budget - subsidy }

    static func + (left: MealSums, right: MealSums) -> MealSums {
        MealSums(
            cost: left.cost + right.cost, budget: left.budget + right.budget, subsidy: left.subsidy + right.subsidy,
            childDays: left.childDays + right.childDays)
    }
}

extension Sequence<MealSums> {
    var total: MealSums { reduce(MealSums(), +) }
}

/// The meal costs booked in an accounting month for one child and one day; the buffet is not included.
struct FedDay: Sendable, Equatable {
    struct Part: Sendable, Equatable {
        let category: UUID
        let amount: Money
        /// 1 if this part makes the day a child-day, −1 if it cancels one of a closed month, else 0 (SM-4).
        let childDays: Int
    }

    let person: UUID
    let day: Day
    var cost: Money = .zero
    var subsidy: Money = .zero
    /// The raw `MealKind` values of the sales that were not fully returned.
    var meals: [String] = []
    /// What each category paid, the largest amount first.
    var parts: [Part] = []
    /// Whether the child had a portion of which no category paid anything.
    var hasPaidMeal = false

    var sums: MealSums {
        MealSums(cost: cost, budget: parts.map(\.amount).total, subsidy: subsidy, childDays: parts.reduce(0) { $0 + $1.childDays })
    }

    struct Key: Hashable, Sendable {
        let person: UUID
        let day: Day
    }

    var key: Key { Key(person: person, day: day) }

    /// Returns a month's entries ordered by day, without the days whose transactions cancel out.
    ///
    /// - Parameter people: only these; nil for the whole school.
    static func all(of booked: BookedMonth, among people: [UUID]? = nil, in transaction: borrowing Transaction) throws -> [FedDay] {
        let sold = try transaction.records(
            """
            select person_id, day, sum(cost)::bigint as cost, sum(subsidy)::bigint as subsidy,
                coalesce(array_agg(meal) filter (where cost > 0 and meal is not null), '{}') as meals,
                bool_or(case when cost <= budget then false else cost > \(coveredPrice(in: booked)) end) as has_paid_meal
            from (
                select m.sale_id, m.person_id, m.day, m.meal, sum(m.cost) as cost, sum(m.subsidy) as subsidy,
                    sum(m.budget) as budget
                from \(booked.movements(of: people)) m where not m.is_staff
                group by m.sale_id, m.person_id, m.day, m.meal
            ) sold group by person_id, day having sum(cost) <> 0 or sum(subsidy) <> 0
            """
        ) { row in
            try FedDay(
                person: row["person_id"], day: row["day"], cost: row["cost"], subsidy: row["subsidy"],
                meals: row["meals"], hasPaidMeal: row["has_paid_meal"])
        }
        var days = Dictionary(sold.map { ($0.key, $0) }, uniquingKeysWith: { $1 })
        let first: Day = booked.month.first
        let narrowed: SQL = people.map { "and person_id = any(\($0))" } ?? ""
        let parts = try transaction.records(
            """
            select p.person_id, p.category_id, p.day, p.amount,
                case when p.day < \(first) then (
                    select coalesce(sum(e.amount_kopecks), 0)::bigint from budget_part e
                    where e.person_id = p.person_id and e.day = p.day and e.category_id = p.category_id and e.month < \(first))
                else 0 end as earlier
            from (
                select person_id, category_id, day, sum(amount_kopecks)::bigint as amount from budget_part
                where school_id = \(booked.school) and month = \(first) \(narrowed)
                group by person_id, category_id, day having sum(amount_kopecks) <> 0
            ) p order by abs(p.amount) desc, p.category_id
            """
        ) { row in
            let amount = try row["amount", as: Money.self]
            let earlier = try row["earlier", as: Money.self]
            let childDays = (earlier + amount > .zero ? 1 : 0) - (earlier > .zero ? 1 : 0)
            return try (
                Key(person: row["person_id"], day: row["day"]), Part(category: row["category_id"], amount: amount, childDays: childDays)
            )
        }
        for (key, part) in parts { days[key, default: FedDay(person: key.person, day: key.day)].parts.append(part) }
        return days.values.sorted { $0.day < $1.day }
    }

    /// The whole price of those portions of the sale `sold` of which a category has paid anything by a month's end.
    private static func coveredPrice(in booked: BookedMonth) -> SQL {
        """
        (select coalesce(sum(price), 0) from (
            select (
                select max((portion ->> 'price')::bigint) from sale s, jsonb_array_elements(s.portions) portion
                where s.id = sold.sale_id and portion ->> 'meal' = p.meal) as price
            from budget_part p where p.sale_id = sold.sale_id and p.month <= \(booked.month.first)
            group by p.meal having sum(p.amount_kopecks) > 0) covered)
        """
    }
}

extension BookedMonth {
    /// How many days before the month its sales are looked for, since a class's meal may be confirmed that late.
    ///
    /// Charges without an accounting month count in the month of their posting.
    private static let daysBefore = 7

    /// Returns a subquery of the month's charges, refunds, corrections and reversals as Ledger answered them.
    ///
    /// Its columns are `id, sale_id, person_id, day, meal, kind, made_at, amount`, and the meals' part of the amount:
    /// `cost, budget, subsidy`. `is_staff` marks what staff bought, which belongs in no sheet.
    func movements(of people: [UUID]? = nil) -> SQL {
        let days = Set(month.days + (1...Self.daysBefore).map { month.first - $0 } + sums.map(\.day)).sorted()
        let narrowed: SQL = people.map { "and s.person_id = any(\($0))" } ?? ""
        return """
            (select m.id, s.id as sale_id, s.person_id, s.day, s.meal, m.kind, m.made_at, m.amount, m.cost, m.budget, m.subsidy,
                (select true from \(Directory.adults) adult where adult.person_id = s.person_id) is not null as is_staff
            from sale s \(SaleMovements.joined(in: zone))
            where s.school_id = \(school) and m.month = \(month.first) \(narrowed) and s.day = any(\(days)::date[] || array(
                select distinct day from budget_part where school_id = \(school) and month = \(month.first) and day < \(month.first))))
            """
    }
}
