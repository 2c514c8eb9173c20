import Foundation
import Kernel
import Postgres

extension HeldSchools {
    /// Sets aside the caterer's lines that bring cash from these schools' desks to his account. The caller holds `lockRegisters`.
    ///
    /// The lines stay his, so no school reads their payers. See `CashDeposit.claimLines` for `isNew`.
    func claimDeposits(in tx: borrowing Transaction, at now: Date, isNew: (CashDeposit, StatementNumbers.Key) -> Bool) throws {
        let waiting: [CashDeposit] = try CashDeposit.unmatchedWithHolders(at: terms.map(\.school), in: tx)
        var owners: [CashOwners] = []
        for school in terms { owners.append(try CashOwners(of: waiting, under: school, in: tx)) }
        let deposits: [CashDeposit] = waiting.filter { deposit in owners.contains { mayHaveReceived(deposit, among: $0) } }
        try CashDeposit.claimLines(for: deposits, of: owners, keptBy: caterer, in: tx, at: now, isNew: isNew)
    }

    private func mayHaveReceived(_ deposit: CashDeposit, among owners: CashOwners) -> Bool {
        let own: SupplyTerms = owners.terms
        guard own.school == deposit.school else { return false }
        if let inn = deposit.passage?.holder.inn {
            return own.contracts.contains { $0.caterer == caterer && $0.supplier?.details.inn == inn }
        }
        let days: [Day] = ([SupplyTerms.beginning] + own.changes).filter { own.holdingCaterer(on: $0) == caterer }
        let held: Set<String> = Set(days.map { own.holder(on: $0).organisation })
        return owners.receivers(of: deposit).contains { held.contains($0.organisation) }
    }
}
