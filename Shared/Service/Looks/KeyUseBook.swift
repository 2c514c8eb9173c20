public import Events
import Foundation
import Kernel
public import Messaging
public import Postgres
import Synchronization

/// Counts the answered requests of API keys in memory, and reports this process's running totals to the schools' logs.
public final class KeyUseBook: Sendable {
    private struct Line: Hashable {
        let keyID: UUID
        let schoolID: UUID
        let day: Day
        let scope: APIScope
    }

    private struct Count {
        var total: Int = 0
        var reported: Int = 0
    }

    private let counterID: UUID = .v7()
    private let counts: Mutex<[Line: Count]> = Mutex([:])

    public init() {}

    public func note(_ use: APIKeyUse) {
        guard let scope: APIScope = APIScope(rawValue: use.scope) else { return }
        let line: Line = Line(keyID: use.keyID, schoolID: use.schoolID, day: use.day, scope: scope)
        counts.withLock { $0[line, default: Count()].total += use.requests }
    }

    /// Whether some school's log does not know yet that a key has used a scope on a day.
    var hasNews: Bool { counts.withLock { $0.values.contains { $0.reported == 0 } } }

    /// Puts the totals that have grown into the outbox. After a failure they are still due.
    public func carry(into outbox: Outbox, _ database: Database) async throws {
        let due: [Line: Count] = counts.withLock { $0.filter { $0.value.total > $0.value.reported } }
        guard let latest: Day = due.keys.map(\.day).max() else { return }
        let uses: [APIKeyUse] = due.map { line, count in
            APIKeyUse(keyID: line.keyID, schoolID: line.schoolID, day: line.day, scope: line.scope, requests: count.total)
        }
        let message: RecordAPIKeyUse = RecordAPIKeyUse(counterID: counterID, uses: uses)
        try await database.transaction { try outbox.publish([message], in: $0) }
        counts.withLock { counts in
            for (line, count) in due { counts[line]?.reported = count.total }
            // A day that is over in every time zone gets no more requests.
            counts = counts.filter { $0.key.day >= latest - 2 || $0.value.total > $0.value.reported }
        }
    }
}
