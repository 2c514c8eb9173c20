import Foundation
import Kernel
import Postgres
import Web

/// Saves the retention period for visitors' records.
struct VisitorTermForm {
    static let days = Input.whole(
        "days", .tr("For how many days"), in: VisitorTerm.possible,
        hint: .tr(
            "Usually a year, as archives keep requests for passes and the books of a guard's shifts. Your school's rules of admission may say otherwise."
        )
    ).explained(.tr("Write a number of days, from 1 to 1825."))

    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let days = try await visit.formReader().read(Self.days)
        try await database.transaction { try VisitorTerm.set(days, for: school, in: $0) }
        return .seeOther(Routes.address("/access/schools/{school}/visitor-term", school, query: ["done": "1"]))
    }
}
