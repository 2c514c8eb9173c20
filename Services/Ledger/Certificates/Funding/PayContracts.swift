import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A job that pays each month of a contract from its first day in the register's time zone (CE-9), also missed months.
///
/// Instances may run at once and be killed anywhere:
/// each contract is a transaction of its own under the contract's lock.
struct PayContracts: ScheduledJob {
    static let name = "contracts of certificates"
    let context: JobContext
    var pause = Duration.seconds(300)

    func round(at now: Date) async throws -> Int { try await Self.bringUpToDate(database, outbox, at: now) }

    /// - Returns: for how many contracts something was due.
    static func bringUpToDate(_ database: Database, _ outbox: Outbox, at now: Date) async throws -> Int {
        let contracts = try await database.read { try due(in: $0, at: now) }
        return try await Round.each("contract", of: contracts, in: database) { contract in
            try await database.transaction { try pay(contract, in: $0, outbox, at: now) } ? 1 : 0
        }
    }

    private static func due(in transaction: borrowing Transaction, at now: Date) throws -> [UUID] {
        // No zone is more than a day ahead of Moscow.
        try transaction.rows(
            "select contract_id, register_id, next_on from funding where next_on <= \(SchoolZone.moscow.day(of: now) + 1) order by next_on",
            as: UUID.self, UUID.self, Day.self
        ).filter { _, register, day in day <= (try Directory.zone(of: register, in: transaction).day(of: now)) }.map(\.0)
    }

    private static func pay(_ contract: UUID, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Bool {
        try Funding.lock(contract, in: transaction)
        guard let funding = try Funding.of(contract, in: transaction), let register = funding.registerID, let day = funding.nextOn
        else { return false }
        let today = try Directory.zone(of: register, in: transaction).day(of: now)
        guard day <= today, try !funding.isWaiting(on: today, in: transaction) else { return false }
        try SettleFunding(contract: contract).run(in: transaction, outbox, at: now)
        return true
    }
}
