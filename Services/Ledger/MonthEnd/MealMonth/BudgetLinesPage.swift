import Events
import Foundation
import Kernel
import Postgres
import Web

/// The accounts and days behind a row of the municipality's report; by account number only (D-05).
struct BudgetLinesPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let account: String
        /// The days grouped by their sum, a line for each: «71,09 ₽: 1, 2, 5».
        let days: [String]
        let childDays: Int
        let amount: Money
        let amountText: String
    }

    struct Query: Inputs {
        let month = MealMonthForms.month
        let category = Input.identifier("category")
        let grades = Input.choice("grades", of: BudgetReport.Grades.allCases)
        let budget: Input<MealBudget> = Input.choice("budget", of: MealBudget.allCases)
        let corrections = Input.tick("corrections", value: "1")
        let page = FundingReports.page
    }

    static let template = "month/lines"
    static let query = Query()
    let title: String
    let section = "month"
    let about: String
    let children: Int
    let childDays: Int
    let amountText: String
    let lines: [Line]
    let pages: Pager?
    let back: String
}

extension BudgetLinesPage {
    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let month = visit.mealMonth
        let category = visit.query(Self.query.category)
        let grades = visit.query(Self.query.grades)
        let budget: MealBudget? = visit.query(Self.query.budget)
        let isCorrection = visit.isAsked(Self.query.corrections)
        let (named, entries, numbers) = try await database.read { tx in
            let report = try BudgetReport(of: school, month: month, in: tx)
            let entries = (isCorrection ? report.corrections : report.own)
                .filter { $0.category == (category ?? $0.category) && $0.grades == (grades ?? $0.grades) }
                .filter { $0.budget == budget ?? $0.budget }
            let named = report.wording.categories.first { $0.id == category }
            guard category == nil || named != nil || !entries.isEmpty else { throw Problem.notFound }
            let numbers = try tx.rows(
                "select id, number from meals_account where id = any(\(Array(Set(entries.map(\.account)))))", as: UUID.self, String.self)
            return (named, entries, Dictionary(numbers, uniquingKeysWith: { $1 }))
        }
        let figures = BudgetReport.Figures(entries)
        title = category == nil ? visit.tr("All categories") : visit.title(of: named)
        let parts = [
            visit.monthWithYear(month), grades.map { visit.tr("grades %@", $0.text) }, budget.map(visit.words(ofBudget:)),
            isCorrection ? visit.tr("Corrections of closed months").lowercased() : nil,
        ]
        about = parts.compactMap(\.self).joined(separator: " · ")
        (children, childDays, amountText) = (figures.children, figures.childDays, visit.money(figures.amount))
        let accounts = Dictionary(grouping: entries, by: \.account).map { (number: numbers[$0.key] ?? "", entries: $0.value) }
        let page = FundingReports.paged(accounts.sorted { $0.number < $1.number }, for: visit) { number in
            Routes.address(
                "/ledger/schools/{school}/meal-report/lines", school,
                query: [
                    "month": month.iso, "category": category, "grades": grades?.rawValue, "corrections": isCorrection ? 1 : nil,
                    "budget": budget?.rawValue, "page": number,
                ])
        }
        lines = page.rows.map { number, entries in
            let days = Dictionary(grouping: entries, by: \.amount).sorted { $0.key < $1.key }.map { amount, entries in
                "\(visit.money(amount)): " + entries.map { isCorrection ? visit.date($0.day) : "\($0.day.day)" }.joined(separator: ", ")
            }
            let own = BudgetReport.Figures(entries)
            return Line(account: number, days: days, childDays: own.childDays, amount: own.amount, amountText: visit.plain(own.amount))
        }
        pages = page.pager
        back = Routes.address("/ledger/schools/{school}/meal-report", school, query: ["month": month.iso])
    }
}
