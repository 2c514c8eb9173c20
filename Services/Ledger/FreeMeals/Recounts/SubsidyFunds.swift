import Foundation
import Kernel
import Postgres

/// The subsidies that can still pay for some children's meals, while a recount gives to them and takes from them.
struct SubsidyFunds {
    private struct Fund {
        let id: UUID
        let term: ClosedRange<Day>
        let paysFor: String
        var balance: Money
    }

    /// By the child's account; the one that ends first is spent first.
    private var funds: [UUID: [Fund]]

    init(of accounts: [UUID], in transaction: borrowing Transaction) throws {
        let found: [(UUID, [Fund])] = try transaction.records(
            """
            select meals_id, id, valid_from, valid_until, pays_for, balance from subsidy
            where meals_id = any(\(accounts)) and ended_at is null and ended_by is null and valid_from <= valid_until
            order by valid_until, id
            """
        ) { row in
            let first: Day = try row["valid_from"]
            let last: Day = try row["valid_until"]
            let fund = try Fund(id: row["id"], term: first...last, paysFor: row["pays_for"], balance: row["balance"])
            return try (row["meals_id", as: UUID.self], [fund])
        }
        funds = Dictionary(found, uniquingKeysWith: +)
    }

    /// Returns what each subsidy gains when the budget pays more of a charge, or loses when it pays less.
    ///
    /// Subsidies pay before the family, and get money back after it (AC-08).
    mutating func share(_ more: Money, of charge: StandingCharge, paidBy payers: [StandingCharge.Payer]) -> [UUID: Money] {
        var own: [Fund] = funds[charge.accountID] ?? []
        var shares: [UUID: Money] = [:]
        var rest: Money = more.absolute
        if more > .zero {
            for payer in payers {
                let back: Money = min(rest, payer.paid)
                rest -= back
                if payer.place == .subsidy { shares[payer.accountID] = back }
            }
        } else {
            for fund in own where fund.term.contains(charge.businessDay) && ["any", charge.purchase].contains(fund.paysFor) {
                let taken: Money = min(rest, fund.balance)
                rest -= taken
                shares[fund.id] = -taken
            }
        }
        for index in own.indices { own[index].balance += shares[own[index].id] ?? .zero }
        funds[charge.accountID] = own
        return shares.filter { $0.value != .zero }
    }
}
