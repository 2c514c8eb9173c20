import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The forms that confirm or decline a list of opening balances.
struct OpeningForm: Inputs {
    enum HeldBy: String, CaseIterable, Sendable {
        case formerOperator = "operator"
        case holder
    }

    static let inputs: OpeningForm = OpeningForm()

    let list: Input<UUID> = .identifier("list")
    let heldBy: Input<HeldBy> = .choice("held-by", .tr("Who held this money"), of: HeldBy.allCases)
    /// Read only for a former operator.
    let name: Input<String> = BankPartyInputs().name
    let inn: Input<String> = BankPartyInputs().inn

    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let school: RouteSubject = .school(parameter: "school")
        let path: String = "/ledger/schools/{school}/opening-balances"
        book.page(path, .closeMealMonth, about: school) { try await OpeningPage(for: $0, database) }
        book.form(
            path, .closeMealMonth, about: school, inputs: inputs.and(inputs.name.conditional, inputs.inn.conditional),
            again: { try await OpeningPage(for: $0, database, errors: $1) }
        ) { visit in
            let reader: FormReader = try await visit.formReader()
            let (list, heldBy) = try reader.read(inputs.list, inputs.heldBy)
            var party: BankParty?
            if heldBy == .formerOperator {
                let (name, inn) = try reader.read(inputs.name, inputs.inn)
                party = BankParty(name: name, inn: inn, kpp: "", account: "", bank: "", city: "", bic: "", correspondent: "")
            }
            return try await decide(list, .confirm(formerOperator: party), visit, database, outbox)
        }
        book.form(
            "\(path)/refusal", .closeMealMonth, about: school, inputs: inputs.list,
            again: { try await OpeningPage(for: $0, database, errors: $1) }
        ) { try await decide($0.formReader().read(inputs.list), .decline, $0, database, outbox) }
        book.askAgain(before: .post, path)
        SetAsideForm.add(to: &book, database, outbox)
    }

    private static func decide(
        _ list: UUID, _ decision: DecideOpeningList.Decision, _ visit: Visit, _ database: Database, _ outbox: Outbox
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let decide: DecideOpeningList = DecideOpeningList(list: list, school: school, decision: decision, by: visit.viewer.personID)
        do {
            try await database.transaction { try decide.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as DecideOpeningList.Refusal {
            let words: String =
                switch refusal {
                case .noList: throw Problem.notFound
                case .decidedOtherwise: visit.tr("This list has been decided in another way meanwhile.")
                case .ownList: visit.tr("You have loaded this list, so another person must confirm it.")
                case .paidOut: visit.tr("This list posts a set-aside row that is paid out already. Decline it.")
                case .unknownAccounts: visit.tr("Some pupils of the list have no account yet. Try again in a minute.")
                }
            throw FieldErrors(inputs.list, words)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/opening-balances", school))
    }
}
