import Directory
import Files
import JournalCore
import Kernel
import Postgres
import Web

/// The routes of pupils' portfolios: the family's pages, the teachers' pages, and the school's points settings.
package enum PortfolioRoutes {
    package static func add(to book: inout RouteBook, _ database: Database) {
        let forms = AchievementForms(database: database)
        let child = RouteSubject.child(parameter: "child")
        let most = AttachedFile.mostOfForm
        let inputs: any Inputs = AchievementForms.inputs.and(Input.askedSubject)
        let done = PortfolioDone.input
        book.get("/journal/portfolio", .seePortfolio, about: .oneself, inputs: OwnChild.query) {
            try await OwnChild.answer($0, .seePortfolio, database) { Routes.address("/journal/children/{child}/portfolio", $0, query: $1) }
        }
        book.page("/journal/children/{child}/portfolio", .seePortfolio, about: child, inputs: done.and(PortfolioPage.openSection)) {
            try await PortfolioPage(for: $0, database)
        }
        book.page("/journal/children/{child}/new-achievement", .addAchievements, about: child, inputs: AchievementInputs.adding.section) {
            try await NewAchievementPage(for: $0, database)
        }
        book.form(
            "/journal/children/{child}/new-achievement", .addAchievements, about: child, most: most,
            inputs: inputs.and(AchievementInputs.adding),
            again: { try await NewAchievementPage(for: $0, database, errors: $1) }
        ) { try await forms.add($0) }
        let one = "/journal/children/{child}/achievements/{achievement}"
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await AchievementPage(for: visit, database, errors: errors) }
        book.page(one, .seePortfolio, about: child, inputs: done) { try await AchievementPage(for: $0, database) }
        book.form(one, .addAchievements, about: child, most: most, inputs: inputs.conditional, again: again) { try await forms.correct($0) }
        book.post("\(one)/rounds/{number}", .addAchievements, about: child, inputs: AchievementInputs.result) { try await forms.fill($0) }
        book.post("\(one)/withdrawal", .addAchievements, about: child) { try await forms.remove($0) }
        book.post("\(one)/confirmation", .enterLessons, about: child, inputs: AchievementInputs.confirming.conditional) {
            try await forms.confirm($0)
        }
        book.form("\(one)/return", .enterLessons, about: child, inputs: AchievementInputs.reason, again: again) {
            try await forms.giveBack($0)
        }
        book.get("\(one)/files/{file}", .seePortfolio, about: child) { try await forms.file($0) }

        book.page("/journal/classes/{class}/achievements", .seeClassToday, about: .schoolClass(parameter: "class"), inputs: done) {
            try await ClassPortfolioPage(for: $0, database)
        }
        book.page("/journal/achievements", .enterLessons, about: .anySchool, inputs: done) {
            try await TeacherPortfolioPage(for: $0, database)
        }
        let points = PointsForm(database: database)
        let school = RouteSubject.school(parameter: "school")
        book.page("/journal/schools/{school}/portfolio-points", .closePeriods, about: school, inputs: Input.saved) {
            try await PointsPage(for: $0, database)
        }
        book.form(
            "/journal/schools/{school}/portfolio-points", .closePeriods, about: school, inputs: PointsForm.inputs,
            again: { try await PointsPage(for: $0, database, errors: $1) }
        ) { try await points.save($0) }
    }
}
