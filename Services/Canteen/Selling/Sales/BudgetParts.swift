import Events
import Foundation
import Kernel
import Postgres

/// Stores the budget's part and the accounting month of each transaction from Ledger's answers.
///
/// Answers may arrive twice and in any order.
enum BudgetParts {
    private struct Told {
        let movement: UUID
        let sale: UUID
        let part: BudgetPart
        let month: Day?
    }

    static func remember(_ charges: [ChargeAccepted], in transaction: borrowing Transaction) throws {
        let told = charges.flatMap { one in
            (one.budget ?? []).map { Told(movement: one.chargeID, sale: one.saleID, part: $0, month: one.month) }
        }
        try store(told, sign: 1, in: transaction)
    }

    /// Stores the month and the budget's and subsidy's sums from answers that completed no sale.
    ///
    /// Such a sale was given up meanwhile, or is charged again after Ledger lost the charge.
    static func rememberLate(_ charges: [ChargeAccepted], in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            with said as (
                select * from unnest(\(charges.map(\.chargeID)), \(charges.map(\.month)), \(charges.map(\.fromBudget)),
                    \(charges.map { $0.subsidised ?? .zero })) as said (id, month, budget, subsidy)
            ), booked as (
                update attempt a set month = said.month from said where a.charge_id = said.id and a.charge_id = any(\(charges.map(\.chargeID)))
                returning a.sale_id, a.state, said.budget, said.subsidy
            )
            update sale set budget_kopecks = booked.budget, subsidy_kopecks = booked.subsidy
            from booked where sale.id = booked.sale_id and booked.state = 'accepted'
            """)
    }

    static func remember(_ withdrawn: ChargeWithdrawn, in transaction: borrowing Transaction) throws {
        guard withdrawn.wasPosted else { return try forget(withdrawn.chargeID, in: transaction) }
        try transaction.execute("update attempt set withdrawn_in = \(withdrawn.month) where charge_id = \(withdrawn.chargeID)")
        let told = (withdrawn.budget ?? []).map {
            Told(movement: reversal(of: withdrawn.chargeID), sale: withdrawn.saleID, part: $0, month: withdrawn.month)
        }
        try store(told, sign: -1, in: transaction)
        if !told.isEmpty { try ChargeFreedMeals.note(told.map(\.part.meal), of: withdrawn.saleID, in: transaction) }
    }

    static func remember(_ refunds: [RefundPosted], in transaction: borrowing Transaction) throws {
        let told = refunds.flatMap { one in
            (one.budget ?? []).map { Told(movement: one.refundID, sale: one.saleID, part: $0, month: one.month) }
        }
        try store(told, sign: -1, in: transaction)
    }

    /// Stores a recount's corrections. One that a restored Ledger has posted anew replaces the one that it lost.
    static func remember(_ recount: MealsRecounted, in transaction: borrowing Transaction) throws {
        let all: [MealCorrection] = recount.corrections
        let ids: [UUID] = all.map(\.correctionID)
        try transaction.execute("delete from budget_part where movement_id = any(\(ids))")
        try transaction.execute(
            """
            insert into known_correction
                (correction_id, charge_id, sale_id, month, budget_kopecks, subsidy_kopecks, posted_at)
            select told.*, \(recount.at)
            from unnest(\(ids), \(all.map(\.chargeID)), \(all.map(\.saleID)), \(all.map(\.month)),
                \(all.map { $0.claimed.amount - $0.returned.amount }), \(all.map { -$0.subsidies }))
                as told (id, charge_id, sale_id, month, budget, subsidy)
            where exists (select from sale where id = told.sale_id offset 0)
            on conflict (correction_id) do update set month = excluded.month, posted_at = excluded.posted_at,
                budget_kopecks = excluded.budget_kopecks, subsidy_kopecks = excluded.subsidy_kopecks
            """)
        func told(_ parts: KeyPath<MealCorrection, [BudgetPart]>) -> [Told] {
            all.flatMap { one in
                one[keyPath: parts].map { Told(movement: one.correctionID, sale: one.saleID, part: $0, month: one.month) }
            }
        }
        try store(told(\.claimed), sign: 1, in: transaction)
        try store(told(\.returned), sign: -1, in: transaction)
    }

    /// Deletes the budget parts, corrections and month of a charge that Ledger does not have, for example after a restore.
    static func forget(_ charge: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            with corrections as (
                delete from known_correction
                where sale_id = (select sale_id from attempt where charge_id = \(charge)) and charge_id = \(charge)
                returning correction_id
            ), lost as (
                delete from budget_part
                where movement_id = any(\([charge, reversal(of: charge)])::uuid[] || array(select correction_id from corrections))
            )
            update attempt set month = null, withdrawn_in = null where charge_id = \(charge) and month is not null
            """)
    }

    /// Returns the id that Ledger gives to a charge's reversal.
    private static func reversal(of charge: UUID) -> UUID { .derived(from: charge, "reversal") }

    /// Stores budget parts with the given sign, skipping those of unknown sales, whose charges `unknown_charge` lists.
    private static func store(_ told: [Told], sign: Int, in transaction: borrowing Transaction) throws {
        guard !told.isEmpty else { return }
        try transaction.executeLater(
            """
            insert into budget_part (movement_id, sale_id, school_id, person_id, category_id, day, meal, amount_kopecks, month)
            select told.movement_id, s.id, s.school_id, s.person_id, told.category_id, s.day, told.meal, told.amount,
                coalesce(told.month, date_trunc('month', s.day::timestamp)::date)
            from unnest(\(told.map(\.movement)), \(told.map(\.sale)), \(told.map(\.part.categoryID)), \(told.map(\.part.meal)),
                \(told.map { $0.part.amount * sign }), \(told.map(\.month))) as told (movement_id, sale_id, category_id, meal, amount, month)
            cross join lateral (select id, school_id, person_id, day from sale where id = told.sale_id offset 0) s
            on conflict do nothing
            """)
    }
}

extension ChargeAccepted {
    var fromBudget: Money { budget?.amount ?? .zero }
}
