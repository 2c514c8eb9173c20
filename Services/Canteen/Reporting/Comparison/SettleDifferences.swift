import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Acts on one report of Ledger's: settles what can be settled and lists the rest for the accountant.
///
/// Money moves only by the two ordinary commands, under ids that follow from the sale. Ledger decides each id once and pays a sale once, so
/// nothing here can move money twice, however often it runs.
struct SettleDifferences {
    let queried: SalesComparison.Queried
    let report: ChargesReported
    let outbox: Outbox

    /// The reason stored with an undone sale; in Russian, since families read it and the accounts are kept in Russian.
    private static let undoneBecause = "отменена до сбоя базы данных"

    /// An attempt with its sale, locked.
    private struct Attempted {
        let chargeID: UUID
        let number: Int
        let sale: Sale
        let soldBy: UUID?
        let isOffline: Bool
        /// The day on which Ledger had posted the charge.
        let chargedOn: Day?

        var what: String { Basket.Priced(items: sale.items, amount: sale.amount, meal: nil, goods: []).description }
    }

    func run(in transaction: borrowing Transaction) throws {
        let charges = Dictionary(report.charges.map { ($0.chargeID, $0) }, uniquingKeysWith: { first, _ in first })
        let verdicts = queried.attempts.map { (attempt: $0, verdict: $0.verdict(given: charges[$0.chargeID])) }
        let open = verdicts.filter { $0.verdict != .agrees && $0.verdict != .waits }
        // Sales first and in their order, as when Ledger answers.
        _ = try transaction.rows("select id from sale where id = any(\(open.map(\.attempt.saleID))) order by id for update", as: UUID.self)
        try SaleDifference.settle(
            verdicts.filter { $0.verdict == .agrees }.map(\.attempt.chargeID), SaleDifference.Kind.allCases.filter { $0 != .notPaid },
            in: transaction)
        for (attempt, verdict) in open {
            // One that has changed since the query is left to the next comparison.
            guard let attempted = try unchanged(attempt, in: transaction) else { continue }
            try act(on: verdict, attempted, charges[attempt.chargeID], in: transaction)
        }
        try listUnknown(charges, in: transaction)
    }

    private func unchanged(_ attempt: ComparedAttempt, in transaction: borrowing Transaction) throws -> Attempted? {
        let row = try transaction.first(
            """
            select a.number, s.sold_by, s.is_offline, a.charged_on from attempt a join sale s on s.id = a.sale_id
            where a.charge_id = \(attempt.chargeID) and a.state = \(attempt.state.rawValue)
            """, as: Int.self, UUID?.self, Bool.self, Day?.self)
        guard let (number, soldBy, isOffline, chargedOn) = row, let sale = try Sale.sale(attempt.saleID, in: transaction) else {
            return nil
        }
        return Attempted(chargeID: attempt.chargeID, number: number, sale: sale, soldBy: soldBy, isOffline: isOffline, chargedOn: chargedOn)
    }

    private func act(
        on verdict: ComparedAttempt.Verdict, _ attempted: Attempted, _ reported: ReportedCharge?, in transaction: borrowing Transaction
    ) throws {
        let sale = attempted.sale
        switch verdict {
        case .agrees, .waits: break
        case .repeatCharge:
            try charge(attempted, number: attempted.number, eatenOn: attempted.isOffline ? sale.day : nil, in: transaction)
        case .repeatWithdrawal:
            try withdraw(attempted, in: transaction)
        case .chargeAgain, .chargeByNewAttempt:
            try chargeAgain(attempted, byNewAttempt: verdict == .chargeByNewAttempt, in: transaction)
        case .withdraw:
            try note(.notReturned, attempted, amount: reported?.amount, in: transaction)
            try withdraw(attempted, in: transaction)
        case .undo, .giveUp:
            // Ledger's answer then ends the sale as it ends any other.
            try transaction.execute("update attempt set state = 'withdrawing' where charge_id = \(attempted.chargeID)")
            if verdict == .undo { try transaction.execute("update sale set undone_because = \(Self.undoneBecause) where id = \(sale.id)") }
            try note(verdict == .undo ? .undone : .notPaid, attempted, in: transaction)
            try withdraw(attempted, in: transaction)
        case .otherAmount:
            try note(.otherAmount, attempted, amount: reported?.amount, in: transaction)
        }
    }

    /// Sends a lost charge again, to be posted whatever the balance, since the child has eaten.
    ///
    /// If a refund was lost with the charge, it only records a difference: the family was promised that money.
    private func chargeAgain(_ attempted: Attempted, byNewAttempt: Bool, in transaction: borrowing Transaction) throws {
        let sale = attempted.sale
        let isRefunded = try transaction.first(
            "select exists (select from known_refund where charge_id = \(attempted.chargeID))", as: Bool.self)
        guard isRefunded != true else { return try note(.refunded, attempted, in: transaction) }
        try BudgetParts.forget(attempted.chargeID, in: transaction)
        var number = attempted.number
        if byNewAttempt {
            number = 1 + (try transaction.first("select max(number) from attempt where sale_id = \(sale.id)", as: Int.self) ?? number)
            try transaction.execute("update attempt set state = 'declined' where charge_id = \(attempted.chargeID)")
            // Accepted from the start: the sale stays completed, and the difference is open until Ledger has answered.
            try transaction.execute(
                """
                insert into attempt (charge_id, sale_id, number, state, charged_on, charged_kopecks, charged_at)
                select \(Attempt.chargeID(of: sale.id, number: number)), sale_id, \(number), 'accepted', charged_on, charged_kopecks, charged_at
                from attempt where charge_id = \(attempted.chargeID)
                """)
        }
        try note(.notCharged, attempted, chargeID: Attempt.chargeID(of: sale.id, number: number), in: transaction)
        try charge(attempted, number: number, eatenOn: attempted.chargedOn ?? sale.day, in: transaction)
    }

    private func charge(_ attempted: Attempted, number: Int, eatenOn: Day?, in transaction: borrowing Transaction) throws {
        let sale = attempted.sale
        let allowance = try attempted.isOffline ? KnownAllowance.id(of: sale.personID, on: sale.day, in: transaction) : nil
        let meals = try SoldMeals.of(sale.id, in: transaction)
        let charge = Charge(
            chargeID: Attempt.chargeID(of: sale.id, number: number), saleID: sale.id, attempt: number, personID: sale.personID,
            amount: sale.amount, kind: sale.kind, what: attempted.what, tillID: sale.tillID, by: attempted.soldBy, soldAt: sale.soldAt,
            offlineDay: eatenOn, allowanceID: allowance, mealDay: sale.day, portions: meals.portions, benefit: meals.benefit,
            schoolID: sale.schoolID)
        try markAsked(charge.chargeID, in: transaction)
        try outbox.publish(charge, in: transaction)
    }

    private func withdraw(_ attempted: Attempted, in transaction: borrowing Transaction) throws {
        try markAsked(attempted.chargeID, in: transaction)
        try outbox.publish(
            WithdrawCharge(
                chargeID: attempted.chargeID, saleID: attempted.sale.id, attempt: attempted.number, personID: attempted.sale.personID,
                reason: "sales were compared with charges"),
            in: transaction)
    }

    /// Sets an attempt's `asked_at` to now, so that the next comparison covers it again.
    private func markAsked(_ charge: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("update attempt set asked_at = now() where charge_id = \(charge)")
    }

    private func note(
        _ kind: SaleDifference.Kind, _ attempted: Attempted, chargeID: UUID? = nil, amount: Money? = nil,
        in transaction: borrowing Transaction
    ) throws {
        let sale = attempted.sale
        try SaleDifference(
            kind: kind, saleID: sale.id, chargeID: chargeID ?? attempted.chargeID, personID: sale.personID, schoolID: sale.schoolID,
            day: sale.day, what: attempted.what, amount: amount ?? sale.amount
        ).save(in: transaction)
    }

    /// Lists for the accountant the posted charges that have no attempt, and settles those that no longer differ.
    ///
    /// An attempt is committed before its charge is sent, so such a charge is a sale that Canteen has lost. The child
    /// has probably eaten, so the money is not returned.
    private func listUnknown(_ charges: [UUID: ReportedCharge], in transaction: borrowing Transaction) throws {
        let posted = report.charges.filter { $0.state == .posted }
        let attempted: [UUID] = try transaction.rows(
            "select charge_id from attempt where charge_id = any(\(posted.map(\.chargeID)))", as: UUID.self)
        let known = Set(attempted)
        for charge in posted where !known.contains(charge.chargeID) {
            guard let school = charge.schoolID else { continue }
            try transaction.execute(
                """
                insert into unknown_charge (id, sale_id, person_id, school_id, day, amount_kopecks, what, charged_at)
                values (\(charge.chargeID), \(charge.saleID), \(charge.personID), \(school), \(charge.day), \(charge.amount), \(charge.what),
                    \(charge.decidedAt))
                on conflict (id) do nothing
                """)
            try SaleDifference(
                kind: .unknownSale, saleID: charge.saleID, chargeID: charge.chargeID, personID: charge.personID, schoolID: school,
                day: charge.day, what: charge.what, amount: charge.amount
            ).save(in: transaction)
        }
        // A till has sent the sale again, or Ledger has lost the charge too.
        let gone = queried.unknownCharges.filter { known.contains($0) || charges[$0]?.state != .posted }
        try transaction.execute("delete from unknown_charge where id = any(\(gone))")
        try SaleDifference.settle(gone, [.unknownSale], in: transaction)
    }
}
