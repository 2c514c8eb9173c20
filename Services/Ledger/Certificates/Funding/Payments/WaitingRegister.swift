import Foundation
import Kernel
import Postgres
import Web

/// A monthly register that waits for its payer, as his first page lists it.
struct WaitingRegister: Equatable, Sendable {
    enum Step: Equatable, Sendable {
        case payAdvance
        case correct(Money)
        case close
        case pay(Money)
        case takeBack(Money)
    }

    let parties: RegisterParties
    let month: Month
    let step: Step

    /// Returns all that waits for a payer today, the oldest month first.
    static func all(of payer: UUID, on today: Day, in tx: borrowing Transaction) throws -> [WaitingRegister] {
        let thisMonth = Month(of: today)
        let accounts: [RegisterParties: RegisterAccount] = try RegisterAccount.all(of: payer, in: tx)
        let differences: [ChangeAfterClosing] =
            try accounts.isEmpty ? [] : ChangeAfterClosing.all(of: payer, with: nil, in: tx)
        let changes: [UUID: [ChangeAfterClosing]] = Dictionary(grouping: differences, by: \.organisationID)
        var waiting: [WaitingRegister] = []
        for (parties, account) in accounts {
            if let changed = changes[parties.organisation], let open = account.firstOpenMonth {
                waiting.append(Self(parties: parties, month: open, step: .correct(changed.map(\.amount).total)))
            }
            for (month, balance) in account.balances where balance.left != .zero {
                let step: Step = balance.left > .zero ? .pay(balance.left) : .takeBack(-balance.left)
                waiting.append(Self(parties: parties, month: month, step: step))
            }
        }
        let open: [RegisterParties: Month] = try CloseRegister.firstOpenMonths(of: payer, with: nil, in: tx)
        for (parties, month) in open where month < thisMonth && changes[parties.organisation] == nil {
            waiting.append(Self(parties: parties, month: month, step: .close))
        }
        if !open.isEmpty, today >= MonthlyRegister.advanceDay(of: thisMonth) {
            for parties in try advanced(by: payer, in: thisMonth, tx)
            where (accounts[parties]?.paid(for: thisMonth) ?? .zero) == .zero {
                waiting.append(Self(parties: parties, month: thisMonth, step: .payAdvance))
            }
        }
        return waiting.sorted { ($0.month, $0.parties.organisation.text) < ($1.month, $1.parties.organisation.text) }
    }

    /// Returns the accounts that ask for an advance in a month.
    private static func advanced(
        by payer: UUID, in month: Month, _ transaction: borrowing Transaction
    ) throws -> [RegisterParties] {
        try transaction.rows(
            """
            select o.organisation_id
            from (
                select distinct organisation_id from funding_month
                where register_id = \(payer) and month = \(month.first)
            ) o
            cross join lateral (
                select from funding_month m
                where m.organisation_id = o.organisation_id and m.month = \(month.first) and m.register_id = \(payer)
                    and \(MonthlyRegister.isLine) and \(MonthlyRegister.advanced(in: month)) > 1
                limit 1
            ) asked
            """, as: UUID.self
        ).map { RegisterParties(payer: payer, organisation: $0) }
    }

    /// Returns what the payer has to do.
    func words(_ visit: Visit) -> String {
        switch step {
        case .payAdvance: visit.tr("pay the advance")
        case .correct(let amount): visit.tr("carry changes forward: %@", visit.money(amount))
        case .close: visit.tr("close the register")
        case .pay(let amount): visit.tr("pay %@", visit.money(amount))
        case .takeBack(let amount): visit.tr("overpaid by %@", visit.money(amount))
        }
    }
}
