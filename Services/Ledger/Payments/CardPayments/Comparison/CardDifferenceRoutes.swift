import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The accountant's page of differences with the acquirer, and its buttons (AC-02).
struct CardDifferenceRoutes: Sendable {
    let database: Database
    let outbox: Outbox
    /// Nil where no acquirer is configured.
    let shops: CardShops?

    static let difference: Input<UUID> = Input.identifier("difference")
    static let decision: Input<DecideDifference.Decision> = Input.choice(
        "decision", of: DecideDifference.Decision.allCases)
    static let account: Input<String> = Input.raw("account", isTrimmed: true)

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        book.page("/ledger/schools/{school}/card-differences", .topUpAtDesk, about: school) {
            try await CardDifferencesPage(for: $0, database, shops)
        }
        book.post("/ledger/schools/{school}/card-differences/comparison", .topUpAtDesk, about: school) {
            try await compare($0)
        }
        book.form(
            "/ledger/schools/{school}/card-differences", .topUpAtDesk, about: school,
            inputs: Self.difference.and(Self.decision, Self.account.conditional),
            again: { try await CardDifferencesPage(for: $0, database, shops, wrong: $1) }
        ) { try await decide($0) }
    }

    private func compare(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        try await database.transaction {
            try $0.askForComparison(at: school, installation: shops?.installation?.number, at: visit.now)
        }
        return .seeOther(CardDifferencesPage.address(school))
    }

    private func decide(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let form = try await visit.formReader()
        let (id, decision) = try form.read(Self.difference, Self.decision)
        let decide = DecideDifference(
            id: id, schoolID: school, decision: decision, account: form[Self.account] ?? "", by: visit.viewer.personID)
        do {
            try await database.transaction { try decide.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as DecideDifference.Refused {
            throw FieldErrors([(decision == .credit ? Self.account.name : Self.difference.name): words(refusal, visit)])
        }
        return .seeOther(CardDifferencesPage.address(school))
    }

    private func words(_ refusal: DecideDifference.Refused, _ visit: Visit) -> String {
        switch refusal {
        case .noDifference: visit.tr("This difference waits no more.")
        case .noAccount: visit.tr("No account of the school has this number or pupil code.")
        case .accountClosed: visit.tr("The account is closed: the pupil has left the school.")
        case .refundWaits: visit.tr("A part of it is on its way back: wait for the bank's answer.")
        case .noAddress: visit.tr("The payer's address has been erased, so the receipt must be made by hand.")
        }
    }
}
