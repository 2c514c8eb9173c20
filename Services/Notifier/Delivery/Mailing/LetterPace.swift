import Foundation
import Mail
import Postgres

/// Limits the rate of e-mails to each domain, since providers take a burst from a little-known sender for spam.
///
/// All instances share the limit. Sign-in e-mails count towards it but never wait.
struct LetterPace: Sendable {
    let perMinute: Int

    private var step: TimeInterval { 60 / Double(perMinute) }

    /// Returns the claimed e-mails that may go now, and postpones each of the others to its next free slot.
    func ready(_ letters: [QueuedLetter], at now: Date, by worker: UUID, in tx: borrowing Transaction) throws -> [QueuedLetter] {
        var ready: [QueuedLetter] = []
        var late: [(id: UUID, at: Date)] = []
        let domains = Dictionary(grouping: letters) { MailAddress($0.email).domain.lowercased() }
        // In an order that is the same in every copy, so that copies never wait in a ring.
        for (domain, letters) in domains.sorted(by: { $0.key < $1.key }) {
            // What was not used in the last minute may be used now.
            let minuteAgo = now.addingTimeInterval(-60)
            try tx.execute(
                "insert into mail_domain (domain, free_at, promised_until) values (\(domain), \(minuteAgo), \(now)) on conflict do nothing")
            guard
                let (next, promised) = try tx.first(
                    "select free_at, promised_until from mail_domain where domain = \(domain) for update", as: Date.self, Date.self)
            else { continue }
            var free = max(next, minuteAgo)
            var promise = promised
            for letter in letters {
                if free < now || letter.kind == .access {
                    ready.append(letter)
                    free += step
                } else {
                    promise = max(promise, free) + step
                    late.append((letter.id, promise))
                }
            }
            try tx.execute("update mail_domain set free_at = \(free), promised_until = \(promise) where domain = \(domain)")
        }
        try LetterQueue.postpone(late, by: worker, in: tx)
        return ready
    }
}
