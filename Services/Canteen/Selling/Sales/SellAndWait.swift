import Foundation
import Kernel
import Messaging
import Metrics
import Postgres
import Service

/// A sale whose till no longer waits, because its copy died, is given up like any other that was not answered in time. With the class nobody
/// waits, and what was sold without the network is eaten: such a sale ends when Ledger answers, however late.
struct GivingUpForgotten: ScheduledJob {
    static let name = "forgotten sales"
    let context: JobContext

    var pause: Duration { .seconds(1) }

    func round(at _: Date) async throws -> Int { try await giveUp() }

    /// Gives up what has been pending for three seconds; gives how many.
    @discardableResult
    func giveUp() async throws -> Int {
        let outbox = outbox
        let forgotten = try await database.rows(
            """
            select sale.id from sale join attempt on attempt.sale_id = sale.id
            where sale.state = 'pending' and attempt.state = 'asked' and asked_at < now() - interval '3 seconds' and class_id is null
                and not is_offline
            """, as: UUID.self)
        return try await Round.each("sale", of: forgotten, in: database) { sale in
            _ = try await database.transaction { try GiveUpSale(saleID: sale).run(in: $0, outbox: outbox) }
            return 1
        }
    }
}

/// Sells and waits for the end, as long as a queue of hungry children can.
struct SellAndWait {
    let database: Database
    let outbox: Outbox
    /// The most a till waits.
    var patience: Duration = .seconds(1)

    /// Gives the sale as it ended; still pending when Ledger did not answer in time, and then it has been given up: no money will
    /// have moved when all is said.
    func run(_ sell: SellGoods, now: Date) async throws -> Sale {
        let sale = try await awaitEnd(of: sell, now: now)
        TillOutcome(sale).counter.increment()
        return sale
    }

    private func awaitEnd(of sell: SellGoods, now: Date) async throws -> Sale {
        let outbox = outbox
        // Before the sale is asked for, so that an end that comes at once is not missed.
        let ended = CanteenNews.salesEnded.waiter(for: sell.saleID)
        let awaited: AwaitedSale = AwaitedSale(sell.saleID)
        var sale = try await database.transaction { try sell.run(now: now, in: $0, outbox: outbox) }
        let end = ContinuousClock.now + patience
        while sale.state == .pending, ContinuousClock.now < end {
            // What was missed in between is read then.
            await ended.wait(upTo: .milliseconds(250))
            if let completed = awaited.completed { return completed }
            if let found = try await Sale.sale(sale.id, database) { sale = found }
        }
        guard sale.state == .pending else { return sale }
        let id = sale.id
        return try await database.transaction { try GiveUpSale(saleID: id).run(in: $0, outbox: outbox) } ?? sale
    }
}
