import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The accountant's decision that an act keeps the meals of days on which another caterer was admitted (CT-6).
struct ActDecisionForm: Inputs {
    static let inputs: ActDecisionForm = ActDecisionForm()

    let month: Input<Month> = MealMonthForms.month
    let contract: Input<UUID> = Input.identifier("contract-id")
    let caterer: Input<UUID> = Input.identifier("caterer-id")
    let isUndone: Input<Bool> = .tick("undo")

    /// Stores it once, or takes it back. If the disagreement has ended meanwhile, nothing is stored.
    static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (month, contract, caterer, isUndone) = try await visit.formReader()
            .read(inputs.month, inputs.contract, inputs.caterer, inputs.isUndone)
        try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            guard try terms.contract(contract) != nil, terms.admissions.contains(where: { $0.catererID == caterer }) else {
                throw Problem.notFound
            }
            let all: [ActDisagreement] = try ActDisagreement.all(under: terms, in: tx)
            guard let act = all.first(where: { $0.month == month && $0.contract == contract && $0.caterer == caterer }) else { return }
            if isUndone { return try undo(act, at: school, in: tx) }
            try tx.execute(
                """
                insert into act_decision (school_id, month, contract_id, caterer_id, decided_by, decided_at)
                values (\(school), \(month.first), \(contract), \(caterer), \(visit.viewer.personID), \(visit.now)) on conflict do nothing
                """)
        }
        return .seeOther(ActDisagreement.address(at: school))
    }

    private static func undo(_ act: ActDisagreement, at school: UUID, in tx: borrowing Transaction) throws {
        guard let decision: ActDecision = try ActDecision.all(of: school, in: tx).first(where: { $0.decides(act) }) else { return }
        guard decision.canBeUndone else { throw Problem(.conflict, "The act was closed or paid by this decision, so it stays.") }
        try tx.execute(
            """
            delete from act_decision
            where school_id = \(school) and month = \(act.month.first) and contract_id = \(act.contract) and caterer_id = \(act.caterer)
            """)
    }
}
