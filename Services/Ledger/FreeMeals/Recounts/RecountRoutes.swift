import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// The routes of the list of contradicted charges.
struct RecountRoutes {
    static let month: Input<Month> = Input.month("month").checked(.tr("Choose one.")) { month, _ in month.year >= 2000 }
    /// The decision that the reader has just made.
    static let decided: Input<UUID> = Input<UUID>.identifier("decided")

    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        book.report("/ledger/schools/{school}/recount", .closeMealMonth, about: school, inputs: Self.month.and(Self.decided)) {
            try await RecountPage(for: $0, database)
        }
        MealDecisionForm(database: database, outbox: outbox).add(to: &book)
        RechargeForm(database: database).add(to: &book)
        TouchedCharges.add(to: &book, database)
    }

    /// The month that was asked for; this one by default.
    static func month(askedIn visit: Visit) -> Month {
        min(visit.query(month) ?? Month(of: visit.today), Month(of: visit.today))
    }
}
