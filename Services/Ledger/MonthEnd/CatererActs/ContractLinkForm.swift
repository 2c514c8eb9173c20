import Events
import Foundation
import Kernel
import Postgres
import Web

/// Links a school's contract to a caterer whom it has admitted, or takes the link away (CT-6).
struct ContractLinkForm: Inputs {
    static let inputs: ContractLinkForm = ContractLinkForm()

    let contract: Input<UUID> = Input.identifier("contract-id")
    let caterer: Input<UUID?> = Input.identifier("caterer-id", .tr("Caterer who reads its acts")).optional

    static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (id, caterer) = try await visit.formReader().read(inputs.contract, inputs.caterer)
        try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            guard let contract = try terms.contract(id) else { throw Problem.notFound }
            guard contract.enteredCaterer != caterer else { return }
            if let caterer, !terms.admissions.contains(where: { $0.catererID == caterer }) {
                throw FieldErrors(inputs.caterer, visit.tr("Choose a caterer whom the school has admitted."))
            }
            // A school's first contract has no row until something is entered for it.
            try tx.execute(
                """
                insert into supply_contract (id, school_id, caterer_id) values (\(contract.id), \(school), \(caterer))
                on conflict (id) do update set caterer_id = excluded.caterer_id
                """)
        }
        try await SupplierBalances.store(of: school, at: visit.now, database)
        return .seeOther(Routes.address("/ledger/schools/{school}/supplier/caterers", school, query: ["saved": 1]))
    }
}
