import Directory
import Events
import Kernel
import Messaging
import Paper
import Postgres
import Web

/// Routes for the classes' meal sheets, the compensation for children taught at home, and the checks before closing.
struct MonthRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let month = Month.input
        book.page("/canteen/schools/{school}/month/checks", .seeMealMonth, about: school, inputs: month.and(DeclinedMealsForm.outcome)) {
            try await MonthChecksPage(for: $0, database)
        }
        addDeclinedMeals(to: &book)
        book.page("/canteen/schools/{school}/month/steps", .seeMealMonth, about: school, inputs: month) {
            try await MonthStepsPage(for: $0, database)
        }
        book.page("/canteen/schools/{school}/month/agreement", .seeMealMonth, about: school, inputs: month) {
            try await MonthAgreementPage(for: $0, database)
        }
        book.report("/canteen/schools/{school}/meal-sheets", .seeMealSheets, about: school, inputs: month) {
            try await MealSheetsPage(for: $0, database)
        }
        book.report("/canteen/schools/{school}/meal-sheet", .seeMealSheets, about: MealSheets.subject, inputs: MealSheets.query) {
            try await MealSheetPage(for: $0, database)
        }
        book.page("/canteen/schools/{school}/meal-sheet/lines", .seeMealSheets, about: MealSheets.subject, inputs: SheetLinesPage.query) {
            try await SheetLinesPage(for: $0, database)
        }
        book.report("/canteen/schools/{school}/compensation", .seeMealMonth, about: school, inputs: month.and(Input.saved)) {
            try await CompensationPage(for: $0, database)
        }
        let days = StrikeOutDays(database: database)
        book.form(
            "/canteen/schools/{school}/compensation/striking", .manageSubsidies, about: school, inputs: StrikeOutDays.inputs,
            again: { try await CompensationPage(for: $0, database, errors: $1) }
        ) { try await days.strike($0) }
        book.form(
            "/canteen/schools/{school}/compensation/restoring", .manageSubsidies, about: school, inputs: StrikeOutDays.restoring,
            again: { try await CompensationPage(for: $0, database, errors: $1) }
        ) { try await days.restore($0) }
        let corrections = CorrectCompensation(database: database, outbox: outbox)
        book.page(
            "/canteen/schools/{school}/compensation/corrections", .manageSubsidies, about: school,
            inputs: CorrectCompensation.choice.and(Input.saved)
        ) { try await CompensationCorrectionsPage(for: $0, database) }
        book.form(
            "/canteen/schools/{school}/compensation/corrections", .manageSubsidies, about: school,
            inputs: CorrectCompensation.confirming,
            again: { try await CompensationCorrectionsPage(for: $0, database, errors: $1) }
        ) { try await corrections.confirm($0) }
        book.page("/canteen/sales/waiting", .topUpAtDesk, about: .anySchool) { try await WaitingCorrectionsPage(for: $0, database) }
        for file in Paper.File.allCases {
            book.file(
                "/canteen/schools/{school}/meal-sheets.\(file.rawValue)", .seeMealSheets, about: school, holding: .names(.mealSheet),
                inputs: month
            ) { visit in
                try await database.read { try MealSheets(for: visit, isOne: false, in: $0) }.paper.answer(file, visit)
            }
            book.file(
                "/canteen/schools/{school}/meal-sheet.\(file.rawValue)", .seeMealSheets, about: MealSheets.subject,
                holding: .names(.mealSheet), inputs: MealSheets.query
            ) {
                visit in
                try await database.read { try MealSheets(for: visit, isOne: true, in: $0) }.paper.answer(file, visit)
            }
            book.file(
                "/canteen/schools/{school}/compensation.\(file.rawValue)", .seeMealMonth, about: school, holding: .names(.compensation),
                inputs: month
            ) { visit in
                try await database.read { try CompensationList(Month(askedIn: visit), for: visit, in: $0) }.paper.answer(file, visit)
            }
        }
    }

    private func addDeclinedMeals(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let form: DeclinedMealsForm = DeclinedMealsForm(database: database, outbox: outbox)
        book.page("/canteen/schools/{school}/month/declined", .closeMealMonth, about: school, inputs: Month.input) {
            try await DeclinedMealsPage(for: $0, database)
        }
        book.form(
            "/canteen/schools/{school}/month/declined", .closeMealMonth, about: school,
            inputs: DeclinedMealsForm.inputs.and(Month.input.inQuery), again: { try await MonthChecksPage(for: $0, database, errors: $1) }
        ) { try await form.decide($0) }
    }
}
