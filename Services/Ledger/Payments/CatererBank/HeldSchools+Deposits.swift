import Foundation
import Kernel
import Postgres

extension HeldSchools {
    /// Sets aside the caterer's lines that bring cash from these schools' desks to his account. The caller holds `lockRegisters`.
    ///
    /// The lines stay his, so no school reads their payers. See `CashDeposit.claimLines` for `isNew`.
    func claimDeposits(in tx: borrowing Transaction, at now: Date, isNew: (CashDeposit, StatementNumbers.Key) -> Bool) throws {
        let deposits: [CashDeposit] = try CashDeposit.unmatchedWithHolders(at: terms.map(\.school), in: tx).filter(hasReceived)
        try CashDeposit.claimLines(for: deposits, under: terms, keptBy: caterer, in: tx, at: now, isNew: isNew)
    }

    private func hasReceived(_ deposit: CashDeposit) -> Bool {
        guard let inn = deposit.passage?.holder.inn else { return holds(deposit.school, on: deposit.day) }
        return terms(of: deposit.school)?.contracts.contains { $0.caterer == caterer && $0.supplier?.details.inn == inn } == true
    }
}
