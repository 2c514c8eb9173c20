import Foundation
import Kernel
import Postgres
import Tables

/// Tells what a statement changes in the comparison with the bank, for its preview and its result.
struct StatementReview {
    private let school: UUID
    private let today: Day
    private let known: Int
    /// The subjects of the differences that were there before.
    private let earlier: Set<String>
    private let strangers: [StatementPayee]

    /// Reads what is known before the statement is brought in.
    init(before statement: BankStatement, at school: UUID, on today: Day, in tx: borrowing Transaction) throws {
        self.school = school
        self.today = today
        earlier = Set(try BankAgreement(of: school, on: today, in: tx)?.differences.map(\.subject) ?? [])
        known = try Self.countFacts(of: school, in: tx)
        let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
        var parties: [BankParty] = (terms.payers + terms.suppliers).map(\.party.details) + terms.holders.compactMap(\.agent)
        if let paidInto = terms.paidInto { parties.append(paidInto) }
        let owners: [StatementPayee] =
            try parties.map { StatementPayee(account: $0.account, inn: $0.inn) } + BankChain.all(of: school, in: tx).map(\.owner)
        strangers = Set(statement.periods.map(\.owner)).filter { owner in owners.allSatisfy(owner.contradicts) }.sorted()
    }

    func hasAddedFacts(in tx: borrowing Transaction) throws -> Bool { try Self.countFacts(of: school, in: tx) != known }

    /// Returns the warnings of unknown owners, and the first differences that the statement brings or whose orders it pays.
    func remarks(paying orders: Set<UUID>, in tx: borrowing Transaction) throws -> [Sentence] {
        let warnings: [Sentence] = strangers.map {
            Sentence(
                "Account %@ (INN %@) is in none of the school's bank details. Check that this is the right statement.", $0.account,
                $0.inn.isEmpty ? "—" : $0.inn)
        }
        let open: [BankDifference] = try BankAgreement(of: school, on: today, in: tx)?.open ?? []
        let own: [BankDifference] = open.filter { !earlier.contains($0.subject) || $0.order.map(orders.contains) == true }
        return warnings + own.filter { $0.kind != .lateStatement }.prefix(10).map(\.sentence)
    }

    private static func countFacts(of school: UUID, in tx: borrowing Transaction) throws -> Int {
        try tx.first(
            """
            select (select count(*) from bank_period where school_id = \(school))
                + (select count(*) from bank_debit where school_id = \(school))
                + (select count(*) from holder_order o join register_decision d on d.order_id = o.id
                    where o.other_school_id = \(school) and o.cancelled_at is null)
                + (select count(*) from register_decision where school_id = \(school) and order_id is not null)
            """, as: Int.self) ?? 0
    }
}
