import Foundation
import Kernel
import Mail
import Postgres
import Service

/// Reports to the operator e-mails held by a fault of ours, a pause or the daily quota. Pages are still served.
enum LetterHealth {
    private struct Held: Sendable, Equatable {
        let count: Int
        let since: Date
        /// What the server said last.
        let reason: String
    }

    struct Trouble: Sendable, Equatable {
        /// How many letters wait.
        let count: Int
        /// Why, and what to do.
        let words: String
    }

    /// Returns a summary of the e-mails held until the operator acts; nil if there are none.
    private static func held(in tx: borrowing Transaction) throws -> Held? {
        try tx.first(
            """
            select count(*) over (), min(queued_at) over (), last_error from letter
            where state in ('waiting', 'sending') and waits_for_operator order by try_after desc limit 1
            """, as: Int.self, Date.self, String.self
        ).map { count, since, reason in Held(count: count, since: since, reason: reason) }
    }

    /// Why letters wait, in words for the operator; nil while they go out.
    static func trouble(_ quota: DailyQuota?, at now: Date, in tx: borrowing Transaction) throws -> Trouble? {
        try troubleOfRelay(at: now, in: tx) ?? trouble(of: quota, at: now, in: tx)
    }

    private static func troubleOfRelay(at now: Date, in tx: borrowing Transaction) throws -> Trouble? {
        let advice = "when the relay takes letters again, run notifier resume-letters"
        let pauses = try LetterPause.all(at: now, in: tx)
        if let last = pauses.first {
            let kinds = pauses.map(\.kind.rawValue)
            let count = try tx.first(
                "select count(*) from letter where state in ('waiting', 'sending') and kind = any(\(kinds))", as: Int.self)
            let paused = "paused until \(last.until.iso8601) (\(kinds.joined(separator: ", ")))"
            return Trouble(count: count ?? 0, words: "\(paused): \(last.reason); \(advice)")
        }
        guard let held = try held(in: tx) else { return nil }
        let isBlock = [.spam, .limit].contains(MailDiagnosis(held.reason))
        return Trouble(
            count: held.count,
            words: "the first since \(held.since.iso8601): \(held.reason); \(isBlock ? advice : "look at the mail settings")")
    }

    private static func trouble(of quota: DailyQuota?, at now: Date, in tx: borrowing Transaction) throws -> Trouble? {
        guard let quota else { return nil }
        let use = try DailyQuota.use(at: now, in: tx)
        let count = try quota.waiting(at: now, after: use, in: tx)
        guard count > 0 else { return nil }
        let used = "\(use.access + use.others) of \(quota.letters) went out in 24 hours"
        return Trouble(count: count, words: "mail.dailyQuota has no room: \(used), and \(quota.forAccess) are kept for signing in")
    }

    /// - Parameter isVital: whether the service counts as not ready by it.
    static func check(_ parts: Parts, isVital: Bool) -> ReadinessCheck {
        let settings = MailSettings(parts.configuration)
        return ReadinessCheck("letters", isVital: isVital) {
            guard let settings else { return "none are sent: mail.url is not given" }
            if let fault = settings.fault { throw NotReady(fault) }
            if let found = try await parts.database.read({ try trouble(settings.quota, at: Date(), in: $0) }) {
                throw NotReady("\(found.count) wait, \(found.words)")
            }
            return "the mail server takes them"
        }
    }
}
