import Foundation
import Postgres
import Web

/// Wakes the live pages of the schools where something happened, and of no others.
enum GateNews {
    /// The notification channel that wakes the live pages.
    static let passagesHeard = CommittedChanges(channel: "access_passages")

    /// Wakes the live pages for a school. Call it after the commit.
    static func tell(_ school: UUID, _ database: Database) async {
        passagesHeard.note([school])
        await passagesHeard.tell(database)
    }

    /// Notes a batch's schools when it commits; the consumer then wakes their pages.
    static func note(_ schools: [UUID], in tx: borrowing Transaction) {
        tx.afterCommit { passagesHeard.note(schools) }
    }

    /// A fragment that is sent anew whenever somebody passed; at most a few times a second.
    ///
    /// - Parameters:
    ///   - school: whose news alone wake it.
    ///   - beginsNow: whether it is also sent at once, for what happened while the page had no stream. A page that was hidden or has
    ///     polled always gets it at once.
    static func live<Fragment: Encodable & Sendable>(
        _ visit: Visit, _ template: String, _ pages: Pages, of school: UUID, beginsNow: Bool = true,
        _ read: @escaping @Sendable () async throws -> Fragment
    ) -> AsyncStream<ServerEvent> {
        let heard = passagesHeard.changes(of: school, beginsNow: beginsNow || visit.liveCursor != nil)
        return AsyncStream { continuation in
            let task = Task {
                var last = ""
                for await _ in heard {
                    if let fragment = try? await read(),
                        let html = pages.render(fragment, template: template, language: visit.language), html != last
                    {
                        last = html
                        continuation.yield(ServerEvent("change", html))
                    }
                    // Passages come in bursts; a page need not be drawn more often than one can look.
                    if (try? await Task.sleep(for: .milliseconds(250))) == nil { break }
                }
                continuation.finish()
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
