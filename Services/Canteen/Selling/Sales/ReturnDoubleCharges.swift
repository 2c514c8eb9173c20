import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Returns the class's charge for a meal that a till has charged too, unless the cashier asked for a second portion.
///
/// This happens when the till could not warn the cashier: it was offline, or its program sells in one step. The till's
/// sale stands, because the till was told that it is paid. But if the budget or a subsidy paid more of the class's
/// charge than of the till's meal, that would shift the price to the family: then the class's charge stands, and the
/// meal is removed from the till's sale. Nothing is returned until both sales are paid, since either may still be
/// refused.
struct ReturnDoubleCharges: ScheduledJob {
    static let name = "double charges"
    let context: JobContext

    /// The reason stored with the sale; in Russian, since families read it and the accounts are kept in Russian.
    static let reason = "уже оплачено на кассе"
    static let reasonAtTill = "уже оплачено с классом"

    var pause: Duration { .seconds(2) }

    /// Notes the class's charges among the servings that a till's sale repeats. The caller holds `Serving.lock`.
    static func note(_ repeated: [Serving], tillSale: UUID, in transaction: borrowing Transaction) throws {
        let withClass = repeated.filter { $0.till == nil }.map(\.sale)
        guard !withClass.isEmpty else { return }
        try transaction.execute(
            """
            insert into double_charge (class_sale_id, till_sale_id) select id, \(tillSale) from unnest(\(withClass)) as charged (id)
            on conflict do nothing
            """)
    }

    /// - Returns: how many charges are being returned.
    func round(at _: Date) async throws -> Int {
        let ended = try await database.rows(
            """
            select c.person_id, c.id, t.id from double_charge d join sale c on c.id = d.class_sale_id join sale t on t.id = d.till_sale_id
            where c.state <> 'pending' and t.state <> 'pending'
            """, as: UUID.self, UUID.self, UUID.self)
        return try await Round.each("pupil", of: ended, id: { child, _, _ in child }, in: database) { child, classSale, tillSale in
            try await database.transaction { try settle(classSale, tillSale, of: child, in: $0) } ? 1 : 0
        }
    }

    private func settle(_ classSale: UUID, _ tillSale: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> Bool {
        try Serving.lock([child], in: transaction)
        let sales = try Sale.found("\(Sale.columns) where id = any(\([classSale, tillSale])) order by id for update", in: transaction)
        guard sales.allSatisfy({ $0.state != .pending }) else { return false }
        let isNoted = try transaction.execute("delete from double_charge where class_sale_id = \(classSale) and till_sale_id = \(tillSale)")
        guard isNoted == 1, sales.allSatisfy({ $0.state == .completed && $0.undoneBecause == nil }),
            let sale = sales.first(where: { $0.id == classSale }), let atTill = sales.first(where: { $0.id == tillSale })
        else { return false }
        if let meal = sale.meal.flatMap(MealKind.init), try isPaidBetter(sale, than: atTill, for: meal, in: transaction) {
            let anew = SellAnew(sale: atTill, without: meal, reason: Self.reasonAtTill, note: "the class was charged for the same meal")
            let (isDone, rest) = try anew.run(in: transaction, outbox: outbox)
            // Another meal of the same basket may be double too.
            if let rest { try transaction.execute("update double_charge set till_sale_id = \(rest) where till_sale_id = \(tillSale)") }
            return isDone
        }
        return try UndoSale.withdraw(sale, because: Self.reason, note: "a till has charged the same meal", in: transaction, outbox: outbox)
    }

    /// Whether budget and subsidies paid more of the class's charge than of the same meal at the till.
    ///
    /// False if the till's sale has had a refund, so that such a sale stays.
    private func isPaidBetter(_ sale: Sale, than atTill: Sale, for meal: MealKind, in transaction: borrowing Transaction) throws -> Bool {
        guard sale.fromBudget + sale.fromSubsidies > .zero else { return false }
        let budgets = try transaction.first(
            """
            select (select coalesce(sum(amount_kopecks), 0)::bigint from budget_part where sale_id = \(atTill.id) and meal = \(meal.rawValue))
            where not exists (select from attempt a join known_refund r on r.charge_id = a.charge_id where a.sale_id = \(atTill.id))
            """, as: Money.self)
        return budgets.map { sale.fromBudget + sale.fromSubsidies > $0 + atTill.fromSubsidies } ?? false
    }
}
