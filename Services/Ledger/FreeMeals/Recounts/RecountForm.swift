import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// The routes of the list of contradicted charges, and the form with which a program posts all differences of its `preview` at once.
struct RecountForm {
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
        book.form(
            "/ledger/schools/{school}/recount", .closeMealMonth, about: school, inputs: CorrectionPreview.inputs.and(Self.month.inQuery),
            again: { try await RecountPage(for: $0, database, errors: $1) }
        ) { try await confirm($0) }
        book.awaitUpgrade(of: ["canteen", "notifier"], to: "0.5.0", at: "/ledger/schools/{school}/recount", database)
        MealDecisionForm(database: database, outbox: outbox).add(to: &book)
        TouchedCharges.add(to: &book, database)
    }

    /// The month that was asked for; this one by default.
    static func month(askedIn visit: Visit) -> Month {
        min(visit.query(month) ?? Month(of: visit.today), Month(of: visit.today))
    }

    private func confirm(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let inputs: CorrectionPreview.Confirmation = CorrectionPreview.inputs
        let (reason, seen) = try await visit.formReader().read(inputs.reason, inputs.seen)
        let month: Month = Self.month(askedIn: visit)
        let recount: Recount = try await database.read { try Recount(of: school, month: month, today: visit.today, in: $0) }
        guard recount.differences.isEmpty || CorrectionPreview.digest(of: recount.differences.map(\.fingerprint)) == seen else {
            throw FieldErrors(inputs.seen, visit.tr("Nothing was recounted: the differences have changed. Look at them again."))
        }
        for differences in recount.accounts {
            let meals = RecountMeals(school: school, seen: differences, reason: reason, by: visit.viewer.personID)
            _ = try await database.transaction { [outbox] in try meals.run(in: $0, outbox, at: visit.now) }
        }
        return .seeOther(RecountPage.address(school, month))
    }
}
