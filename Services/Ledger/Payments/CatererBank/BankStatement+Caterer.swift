import Directory
import Events
import Foundation
import Kernel
import Postgres
import Tables

extension BankStatement {
    /// Returns why these schools may not load it: it is the statement of their caterer, whose own accountant reads its payers (CT-6).
    func refusalAsCaterers(at schools: [UUID], in tx: borrowing Transaction) throws -> Sentence? {
        let payees: Set<StatementPayee> = Set(lines.map(\.payee))
        let caterers: [UUID] = try tx.rows(
            "select distinct caterer_id from \(SupplyTerms.links) link where school_id = any(\(schools))", as: UUID.self)
        for caterer in caterers {
            // His accountant can settle nothing at a school whose money he never holds.
            let held: [SupplyTerms] = try HeldSchools(of: caterer, in: tx).terms.filter { schools.contains($0.school) }
            let own: [BankParty] = held.flatMap(\.contracts).filter { $0.caterer == caterer }.compactMap { $0.supplier?.details }
            guard let party = own.first(where: { party in payees.contains { $0.names(party) } }),
                try Self.hasAccountant(caterer, in: tx)
            else { continue }
            return Sentence("This is the statement of the caterer %@. His accountant loads it for all his schools.", party.name)
        }
        return nil
    }

    /// Asks for the role alone, because Ledger keeps no records of people.
    private static func hasAccountant(_ caterer: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            """
            select true from \(Directory.rolesHeld) held
            where held.school_id = \(caterer) and held.role = \(Role.catererAccountant.rawValue) limit 1
            """, as: Bool.self) ?? false
    }
}

extension StatementPayee {
    /// The INN decides where both have one, because organisations share an account at the Treasury.
    fileprivate func names(_ party: BankParty) -> Bool {
        inn.isEmpty || party.inn.isEmpty ? !account.isEmpty && account == party.account : inn == party.inn
    }
}
