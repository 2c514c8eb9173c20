import Directory
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service

/// Frees the places for which no parent has said yes in time, and sends Ledger the requests that it has not answered.
struct ContractRound: RepeatedWork {
    static let name = "contracts"
    let database: Database
    let outbox: Outbox
    let logger: Logger
    var pause = Duration.seconds(60)

    func round() async throws -> Int { try await round(at: Date()) }

    /// - Returns: how many contracts were closed and requests sent.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let due = try await database.read { tx in
            // No school's day is ahead of Moscow's by more than one.
            try StudyContract.found(
                "c.waits_for = 'parent' and c.closed_on is null and c.consent_until <= \(SchoolZone.moscow.day(of: now))", in: tx
            ).map { (contract: $0, today: try Directory.zone(of: $0.organisationID, in: tx).day(of: now)) }
        }
        var count = 0
        for (contract, today) in due where contract.term.isUnanswered(on: today) {
            count += try await database.transaction { [outbox] tx in
                let closed = try CloseContract(contract.id, because: .unanswered).run(on: today, at: now, in: tx)
                try EnrolmentStates.tell(in: tx, outbox: outbox)
                return closed == nil ? 0 : 1
            }
        }
        return try await count + database.transaction { [outbox] in try FundingRequests.tellOverdue(at: now, in: $0, outbox: outbox) }
    }
}
