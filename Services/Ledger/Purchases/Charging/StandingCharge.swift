import Events
import Foundation
import Kernel
import Postgres

/// A posted charge as its refunds and corrections have left it.
struct StandingCharge: Sendable, Equatable {
    /// What a child's account or one of his subsidies has in a charge.
    struct Payer: Sendable, Equatable {
        let accountID: UUID
        let place: Posting.Leg.Place
        let paid: Money
    }

    /// A category's part with the budget that pays it, and the percentages that divide it in reports.
    struct Claim: Sendable, Equatable {
        let part: BudgetPart
        let budget: MealBudget
        let percentages: BudgetPercentages?
        /// Another budget that a recount takes for `budget`: see `budget_part.rated_budget`.
        var rated: MealBudget?

        /// Claims with one key add up.
        var key: String { "\(part.key) \(budget.rawValue) \(BudgetPercentages.stored(percentages))" }

        func with(_ amount: Money) -> Claim {
            Claim(part: BudgetPart(categoryID: part.categoryID, meal: part.meal, amount: amount), budget: budget, percentages: percentages)
        }

        /// Returns the budget that is to pay the part when its rate names this one.
        func budget(under named: MealBudget?) -> MealBudget { named == rated ? budget : named ?? budget }
    }

    let id: UUID
    let accountID: UUID
    let personID: UUID
    let purchase: String
    let amount: Money
    /// The day of the meal.
    let day: Day
    /// The day against whose limit and subsidies it counts.
    let businessDay: Day
    let sale: BudgetDay.Sale
    /// What the categories have in it, in the order of the day's meals.
    let claims: [Claim]

    var parts: [BudgetPart] { claims.map(\.part) }

    /// Returns the posted charges among those whose ids a subquery gives, in three statements.
    static func all(among ids: SQL, in transaction: borrowing Transaction) throws -> [StandingCharge] {
        let rows: [Row] = try transaction.records(
            """
            select k.id, k.account_id, k.person_id, k.sale_id, k.purchase, k.amount, k.refunded, k.business_on,
                coalesce(k.meal_on, k.business_on) as day, coalesce(k.sold_at, k.decided_at) as sold_at,
                coalesce(k.portions::text, '[]') as portions
            from (\(ids)) asked (id) cross join lateral (select * from charge where id = asked.id offset 0) k
            where k.state = 'posted'
            """, as: Row.self)
        guard !rows.isEmpty else { return [] }
        let claims: [UUID: [Claim]] = try claims(of: rows.map(\.id), in: transaction)
        let refunded: [UUID: [RefundedLine]] = try lines(of: rows.filter { $0.refunded > .zero }, in: transaction)
        // A month of a school has thousands of charges and a handful of menus.
        let portions: [String: [SoldPortions]] = try Set(rows.map(\.portions)).reduce(into: [:]) { decoded, text in
            decoded[text] = try JSONDecoder().decode([SoldPortions].self, from: Data(text.utf8))
        }
        return rows.map { row in
            StandingCharge(
                id: row.id, accountID: row.accountID, personID: row.personID, purchase: row.purchase,
                amount: row.amount, day: row.day, businessDay: row.businessDay,
                sale: BudgetDay.Sale(
                    id: row.saleID, soldAt: row.soldAt, portions: portions[row.portions] ?? [],
                    left: row.amount - row.refunded, refunded: refunded[row.id] ?? []),
                claims: claims[row.id] ?? [])
        }
    }

    static func all(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [StandingCharge] {
        try ids.isEmpty ? [] : all(among: "select unnest(\(ids)::uuid[])", in: transaction)
    }

    /// Returns who has paid each charge besides the budget, in the order in which they get money back:
    /// the family, then the subsidy that ends last.
    static func payers(of charges: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Payer]] {
        let found: [(UUID, [Payer])] = try transaction.records(
            """
            select asked.id, paid.account_id, paid.amount, s.id is not null as is_subsidy
            from unnest(\(charges)::uuid[]) asked (id)
            cross join lateral (
                select e.account_id, -sum(e.amount)::bigint as amount
                from (
                    select asked.id
                    union all select t.id from transfer t where t.refunds = asked.id
                    union all select c.id from correction c where c.about_id = asked.id
                ) part
                cross join lateral (select * from leg l where l.movement_id = part.id offset 0) e
                where e.position is not null group by e.account_id
            ) paid
            left join lateral (select id, valid_until from subsidy where id = paid.account_id offset 0) s on true
            order by s.valid_until desc nulls first, paid.account_id desc
            """
        ) { row in
            let place: Posting.Leg.Place = try row["is_subsidy", as: Bool.self] ? .subsidy : .meals
            return try (row["id", as: UUID.self], [Payer(accountID: row["account_id"], place: place, paid: row["amount"])])
        }
        return Dictionary(found, uniquingKeysWith: +)
    }

    /// Stores what a refund or a correction changes of the categories' parts, and counts the rest against the limit.
    ///
    /// - Parameters:
    ///   - changes: below zero for what a category gets back.
    ///   - claims: one for each of the changes; without them each keeps the budget and the percentages of its meal.
    ///   - refunded: by how much the charge's price goes down.
    ///   - lines: those that the refund names.
    ///   - grade: of the child on the meal's day; a category that has a part in the meal keeps the one that it has.
    func note(
        _ changes: [BudgetPart], claims: [Claim] = [], refunded: Money = .zero, lines: [RefundedLine] = [], by movement: UUID,
        school: UUID, month: Day?, grade: Int? = nil, in transaction: borrowing Transaction
    ) throws {
        try transaction.execute(
            """
            with noted as (
                insert into budget_part (
                    movement_id, charge_id, school_id, account_id, category_id, day, meal, grade, amount, month, paying_budget, percentages)
                select \(movement), \(id), \(school), \(accountID), n.category_id, \(day), n.meal,
                    coalesce(
                        (select p.grade from budget_part p
                            where p.charge_id = \(id) and p.category_id = n.category_id and p.meal = n.meal
                            group by p.grade having sum(p.amount) > 0 limit 1),
                        \(grade)::integer),
                    n.amount, \(month), n.budget, n.percentages::integer[]
                from unnest(
                    \(changes.map(\.categoryID)), \(changes.map(\.meal)), \(changes.map(\.amount)),
                    \(claims.map(\.budget.rawValue))::text[], \(claims.map { BudgetPercentages.stored($0.percentages) })::text[]
                ) as n (category_id, meal, amount, budget, percentages)
            )
            update meals_account
            set spent = spent - charge_counted(\(sale.left), \(JSON(sale.portions)), \(JSON(parts)), \(JSON(sale.refunded)))
                + charge_counted(\(sale.left - refunded), \(JSON(sale.portions)), \(JSON(parts + changes)), \(JSON(sale.refunded + lines)))
            where id = \(accountID) and spent_on = \(businessDay) and \(purchase == Purchase.personal.rawValue)
            """)
    }

    private static func claims(of charges: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Claim]] {
        let found: [(UUID, [Claim])] = try transaction.records(
            """
            select asked.id, p.category_id, p.meal, p.amount, p.budget, p.rated, p.percentages from unnest(\(charges)::uuid[]) asked (id)
            cross join lateral (
                select category_id, meal, sum(amount)::bigint as amount, (array_agg(budget order by amount desc, budget))[1] as budget,
                    (array_agg(rated order by amount desc, budget))[1] as rated,
                    (array_agg(percentages::text order by amount desc, budget))[1] as percentages
                from (
                    select category_id, meal, paying_budget as budget, percentages, sum(amount) as amount, max(rated_budget) as rated
                    from budget_part where charge_id = asked.id group by 1, 2, 3, 4
                ) paid group by category_id, meal having sum(amount) > 0
            ) p order by array_position(\(BudgetDay.meals)::text[], p.meal)
            """
        ) { row in
            let part: BudgetPart = try BudgetPart(categoryID: row["category_id"], meal: row["meal"], amount: row["amount"])
            let rated: MealBudget? = try row["rated", as: String?.self].flatMap(MealBudget.init(rawValue:))
            let claim: Claim = try Claim(
                part: part, budget: MealBudget(stored: row["budget"]), percentages: BudgetPercentages(stored: row["percentages"]),
                rated: rated)
            return try (row["id", as: UUID.self], [claim])
        }
        return Dictionary(found, uniquingKeysWith: +)
    }

    private static func lines(of rows: [Row], in transaction: borrowing Transaction) throws -> [UUID: [RefundedLine]] {
        guard !rows.isEmpty else { return [:] }
        let found: [(UUID, [RefundedLine])] = try transaction.rows(
            """
            select charge_id, lines from refund_request
            where account_id = any(\(rows.map(\.accountID))) and charge_id = any(\(rows.map(\.id)))
                and state = 'confirmed' and lines is not null
            """, as: UUID.self, JSON<[RefundedLine]>.self
        ).map { ($0.0, $0.1.value) }
        return Dictionary(found, uniquingKeysWith: +)
    }

    private struct Row: Record {
        let id: UUID
        let accountID: UUID
        let personID: UUID
        let saleID: UUID
        let purchase: String
        let amount: Money
        let refunded: Money
        let businessDay: Day
        let day: Day
        let soldAt: Date
        /// As JSON.
        let portions: String

        init(row: DatabaseRow) throws {
            id = try row["id"]
            accountID = try row["account_id"]
            personID = try row["person_id"]
            saleID = try row["sale_id"]
            purchase = try row["purchase"]
            amount = try row["amount"]
            refunded = try row["refunded"]
            businessDay = try row["business_on"]
            day = try row["day"]
            soldAt = try row["sold_at"]
            portions = try row["portions"]
        }
    }
}

extension BudgetPart {
    var negated: BudgetPart { BudgetPart(categoryID: categoryID, meal: meal, amount: -amount) }

    /// Names its meal and category.
    var key: String { "\(meal) \(categoryID.text)" }
}
