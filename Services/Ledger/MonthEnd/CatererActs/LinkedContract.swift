import Foundation
import Kernel
import Postgres
import Web

/// The contract that a caterer's request names. Its link is his only right to read it (CT-6).
struct LinkedContract: Sendable {
    let id: UUID
    let school: UUID

    /// - Throws: `Problem.notFound` unless the contract stands, and its link to the caterer of the path counts.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let caterer: UUID = try visit.uuid("caterer")
        let named: UUID?? = visit.query(MealContract.input)
        guard let id = named ?? nil else { throw Problem.notFound }
        let school: UUID? = try tx.first(
            "select school_id from \(SupplyTerms.links) link where id = \(id) and caterer_id = \(caterer)", as: UUID.self)
        guard let school else { throw Problem.notFound }
        self.id = id
        self.school = school
    }

    /// Returns the act that the request names, without the names of rations that may name a child.
    ///
    /// A month outside the contract has one only if it corrects the contract's meals.
    static func act(for visit: Visit, _ database: Database) async throws -> ActPaper {
        try await database.read { tx in
            let linked: LinkedContract = try LinkedContract(for: visit, in: tx)
            // The school's month may begin before the caterer's, so his own day does not bound it.
            let month: Month = visit.query(MealMonthForms.month) ?? visit.mealMonth
            let contract: SupplyContract = try SupplyContract(for: visit, month: month, at: linked.school, in: tx)
            let paper: ActPaper = try ActPaper.of(contract, month: month, in: tx)
            guard !paper.act.rows.isEmpty || contract.chosen.overlaps(month) else { throw Problem.notFound }
            let act: SupplierAct = paper.act.renamingRations { RationWords.areUsual($0) ? $0 : visit.tr("other ration") }
            return ActPaper(act: act, contract: paper.contract, contracts: paper.contracts)
        }
    }
}
