import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The accountant's decision that an act keeps the meals of days on which another caterer was admitted (CT-6).
struct ActDecisionForm: Inputs {
    static let inputs: ActDecisionForm = ActDecisionForm()

    let month: Input<Month> = MealMonthForms.month
    let contract: Input<UUID> = Input.identifier("contract-id")
    let caterer: Input<UUID> = Input.identifier("caterer-id")

    /// Stores it once. If the disagreement has ended meanwhile, nothing is stored.
    static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (month, contract, caterer) = try await visit.formReader().read(inputs.month, inputs.contract, inputs.caterer)
        try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            guard try terms.contract(contract) != nil, terms.admissions.contains(where: { $0.catererID == caterer }) else {
                throw Problem.notFound
            }
            let all: [ActDisagreement] = try ActDisagreement.all(under: terms, in: tx)
            guard all.contains(where: { $0.month == month && $0.contract == contract && $0.caterer == caterer }) else { return }
            try tx.execute(
                """
                insert into act_decision (school_id, month, contract_id, caterer_id, decided_by, decided_at)
                values (\(school), \(month.first), \(contract), \(caterer), \(visit.viewer.personID), \(visit.now)) on conflict do nothing
                """)
        }
        return .seeOther(ActDisagreement.address(at: school))
    }
}
