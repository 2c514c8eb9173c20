import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What Ledger says about a charge ends the attempt, and the attempt ends the sale.
///
/// A whole batch is applied at once. Answers may come twice and late: an attempt leaves `asked` or `withdrawing` once.
enum WhenLedgerAnswers {
    /// The money is taken: the sale is complete, unless it was given up meanwhile; then the withdrawal that is under way
    /// will take the charge back.
    static func accepted(
        _ answers: [Received<ChargeAccepted>], in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let events = answers.map(\.event)
        let charges = events.map(\.chargeID)
        try lock(events.map(\.saleID), in: transaction)
        let sold: [(sale: Sale, by: UUID?)] = try transaction.records(
            """
            with said as (
                select * from unnest(\(charges), \(events.map(\.saleID)), \(events.map(\.personID)), \(events.map(\.account.schoolID)),
                    \(events.map(\.day)), \(events.map(\.amount)), \(events.map(\.what)), \(events.map(\.postedAt)),
                    \(events.map(\.month)), \(events.map(\.fromBudget)), \(events.map { $0.subsidised ?? .zero }))
                    as said (id, sale_id, person_id, school_id, day, amount, what, posted_at, month, budget, subsidy)
            ), strange as (
                insert into unknown_charge (id, sale_id, person_id, school_id, day, amount_kopecks, what, charged_at)
                select id, sale_id, person_id, school_id, day, amount, what, posted_at from said
                where not exists (select from attempt known where known.charge_id = said.id)
                on conflict (id) do nothing
            ), ended as (
                update attempt set state = 'accepted', charged_on = said.day, charged_kopecks = said.amount, charged_at = said.posted_at,
                    month = said.month
                from said, sale asked
                where charge_id = any(\(charges)) and charge_id = said.id and attempt.state = 'asked' and asked.id = attempt.sale_id
                    and asked.state = 'pending'
                returning attempt.sale_id, said.budget, said.subsidy
            )
            update sale set state = 'completed', budget_kopecks = ended.budget, subsidy_kopecks = ended.subsidy
            from ended where id = ended.sale_id and id = any(\(events.map(\.saleID)))
            returning \(Sale.list), sold_by
            """
        ) { try (Sale(row: $0), $0["sold_by"]) }
        let sales: [Sale] = sold.map(\.sale)
        try BudgetParts.remember(events, in: transaction)
        if sales.count < events.count {
            let completed = Set(sales.map(\.id))
            let late = events.filter { !completed.contains($0.saleID) }
            try SaleDifference.settle(chargedAgain: late, in: transaction)
            try BudgetParts.rememberLate(late, in: transaction)
        }
        guard !sales.isEmpty else { return }
        CanteenNews.salesEnded.note(sales.map(\.id))
        transaction.afterCommit { AwaitedSale.hand(completed: sales) }
        let charge = Dictionary(answers.map { ($0.event.saleID, $0.event) }, uniquingKeysWith: { first, _ in first })
        try outbox.publish(
            sold.compactMap { sale, seller in
                charge[sale.id].map {
                    SaleCompleted(
                        saleID: sale.id, personID: sale.personID, schoolID: sale.schoolID, amount: sale.amount,
                        kind: sale.kind, meal: sale.meal, items: sale.items, tillID: sale.tillID, tillName: sale.tillName,
                        soldAt: sale.soldAt, day: sale.day, chargeID: $0.chargeID, fromBudget: $0.budget?.amount,
                        fromSubsidies: $0.subsidised, by: sale.isConfirmedMeal ? nil : seller)
                }
            }, in: transaction)
    }

    /// There is no money, the limit is reached, or it is too late: the sale is refused with a reason to read aloud.
    static func declined(
        _ answer: Received<ChargeDeclined>, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let event = answer.event
        try lock([event.saleID], in: transaction)
        let ended = try transaction.execute(
            """
            update attempt set state = 'declined'
            where charge_id = \(event.chargeID) and state in ('asked', 'withdrawing')
            """)
        guard ended == 1 else { return }
        try BudgetParts.forget(event.chargeID, in: transaction)
        // A Ledger that has lost a charge may decline it while the cashier takes the sale back.
        if try undo(event.saleID, at: event.at, in: transaction, outbox: outbox) { return }
        try refuse(
            event.saleID, reason: event.reason, available: event.available, limitLeft: event.limitLeft, at: event.at,
            in: transaction, outbox: outbox)
    }

    /// The charge was withdrawn: no money moved, or what moved is back.
    static func withdrawn(
        _ answer: Received<ChargeWithdrawn>, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let event = answer.event
        try lock([event.saleID], in: transaction)
        try SaleDifference.settle([event.chargeID], [.notReturned, .undone], in: transaction)
        try BudgetParts.remember(event, in: transaction)
        let ended = try transaction.execute(
            "update attempt set state = 'withdrawn' where charge_id = \(event.chargeID) and state = 'withdrawing'")
        guard ended == 1 else { return }
        if try undo(event.saleID, at: event.at, in: transaction, outbox: outbox) { return }
        try refuse(
            event.saleID, reason: .withdrawn, available: nil, limitLeft: nil, at: event.at, in: transaction, outbox: outbox)
    }

    /// What a cashier took back is none any more.
    ///
    /// - Returns: false for a sale that never was one.
    private static func undo(_ sale: UUID, at: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Bool {
        let undone = try Sale.found(
            """
            update sale set state = 'undone' where id = \(sale) and state = 'completed' and undone_because is not null
            returning \(Sale.list)
            """, in: transaction)
        CanteenNews.salesEnded.note(undone.map(\.id))
        try outbox.publish(
            undone.map {
                SaleUndone(
                    saleID: $0.id, personID: $0.personID, schoolID: $0.schoolID, amount: $0.amount, items: $0.items,
                    reason: $0.undoneBecause ?? "", tillName: $0.tillName, at: at, day: $0.day,
                    fromBudget: $0.fromBudget > .zero ? $0.fromBudget : nil,
                    fromSubsidies: $0.fromSubsidies > .zero ? $0.fromSubsidies : nil)
            }, in: transaction)
        return !undone.isEmpty
    }

    /// Sales before attempts, always, so that no two wait for each other.
    private static func lock(_ sales: [UUID], in transaction: borrowing Transaction) throws {
        try transaction.executeLater("select from sale where id = any(\(sales)) order by id for update")
    }

    private static func refuse(
        _ sale: UUID, reason: DeclineReason, available: Money?, limitLeft: Money?, at: Date,
        in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let refused = try Sale.found(
            """
            update sale set state = 'refused', reason = \(reason.rawValue), available_kopecks = \(available),
                limit_left_kopecks = \(limitLeft)
            where id = \(sale) and state = 'pending'
            returning \(Sale.list)
            """, in: transaction)
        CanteenNews.salesEnded.note(refused.map(\.id))
        let fromBudget: Money? = try refused.isEmpty ? nil : Coverage.budgetPart(ofRefused: sale, in: transaction)
        try outbox.publish(
            refused.map {
                SaleRefused(
                    saleID: $0.id, personID: $0.personID, schoolID: $0.schoolID, amount: $0.amount, reason: reason,
                    items: $0.items, tillName: $0.tillName, at: at, day: $0.day, kind: $0.kind, fromBudget: fromBudget)
            }, in: transaction)
    }

    /// What the till may show beside a name: the account as last heard.
    ///
    /// - Parameter accounts: each with the epoch under which Ledger told it.
    static func remember(
        _ accounts: [(state: AccountState, epoch: Int64)], rule: VersionRule = .newer, in transaction: borrowing Transaction
    ) throws {
        // The newest state of each account; a batch may bring several.
        var newest: [UUID: (state: AccountState, version: Int64)] = [:]
        for (state, epoch) in accounts {
            let version = Received(AccountChanged(account: state), id: state.accountID, epoch: epoch).version
            if (newest[state.personID]?.version ?? -1) < version { newest[state.personID] = (state, version) }
        }
        let sorted = newest.values.sorted { $0.state.personID.uuidString < $1.state.personID.uuidString }
        let states = sorted.map(\.state)
        guard !states.isEmpty else { return }
        try transaction.executeLater(
            """
            insert into account_hint as known
                (person_id, balance_kopecks, held_kopecks, daily_limit_kopecks, spent_kopecks, day, is_open, version,
                    school_id, account_number)
            select * from unnest(\(states.map(\.personID)), \(states.map(\.balance)),
                \(states.map { $0.held ?? .zero }), \(states.map(\.dailyLimit)), \(states.map(\.spentToday)),
                \(states.map(\.day)), \(states.map(\.isOpen)), \(sorted.map(\.version)),
                \(states.map(\.schoolID)), \(states.map(\.accountNumber)))
            on conflict (person_id) do update set balance_kopecks = excluded.balance_kopecks, held_kopecks = excluded.held_kopecks,
                daily_limit_kopecks = excluded.daily_limit_kopecks, spent_kopecks = excluded.spent_kopecks,
                day = excluded.day, is_open = excluded.is_open, version = excluded.version, heard_at = now(),
                school_id = excluded.school_id, account_number = excluded.account_number
            where excluded.version \(rule.comparison) known.version
            """)
    }
}
