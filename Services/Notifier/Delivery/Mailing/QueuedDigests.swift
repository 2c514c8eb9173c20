import Events
import Foundation
import Messaging
import Postgres

/// Keeps the rows of `digest` in step with their letters in the queue.
enum QueuedDigests {
    /// Marks digests as sent or permanently refused, and publishes `DigestSent` for the sent ones.
    static func note(_ ended: [TriedLetter], at now: Date, _ outbox: Outbox, in tx: borrowing Transaction) throws {
        let sent = ended.filter { $0.outcome == .sent }.map(\.letter.id)
        if !sent.isEmpty {
            let settled = try tx.records(
                """
                update digest set state = 'sent', sent_at = \(now) where id = any(\(sent)) and state = 'queued'
                returning id, person_id, day, rhythm, notices
                """
            ) { row in
                try DigestSent(
                    digestID: row["id"], guardianID: row["person_id"], day: row["day"],
                    kind: row["rhythm", as: String.self] == Rhythm.weekly.rawValue ? .weekly : .daily, notices: row["notices"], sentAt: now)
            }
            try outbox.publish(settled, in: tx)
        }
        let refused = ended.filter { $0.outcome != .sent }.map(\.letter.id)
        if !refused.isEmpty { try giveUp(refused, in: tx) }
    }

    /// Marks the digests of these e-mails as never sent.
    static func giveUp(_ letters: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute("update digest set state = 'refused' where id = any(\(letters)) and state = 'queued'")
    }

    /// Withdraws these people's unsent digests; the next digest includes their content.
    ///
    /// - Returns: for each recipient, the start of the period that was withdrawn.
    @discardableResult
    static func withdraw(
        _ kinds: [DigestKind] = DigestKind.allCases, from people: [UUID], in tx: borrowing Transaction
    ) throws -> [UUID: Date] {
        let letters = try tx.rows(
            """
            select id from letter
            where person_id = any(\(people)) and kind = \(LetterKind.digest.rawValue) and state = 'waiting' and not may_have_arrived
                and split_part(name, '.', 3) <> all(\(DigestKind.allCases.filter { !kinds.contains($0) }.map(\.rawValue)))
            for update
            """, as: UUID.self)
        guard !letters.isEmpty else { return [:] }
        try LetterQueue.withdraw(letters, in: tx)
        let withdrawn = try tx.rows(
            "update digest set state = 'refused' where id = any(\(letters)) returning person_id, since", as: UUID.self, Date.self)
        guard withdrawn.count < letters.count else { return Dictionary(withdrawn, uniquingKeysWith: min) }
        // A letter to a further address has no row of its own, and the one to the first may have gone out.
        let further = try tx.rows(
            """
            select person_id, max(since) from digest
            where state = 'sent' and rhythm = any(\(kinds.map(\.rawValue))) and person_id in (
                select l.person_id from letter l where l.id = any(\(letters)) and not exists (select from digest d where d.id = l.id))
            group by person_id
            """, as: UUID.self, Date.self)
        return Dictionary(withdrawn + further) { ofFirst, _ in ofFirst }
    }
}
