import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service

/// Returns the class's charge for a meal that a till has charged too, unless its cashier asked for a second portion.
///
/// It happens when the till could not ask: it was offline, or its program sells in one step. The till's sale is the one that stands, because
/// the till has been told that it is paid. Nothing is returned until both sales are paid, since either may still be refused.
struct ReturnDoubleCharges: RepeatedWork {
    static let name = "double charges"
    let database: Database
    let outbox: Outbox
    let logger: Logger

    /// Families read it, and the books are Russian.
    static let reason = "уже оплачено на кассе"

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
    func round() async throws -> Int {
        let ended = try await database.rows(
            """
            select c.person_id, c.id, t.id from double_charge d join sale c on c.id = d.class_sale_id join sale t on t.id = d.till_sale_id
            where c.state <> 'pending' and t.state <> 'pending' limit 200
            """, as: UUID.self, UUID.self, UUID.self)
        var count = 0
        for (child, classSale, tillSale) in ended {
            let isReturned = try await database.transaction { try settle(classSale, tillSale, of: child, in: $0) }
            if isReturned { count += 1 }
        }
        return count
    }

    private func settle(_ classSale: UUID, _ tillSale: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> Bool {
        try Serving.lock([child], in: transaction)
        let sales = try Sale.found("\(Sale.columns) where id = any(\([classSale, tillSale])) order by id for update", in: transaction)
        guard sales.allSatisfy({ $0.state != .pending }) else { return false }
        let isNoted = try transaction.execute("delete from double_charge where class_sale_id = \(classSale) and till_sale_id = \(tillSale)")
        guard isNoted == 1, sales.allSatisfy({ $0.state == .completed && $0.undoneBecause == nil }),
            let sale = sales.first(where: { $0.id == classSale })
        else { return false }
        return try UndoSale.withdraw(sale, because: Self.reason, note: "a till has charged the same meal", in: transaction, outbox: outbox)
    }
}
