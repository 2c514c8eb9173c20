import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What is ordered for some pupils of a school on its coming days with meals, and what it will cost their families.
struct ComingMeals {
    /// How many days ahead are looked at one by one. After them, the standing orders go on at the last prices.
    static let daysAhead: Int = 30

    /// For each pupil, one entry for each of these days and a last one for all later days.
    private(set) var days: [UUID: [OrderedMeals]] = [:]

    init(of pupils: [ChildRecord], at school: UUID, from today: Day, in tx: borrowing Transaction) throws {
        let ids: [UUID] = pupils.map(\.id)
        let later: Day = today + Self.daysAhead + 1
        let calendar: MealCalendar = try MealCalendar.of(school, from: today, through: later - 1, in: tx)
        let mealDays: [Day] = (today...(later - 1)).filter { calendar.schoolDays.isMealDay($0) }
        var (orders, away) = try MealOrders.ofDays(mealDays, of: ids, at: [school], in: tx)
        orders[later] = try MealOrders(of: ids, at: [school], on: later, isStandingOnly: true, in: tx)
        let subsidies: [UUID: [Subsidy]] = try Subsidy.of(ids, from: today, in: tx)
        var prices: Prices = try Prices(at: school, from: today, through: later - 1, in: tx)
        var eatersByWeek: [Day: [UUID: Eater]] = [:]
        for day in mealDays + [later] {
            let eaters: [UUID: Eater] = try eatersByWeek[day.monday] ?? Eater.of(pupils, on: day, in: tx)
            eatersByWeek[day.monday] = eaters
            let coverage: [UUID: Coverage] = try Coverage.of(ids, at: school, on: day, in: tx)
            let isClosed: Bool = day < later && calendar.isDayOff(day)
            for child in ids {
                guard !isClosed, away[child]?.contains(day) != true else {
                    days[child, default: []].append(OrderedMeals(from: day, meals: [], share: .zero, isAway: true))
                    continue
                }
                let eater: Eater = eaters[child]?.otherDays[day] ?? eaters[child] ?? Eater()
                let ordered: [MealKind: Money] = prices.of(eater, on: day)
                    .filter { orders[day]?[child, $0.key, at: school].isWanted == true }
                let budget: Money = coverage[child].map { Array($0.ofWholeDay.budgetParts(of: ordered).values).total } ?? .zero
                let rest: Money = Array(ordered.values).total - budget
                let share: Money = subsidies[child]?.filter { $0.term.contains(day) }.map { $0.familyShare(of: rest) }.min() ?? rest
                let meals: [String] = MealKind.allCases.filter { ordered[$0] != nil }.map(\.rawValue)
                days[child, default: []].append(OrderedMeals(from: day, meals: meals, share: share))
            }
        }
    }

    /// Returns a pupil's days joined into periods; nil if the published periods say the same of each of them.
    func periods(of child: UUID, unlike published: [OrderedMeals]) -> [OrderedMeals]? {
        let own: [OrderedMeals] = days[child] ?? []
        guard !own.allSatisfy({ $0.isLike(published.holding(on: $0.from)) }) else { return nil }
        return own.reduce(into: []) { periods, day in if !day.isLike(periods.last) { periods.append(day) } }
    }

    /// What the meals of each ration cost on a day. A day without a menu takes each meal's last price.
    private struct Prices {
        private let menus: [Day: [MenuOfDay.Served]]
        private var known: [Day: [Eater: [MealKind: Money]]] = [:]

        /// Also reads the last week that had menus, however long ago it was.
        init(at school: UUID, from today: Day, through last: Day, in tx: borrowing Transaction) throws {
            let latest: Day? = try tx.first(
                "select day from menu where school_id = \(school) and day <= \(today) order by day desc limit 1", as: Day.self)
            menus = try MenuOfDay.served(school: school, from: (latest ?? today) - 6, until: last, in: tx)
        }

        mutating func of(_ eater: Eater, on day: Day) -> [MealKind: Money] {
            if let prices = known[day]?[eater] { return prices }
            var prices: [MealKind: Money] = [:]
            if let menu = menus[day] {
                for served in eater.meals(of: menu) where !eater.isAway { prices[served.meal.kind] = served.meal.price }
            } else {
                for earlier in menus.keys.sorted() where earlier < day { prices.merge(of(eater, on: earlier)) { $1 } }
            }
            known[day, default: [:]][eater] = prices
            return prices
        }
    }

    /// Only Ledger knows a subsidy's money, so it is expected to pay as large a part as it lately has, and everything at first.
    private struct Subsidy {
        let term: ClosedRange<Day>
        /// What his latest meals cost beyond the budget's part, and what subsidies paid of that.
        let cost: Money
        let paid: Money

        func familyShare(of price: Money) -> Money {
            guard cost > paid, paid >= .zero else { return .zero }
            return Money(kopecks: Int64((Double(price.kopecks) * Double((cost - paid).kopecks) / Double(cost.kopecks)).rounded()))
        }

        static func of(_ children: [UUID], from today: Day, in tx: borrowing Transaction) throws -> [UUID: [Subsidy]] {
            let rows: [(UUID, [Subsidy])] = try tx.records(
                """
                select k.person_id, k.valid_from, k.valid_until, eaten.cost, eaten.paid from known_subsidy k
                cross join lateral (
                    select coalesce(sum(amount_kopecks - budget_kopecks), 0)::bigint as cost,
                        coalesce(sum(subsidy_kopecks), 0)::bigint as paid
                    from sale where person_id = k.person_id and day >= greatest(k.valid_from, \(today - daysAhead)::date)
                        and state = 'completed' and meal <> 'buffet'
                ) eaten
                where k.person_id = any(\(children)) and not k.ended and k.valid_until >= greatest(k.valid_from, \(today)::date)
                """
            ) { row in
                let term: ClosedRange<Day> = try row["valid_from", as: Day.self]...row["valid_until", as: Day.self]
                return try (row["person_id", as: UUID.self], [Subsidy(term: term, cost: row["cost"], paid: row["paid"])])
            }
            return Dictionary(rows, uniquingKeysWith: +)
        }
    }
}

extension OrderedMeals {
    /// Whether both say the same of their days. No period at all says that nothing is ordered.
    fileprivate func isLike(_ other: OrderedMeals?) -> Bool {
        (meals, share, isAway) == (other?.meals ?? [], other?.share ?? .zero, other?.isAway ?? false)
    }
}

extension Coverage {
    /// The same categories before they have paid anything on the day.
    fileprivate var ofWholeDay: Coverage {
        Coverage(
            school: school, grade: grade,
            categories: categories.map { Category(id: $0.id, meals: $0.meals, rate: $0.rate, isByGrade: $0.isByGrade, paid: .zero) })
    }
}
