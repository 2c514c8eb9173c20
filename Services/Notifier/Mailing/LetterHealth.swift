import Foundation
import Kernel
import Postgres
import Service

/// Reports to the operator letters that the mail server refuses because of our settings. Pages are still served.
enum LetterHealth {
    struct Held: Sendable, Equatable {
        let count: Int
        let since: Date
        /// What the server said last.
        let reason: String
    }

    /// What waits for the operator now; nil when nothing does.
    static func held(in tx: borrowing Transaction) throws -> Held? {
        try tx.first(
            """
            select count(*) over (), min(queued_at) over (), last_error from letter
            where state in ('waiting', 'sending') and waits_for_operator order by try_after desc limit 1
            """, as: Int.self, Date.self, String.self
        ).map { count, since, reason in Held(count: count, since: since, reason: reason) }
    }

    /// - Parameter isVital: whether the service counts as not ready by it.
    static func check(_ parts: Parts, isVital: Bool) -> ReadinessCheck {
        let settings = MailSettings(parts.configuration)
        return ReadinessCheck("letters", isVital: isVital) {
            guard let settings else { return "none are sent: mail.url is not given" }
            if let fault = settings.fault { throw NotReady(fault) }
            guard let held = try await parts.database.read({ try self.held(in: $0) }) else { return "the mail server takes them" }
            throw NotReady("\(held.count) wait, the first since \(held.since.iso8601): \(held.reason); look at the mail settings")
        }
    }
}
