import Foundation
import Kernel
import Postgres
import Web

/// Saves for how long the library lends.
struct RulesForm {
    struct Fields: Inputs {
        let days = Input.whole("days", .tr("Days for fiction and other books"), in: 1...366)
            .explained(.tr("Write a number of days, from 1 to 366."))
        let yearEnd = Input.day(
            "year-end", .tr("Textbooks are due by"),
            hint: .tr("The last day of the school year; the same day holds for the years after it."))
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (days, end) = try await visit.formReader().read(Self.inputs.days, Self.inputs.yearEnd)
        let rules = LoanRules(days: days, yearEndsMonth: end.month, yearEndsDay: end.day)
        try await database.transaction { tx in try rules.write(for: school, in: tx) }
        return .seeOther(Routes.address("/access/schools/{school}/library/rules", school, query: ["done": "1"]))
    }
}
