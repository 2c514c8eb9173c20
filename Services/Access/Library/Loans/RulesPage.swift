import Foundation
import Kernel
import Postgres
import Web

/// The page of the library's loan periods.
struct RulesPage: Page {
    static let template = "library/rules"
    let title: String
    let section = "library-desk"
    let counter: String
    let address: String
    let done: String?
    let fields: [Field]
}

extension RulesPage {
    static let done = Input.tick("done", value: "1")

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let rules = try await database.read { try LoanRules.of(school, in: $0) }
        title = visit.tr("For how long books are lent")
        counter = Routes.address("/access/schools/{school}/library", school)
        address = Routes.address("/access/schools/{school}/library/rules", school)
        done = visit.isAsked(Self.done) ? visit.tr("Saved.") : nil
        let inputs = RulesForm.inputs
        fields = [form.field(inputs.days, rules.days), form.field(inputs.yearEnd, rules.due(.textbook, from: visit.today))]
    }
}
