import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The scope `meals` of the API: the sales in which meals were served.
///
/// Rations are left out, and prices need the scope `money`, because both can tell of a diet or a category of free meals.
/// A member of staff is identified only with `money` too, because the director's pages do not show what she buys.
enum MealsAPI {
    struct MealPayment: APIObject {
        let family: Money
        let budget: Money
        let subsidy: Money

        static let fields: [APIField<Self>] = [
            APIField("family", "The kopecks that the buyer paid, from the account or in cash.") { $0.family },
            APIField("budget", "The kopecks that public budgets paid for free meals.") { $0.budget },
            APIField("subsidy", "The kopecks that the pupil's subsidies paid.") { $0.subsidy },
        ]
    }

    struct Meal: APIRow {
        let id: UUID
        let personID: UUID?
        let isPupil: Bool
        let day: Day
        let recordedAt: Date
        let kinds: [MealKind]
        let payment: MealPayment?

        static let fields: [APIField<Self>] = [
            APIField("id", "The sale's identifier, as in events and movements.") { $0.id },
            APIField("person_id", "Who ate; null for a cash buyer without a card, and for staff without the scope `money`.") {
                $0.personID
            },
            APIField("is_pupil", "False for a member of staff and for an unknown buyer.") { $0.isPupil },
            APIField("day", "The school's day of the meal.") { $0.day },
            APIField("recorded_at", "When a till sold the meal, or a tutor confirmed it, which may be days later.") { $0.recordedAt },
            APIField("kinds", "The sale's meals that are not refunded. Each is named once, however many portions it had.") { $0.kinds },
            APIField("payment", "Who paid for the meals. It is null without the scope `money`, and until the sale is charged.") {
                $0.payment
            },
        ]

        var cursor: APICursor { APICursor(day: day, id: id) }
    }

    static func add(to book: inout RouteBook) {
        book.list(
            "/canteen/api/v1/schools/{school}/meals", .meals, also: .money, operation: "list_meals",
            summary: """
                The sales of meals in a period, by day and identifier, not by time. \
                The buffet's goods, and sales that were refused, undone or refunded in full, are left out.
                """,
            parameters: [.period], rows: { try meals($0, in: $1) })
    }

    private static func meals(_ request: APIRequest, in tx: borrowing Transaction) throws -> [Meal] {
        let page: SQL = request.page { day in
            """
            select id, person_id, day, sold_at, meal, portions, items, amount_kopecks, budget_kopecks, subsidy_kopecks, false as is_cash
            from sale s where school_id = \(request.schoolID) and day = \(day) and \(Serving.stands)
            union all
            select id, person_id, day, sold_at, meal, portions, items, amount_kopecks, 0, 0, true
            from cash_sale where school_id = \(request.schoolID) and day = \(day) and meal <> 'buffet' and undone_at is null
            """
        }
        let seesMoney: Bool = request.has(.money)
        return try tx.records(
            """
            select s.id, s.person_id, s.day, s.sold_at, s.person_id is not null and not \(Sale.isOfStaff) as is_pupil,
                array(select s.meal union all select jsonb_array_elements(s.portions) ->> 'meal') as sold_meals,
                \(Serving.refundedMeals) as refunded_meals, paid.cost, paid.budget, paid.subsidy
            from (\(page)) s
            left join lateral (
                select sum(m.cost)::bigint as cost, sum(m.budget)::bigint as budget, sum(m.subsidy)::bigint as subsidy
                from (select) sold \(SaleMovements.joined(in: request.zone))
                where \(seesMoney)::boolean and not s.is_cash having count(*) > 0
                union all
                select (\(SaleMovements.priceOfMeals))::bigint, 0, 0 where \(seesMoney)::boolean and s.is_cash
            ) paid on true
            order by s.day, s.id
            """
        ) { row in
            let sold: [String] = try row["sold_meals"]
            let refunded: [String] = try row["refunded_meals"]
            let payment: MealPayment? = try row["cost", as: Money?.self].map { cost in
                let budget: Money = try row["budget"]
                let subsidy: Money = try row["subsidy"]
                return MealPayment(family: cost - budget - subsidy, budget: budget, subsidy: subsidy)
            }
            let isPupil: Bool = try row["is_pupil"]
            let eater: UUID? = try row["person_id"]
            return try Meal(
                id: row["id"], personID: isPupil || seesMoney ? eater : nil, isPupil: isPupil, day: row["day"], recordedAt: row["sold_at"],
                kinds: MealKind.allCases.filter { sold.contains($0.rawValue) && !refunded.contains($0.rawValue) }, payment: payment)
        }
    }
}

extension MealKind: APIChoice {}
