import Foundation
import Postgres
import Service

/// The scheduled job that forgets who answered an anonymous poll, once its deadline has passed (PO-4).
struct SweepPolls: ScheduledJob {
    static let name = "anonymous polls sealed"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func round(at now: Date) async throws -> Int {
        try await Batches(size: 1).run { _ in try await database.transaction { try Poll.seal(at: now, in: $0) } }
        return 0
    }
}
