import Foundation

/// Applies a listed protective act as soon as the restored service has caught up with what the act is about.
struct RetryProtections: ScheduledJob {
    static let name: String = "protective acts retried"

    let context: JobContext
    let protections: ProtectionBook
    var pause: Duration { .seconds(2) }

    func round(at _: Date) async throws -> Int { try await protections.retryListed(in: database, outbox: outbox) }
}
