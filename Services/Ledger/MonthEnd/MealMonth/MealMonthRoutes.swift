import Directory
import Messaging
import Paper
import Postgres
import Web

/// The routes of the accountant's month and the municipality's report (SM-7, SM-12).
struct MealMonthRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let month = MealMonthForms.month
        let forms = MealMonthForms(database: database, outbox: outbox)
        book.get("/ledger/month", .seeMealMonth, about: .anySchool) { try await MealMonthPage.lead($0, database) }
        book.page("/ledger/schools/{school}/month", .seeMealMonth, about: school, inputs: month) {
            try await MealMonthPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/month/signers", .closeMealMonth, about: school, inputs: MealMonthForms.signing,
            again: { try await MealMonthPage(for: $0, database, errors: $1) }
        ) { try await forms.saveSigners($0) }
        book.form(
            "/ledger/schools/{school}/month/closing", .closeMealMonth, about: school, inputs: MealMonthForms.closing,
            again: { try await MealMonthPage(for: $0, database, errors: $1) }
        ) { try await forms.close($0) }
        book.report("/ledger/schools/{school}/meal-report", .seeMealMonth, about: school, inputs: month) {
            try await BudgetReportPage(for: $0, database)
        }
        book.page("/ledger/schools/{school}/meal-report/lines", .seeMealMonth, about: school, inputs: BudgetLinesPage.query) {
            try await BudgetLinesPage(for: $0, database)
        }
        for file in Paper.File.allCases {
            book.file(
                "/ledger/schools/{school}/meal-report.\(file.rawValue)", .seeMealMonth, about: school, holding: .noNames, inputs: month
            ) {
                try await BudgetReport.asked(in: $0, database).paper(for: $0).answer(file, $0)
            }
        }
    }
}
