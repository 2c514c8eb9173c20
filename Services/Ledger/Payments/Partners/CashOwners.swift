import Foundation
import Kernel
import Postgres

/// Tells whose bank accounts the deposits from one school's desk may have reached.
struct CashOwners: Sendable {
    let terms: SupplyTerms
    /// The desk's days up to the last deposit; empty if the cash had only one owner by then.
    private let changes: [DeskBalance.Change]

    /// Takes one statement if the owner changed before one of the school's deposits without a passage, and otherwise none.
    init(of deposits: [CashDeposit], under terms: SupplyTerms, in tx: borrowing Transaction) throws {
        self.terms = terms
        let last: CashDeposit? = deposits.filter { $0.school == terms.school && $0.passage == nil }.max { $0.day < $1.day }
        guard let last, Self.hasChanged(before: last, under: terms) else {
            changes = []
            return
        }
        changes = try DeskBalance.changes(from: SupplyTerms.beginning, before: last.day + 1, at: terms.school, in: tx)
    }

    /// Returns the receiver that a deposit's passage names, or else every owner whose cash could be in the desk on the deposit's day.
    ///
    /// The oldest cash leaves first, so the day's opening balance consists of the latest receipts.
    func receivers(of deposit: CashDeposit) -> [MoneyHolder] {
        if let passage = deposit.passage { return [passage.isToSchool ? terms.itself : passage.holder] }
        var days: [Day] = changes.filter { $0.day == deposit.day && $0.came > .zero }.map(\.day)
        let earlier: [DeskBalance.Change] = changes.filter { $0.day < deposit.day }
        var left: Money = earlier.map(\.total).total
        for change in earlier.reversed() where left > .zero {
            if change.came > .zero { days.append(change.day) }
            left -= change.came - change.reversed
        }
        let owners: [MoneyHolder] = (days.isEmpty ? [deposit.day] : days).map {
            DeskOwner.owner(on: $0, by: deposit.deskOwners, under: terms)
        }
        return owners.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    private static func hasChanged(before deposit: CashDeposit, under terms: SupplyTerms) -> Bool {
        let days: [Day] = ([SupplyTerms.beginning] + terms.changes + deposit.deskOwners.map(\.startsOn)).filter { $0 <= deposit.day }
        return Set(days.map { DeskOwner.owner(on: $0, by: deposit.deskOwners, under: terms).organisation }).count > 1
    }
}
