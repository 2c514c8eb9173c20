import Foundation
import Messaging
import Postgres

/// Keeps the inbox from growing without end.
struct SweepInbox: ScheduledJob {
    static let name = "old messages forgotten"

    let context: JobContext
    var pause: Duration { .seconds(3600) }

    func round(at _: Date) async throws -> Int { try await InboxSweeper(database).sweep() }
}
