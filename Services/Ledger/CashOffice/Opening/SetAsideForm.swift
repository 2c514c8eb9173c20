import Directory
import Foundation
import HTTPTypes
import Messaging
import Postgres
import Web

/// The forms that ask for, confirm and decline the payout of a set-aside row.
struct SetAsideForm: Inputs {
    static let inputs: SetAsideForm = SetAsideForm()

    let row: Input<UUID> = .identifier("row")
    let paper: Input<String> = Input.line("paper", .tr("Number of the payment's document"), maximumLength: 40)
    let isByOperator: Input<Bool> = .tick("by-operator")

    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let school: RouteSubject = .school(parameter: "school")
        let path: String = "/ledger/schools/{school}/set-aside"
        book.page(path, .loadOpeningBalances, about: school, inputs: inputs.row.optional) { try await SetAsidePage(for: $0, database) }
        book.form(
            path, .loadOpeningBalances, about: school, inputs: inputs.row,
            again: { try await SetAsidePage(for: $0, database, errors: $1) }
        ) { try await take(.ask, $0, database, outbox) }
        book.form(
            "\(path)/payout", .closeMealMonth, about: school, inputs: inputs,
            again: { try await OpeningPage(for: $0, database, errors: $1) }
        ) { visit in
            let (paper, isByOperator) = try await visit.formReader().read(inputs.paper, inputs.isByOperator)
            return try await take(.confirm(paper: paper, isByOperator: isByOperator), visit, database, outbox)
        }
        book.form(
            "\(path)/refusal", .closeMealMonth, about: school, inputs: inputs.row,
            again: { try await OpeningPage(for: $0, database, errors: $1) }
        ) { try await take(.decline, $0, database, outbox) }
        book.askAgain(before: .post, "\(path)/payout")
    }

    private static func take(_ step: PayOutSetAsideRow.Step, _ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer
    {
        let school: UUID = try visit.uuid("school")
        let row: UUID = try await visit.formReader().read(inputs.row)
        let payout: PayOutSetAsideRow = PayOutSetAsideRow(row: row, school: school, step: step, by: visit.viewer.personID)
        do {
            try await database.transaction { try payout.run(in: $0, outbox, at: visit.now) }
        } catch PayOutSetAsideRow.Refusal.changed {
            throw FieldErrors(inputs.row, visit.tr("This row has changed meanwhile. Nothing was recorded."))
        } catch PayOutSetAsideRow.Refusal.ownRequest {
            throw FieldErrors(inputs.row, visit.tr("You have asked for this payout, so another person must confirm it."))
        }
        guard case .ask = step else { return .seeOther(Routes.address("/ledger/schools/{school}/opening-balances", school)) }
        return .seeOther(Routes.address("/ledger/schools/{school}/set-aside", school, query: ["row": row]))
    }
}
