import Directory
import Foundation
import Postgres
import Web

/// Explaining a difference between the bank and the books, which ends its wait and moves no money.
struct BankForm {
    struct Explaining: Inputs {
        let subject: Input<String> = Input.line("subject", maximumLength: 200)
        let reason: Input<String> = Input.line("reason", .tr("Explanation of the difference"), maximumLength: 300)
    }

    static let inputs: Explaining = Explaining()
    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        book.page("/ledger/desk/bank", .topUpAtDesk, about: .anySchool) { try await BankPage(for: $0, database) }
        book.form(
            "/ledger/schools/{school}/bank-explanations", .topUpAtDesk, about: .school(parameter: "school"), inputs: Self.inputs,
            again: { try await BankPage(for: $0, database, errors: $1) }
        ) { try await explain($0) }
    }

    /// Stores the explanation of a difference that stands as the page showed it. The first explanation stays.
    private func explain(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (subject, reason) = try await visit.formReader().read(Self.inputs.subject, Self.inputs.reason)
        try await database.transaction { tx in
            let differences: [BankDifference] = try BankAgreement(of: school, on: visit.today, in: tx)?.differences ?? []
            guard differences.contains(where: { $0.subject == subject }) else {
                throw FieldErrors(Self.inputs.subject, visit.tr("This difference has changed or ended meanwhile."))
            }
            try tx.execute(
                """
                insert into bank_explanation (school_id, subject, reason, made_by, made_at)
                values (\(school), \(subject), \(reason), \(visit.viewer.personID), \(visit.now)) on conflict do nothing
                """)
        }
        return .seeOther(BankAgreement.address)
    }
}
