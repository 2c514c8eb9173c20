import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Charges a meal anew to the budget when the sale that had used up the day's rate is undone, so the family is repaid.
///
/// This happens when a till gets no answer, gives its sale up and sells again: Ledger may decide the second charge
/// before it receives the withdrawal.
struct ChargeFreedMeals: ScheduledJob {
    static let name = "freed meals"
    let context: JobContext

    /// The reason stored with the sale; in Russian, since families read it and the accounts are kept in Russian.
    static let reason = "пересчёт: это питание оплачивает бюджет"

    var pause: Duration { .seconds(2) }

    /// Notes that the budget has got back what it paid for these meals of a sale.
    static func note(_ meals: [String], of sale: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into freed_meal (person_id, day, meal) select s.person_id, s.day, unnest(\(meals)) from sale s where s.id = \(sale)
            on conflict do nothing
            """)
    }

    /// - Returns: how many sales are charged anew.
    func round(at _: Date) async throws -> Int {
        let freed = try await database.rows(
            "select f.person_id, f.day, f.meal from freed_meal f where \(Self.haveEnded)", as: UUID.self, Day.self, String.self)
        return try await Round.each("pupil", of: freed, id: { child, _, _ in child }, in: database) { child, day, meal in
            try await database.transaction { try settle(meal, of: child, on: day, in: $0) } ? 1 : 0
        }
    }

    /// The SQL condition that no sale of the child and day of the `freed_meal` row `f` is waiting for Ledger.
    private static let haveEnded: SQL = """
        not exists (
            select from sale s where s.person_id = f.person_id and s.day = f.day
                and (s.state = 'pending' or s.state = 'completed' and s.undone_because is not null))
        """

    private func settle(_ meal: String, of child: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Bool {
        try Serving.lock([child], in: transaction)
        let isNoted = try transaction.execute(
            "delete from freed_meal f where f.person_id = \(child) and f.day = \(day) and f.meal = \(meal) and \(Self.haveEnded)")
        guard isNoted == 1 else { return false }
        let denied = try Sale.found(
            """
            \(Sale.columns) s
            where person_id = \(child) and day = \(day) and class_id is null and state = 'completed'
                and benefit -> 'portions' @> jsonb_build_array(jsonb_build_object('meal', \(meal)))
                and not exists (select from attempt a join known_refund r on r.charge_id = a.charge_id where a.sale_id = s.id)
                and (select coalesce(sum(p.amount_kopecks), 0) from budget_part p
                    where p.person_id = \(child) and p.day = \(day) and p.meal = \(meal)) = 0
            order by sold_at, id limit 1 for update
            """, in: transaction)
        guard let sale = denied.first else { return false }
        let anew = SellAnew(sale: sale, reason: Self.reason, note: "the budget's rate has become free for this meal")
        return try anew.run(in: transaction, outbox: outbox).isDone
    }
}
