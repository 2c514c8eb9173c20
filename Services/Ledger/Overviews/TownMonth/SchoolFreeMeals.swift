import Events
import Foundation
import Kernel
import Postgres
import Web

/// What an accounting month has booked for a school's free meals of one day, in the scope `town` of the API.
struct SchoolFreeMeals: APIRow {
    private let school: UUID
    private let month: Month
    private let day: Day
    private let figures: BudgetReport.Figures

    /// A cursor's number is the month's first day times this, plus the day of the meals.
    private static let monthFactor: Int64 = 1 << 32

    static let fields: [APIField<Self>] = [
        APIField("id", "The identifier of this school, month and day.") { UUID.derived(from: $0.school, "\($0.month.iso) \($0.day.iso)") },
        APIField("school_id", "The school.") { $0.school },
        APIField("month", "The first day of the accounting month.") { $0.month.first },
        APIField("day", "The day of the meals. A row whose day precedes its month corrects a closed month.") { $0.day },
        APIField("children", "The children whom the row is about.") { $0.figures.children },
        APIField("child_days", "The days on which a child was fed; a correction may take some away.") { $0.figures.childDays },
        APIField("amount", "The kopecks that the budgets pay.") { $0.figures.amount },
    ]

    var cursor: APICursor { APICursor(number: Self.number(of: month) + Int64(day.daysSince1970), id: school) }

    static func add(to book: inout RouteBook) {
        book.list(
            "/ledger/api/v1/municipalities/{municipality}/free-meals", .town, operation: "list_town_free_meals",
            summary: "The free meals in all accounting months that a period touches, by month, day and school. A closed month is final.",
            parameters: [.period], rows: { try page($0, in: $1) })
    }

    private static func number(of month: Month) -> Int64 { Int64(month.first.daysSince1970) * monthFactor }

    /// Reads one month after another from the cursor's, until the page is full.
    private static func page(_ request: APIRequest, in tx: borrowing Transaction) throws -> [SchoolFreeMeals] {
        var page: [SchoolFreeMeals] = []
        for month in (Month(of: request.days.lowerBound)...Month(of: request.days.upperBound)).all {
            guard page.count < request.rowLimit, request.after.map({ $0.number < number(of: month.next) }) ?? true else { continue }
            let rows: [SchoolFreeMeals] = try tx.records(
                """
                select school_id, day, count(distinct account_id) as children, sum(child_days)::bigint as child_days,
                    sum(amount)::bigint as amount
                from \(TownFigure(town: request.schoolID, months: month...month).entries) entry group by school_id, day
                """
            ) { try SchoolFreeMeals(school: $0["school_id"], month: month, day: $0["day"], figures: BudgetReport.Figures($0)) }
            page = request.page(among: page + rows)
        }
        return page
    }
}
