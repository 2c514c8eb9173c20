import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Withdraws the requests for money whose authors have lost their rights, and releases what they held.
///
/// A request with a payment order keeps waiting, because the bank may have paid it. The accountant is warned and decides.
struct LapseCashOuts: ScheduledJob {
    static let name: String = "lapsed requests for money"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// Returns the SQL condition that the author of the request `c` has no rights to the child of the account `m`.
    static func lacksRights(at now: Date) -> SQL {
        "not \(Directory.giverHasRights("c.asked_by", about: "m.person_id", on: "(\(now)::timestamptz at time zone m.time_zone)::date"))"
    }

    /// Handles the endings that were dated ahead.
    func round(at now: Date) async throws -> Int {
        let accounts: [UUID] = try await database.rows("select m.id \(Self.due(at: now))", as: UUID.self)
        return try await Round.each("account", of: accounts, in: database) { account in
            try await database.transaction { [outbox] tx in try Self.lapse(on: account, at: now, in: tx, outbox) ? 1 : 0 }
        }
    }

    /// Lapses these people's requests in the transaction that stores their new rights.
    static func follow(rightsOf people: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let accounts: [UUID] = try tx.rows("select m.id \(due(at: now)) and c.asked_by = any(\(people)) order by m.id", as: UUID.self)
        for account in accounts { try lapse(on: account, at: now, in: tx, outbox) }
    }

    private static func due(at now: Date) -> SQL {
        """
        from cash_out c join meals_account m on m.id = c.account_id
        where c.state = 'asked' and \(lacksRights(at: now)) and not exists (select from payout_order o where o.id = c.id)
        """
    }

    @discardableResult
    private static func lapse(on account: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        _ = try tx.lock(accounts: [account])
        let found: (UUID, UUID, Money)? = try tx.first(
            "select c.id, m.person_id, c.amount \(due(at: now)) and m.id = \(account)", as: UUID.self, UUID.self, Money.self)
        guard let (request, child, amount) = found else { return false }
        try tx.execute(
            "update cash_out set state = 'withdrawn', has_lapsed = true, ended_by = asked_by, ended_at = \(now) where id = \(request)")
        try tx.execute("update meals_account set held = held - \(amount), version = version + 1 where id = \(account)")
        try tx.tell(child, outbox, at: now)
        return true
    }
}
