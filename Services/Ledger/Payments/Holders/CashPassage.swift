import Foundation
import Kernel
import Postgres
import Web

/// The way of cash that was taken from the desk to another bank account than its owner's. It counts as a payment between the two.
struct CashPassage: Sendable, Equatable {
    /// The caterer or agent. The other side is always the school.
    let holder: MoneyHolder
    /// Whether the holder's cash went to the school's account, and not the school's cash to the holder's.
    let isToSchool: Bool

    /// The value by which a form names it.
    var key: String { "\(isToSchool ? "from" : "to")-\(holder.organisation)" }

    /// Returns both directions for each caterer or agent who has an INN and is a holder on some day, the latest first.
    static func all(under terms: SupplyTerms) -> [CashPassage] {
        var seen: Set<String> = []
        // A holder who is entered as the school's payer would pay himself.
        let holders: [MoneyHolder] = ([SupplyTerms.beginning] + terms.changes).reversed().map { terms.holder(on: $0) }
            .filter { $0.kind != .school && $0.inn != nil && $0.inn != terms.itself.inn && seen.insert($0.organisation).inserted }
        return holders.flatMap { [CashPassage(holder: $0, isToSchool: false), CashPassage(holder: $0, isToSchool: true)] }
    }

    /// Reads the columns of `cash_deposit`; returns nil for cash that went to its owner's account.
    static func read(_ row: DatabaseRow) throws -> CashPassage? {
        guard let holder: MoneyHolder = try row["holder", as: JSON<MoneyHolder>?.self]?.value else { return nil }
        return try CashPassage(holder: holder, isToSchool: row["is_to_school"])
    }

    func title(_ visit: Visit) -> String {
        isToSchool
            ? visit.tr("Cash of %@, to the school's account", holder.name)
            : visit.tr("The school's cash, to the account of %@", holder.name)
    }
}
