import Events
import Foundation
import Kernel
import Postgres
import Web

/// The municipality's report of a month (SM-7); each row leads to its accounts.
struct BudgetReportPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        /// Grades and budget.
        let note: String?
        let children: Int?
        let childDays: Int
        let meanText: String?
        let amount: Money
        let amountText: String
        let lines: String?
    }

    struct Budget: Encodable, Sendable, Equatable {
        let title: String
        let amountText: String
    }

    static let template = "month/report"
    let title: String
    let section = "month"
    let school: String
    let months: Pager
    let isClosed: Bool
    let rows: [Row]
    let ownTotal: Row
    let correctionsTitle: String
    let corrections: [Row]
    let total: Row
    let budgets: [Budget]
    /// Says that percentages have divided the sums by budget; nil if they have not.
    let division: String?
    let signers: MealSigners
    let pdf: String
    let xlsx: String
    /// The URL of Canteen's fragment that says whether its sales agree with the books.
    let agreement: String
    let back: String
}

extension BudgetReportPage {
    init(for visit: Visit, _ database: Database) async throws {
        let report = try await BudgetReport.asked(in: visit, database)
        let id = report.school
        let iso = report.month.iso
        func row(_ title: String, _ figures: BudgetReport.Figures, of some: BudgetReport.Row? = nil, isCorrection: Bool = false) -> Row {
            let query: KeyValuePairs<String, (any AddressValue)?> = [
                "month": iso, "category": some?.category, "grades": some?.grades.rawValue, "budget": some?.budget.rawValue,
                "corrections": isCorrection ? 1 : nil,
            ]
            let note: String? = some.map { visit.tr("grades %@", $0.grades.text) + " · " + visit.words(ofBudget: $0.budget) }
            return Row(
                title: title, note: note, children: figures.children, childDays: figures.childDays,
                meanText: isCorrection ? nil : figures.mean.map(visit.plain), amount: figures.amount,
                amountText: visit.plain(figures.amount),
                lines: Routes.address("/ledger/schools/{school}/meal-report/lines", id, query: query))
        }
        title = visit.tr("Report on free meals")
        (school, isClosed, signers) = (report.wording.school, report.closed != nil, report.wording.signers)
        months = visit.mealMonths(around: report.month) {
            Routes.address("/ledger/schools/{school}/meal-report", id, query: ["month": $0.iso])
        }
        rows = report.rows(of: report.own).map { row(visit.title(of: $0.named), $0.figures, of: $0) }
        ownTotal = row(visit.tr("Total of the month"), .init(report.own))
        corrections = report.rows(of: report.corrections).map { row(visit.title(of: $0.named), $0.figures, of: $0, isCorrection: true) }
        correctionsTitle = report.titleOfCorrections(visit)
        let all = BudgetReport.Figures(report.entries)
        total = Row(
            title: visit.tr("Total with corrections"), note: nil, children: nil, childDays: all.childDays, meanText: nil,
            amount: all.amount, amountText: visit.plain(all.amount), lines: nil)
        budgets = report.shares.budgets.map {
            Budget(title: visit.title(ofShare: $0, in: report.shares), amountText: visit.plain(report.shares[$0]))
        }
        division = visit.note(on: report.shares)
        pdf = Routes.address("/ledger/schools/{school}/meal-report.pdf", id, query: ["month": iso])
        xlsx = Routes.address("/ledger/schools/{school}/meal-report.xlsx", id, query: ["month": iso])
        agreement = Routes.address("/canteen/schools/{school}/month/agreement", id, query: ["month": iso])
        back = Routes.address("/ledger/schools/{school}/month", id, query: ["month": iso])
    }
}
