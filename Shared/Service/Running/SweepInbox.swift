import Foundation
import Messaging
import Postgres

/// Keeps the inbox and the record of protective acts from growing without end.
struct SweepInbox: ScheduledJob {
    static let name = "old messages forgotten"
    /// Longer than a year, so that a restore of a yearly backup finds all later acts.
    private static let protectiveActsTerm: TimeInterval = 400 * 86_400

    let context: JobContext
    let protections: ProtectionBook
    var pause: Duration { .seconds(3600) }

    func round(at now: Date) async throws -> Int {
        let cutoff: Date = now - Self.protectiveActsTerm
        let acts: Int = try await Batches().delete(
            from: "protective_act", where: "at < \(cutoff) and state in ('applied', 'checked')", orderedBy: "at", in: database)
        // An erasure may have taken the last line of a list.
        try await database.transaction { try protections.announceReaders(in: $0, outbox) }
        return try await InboxSweeper(database).sweep() + acts
    }
}
