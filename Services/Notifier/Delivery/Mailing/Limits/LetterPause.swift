import Foundation
import Postgres

/// A period in which no instance sends one kind of e-mail.
///
/// Each kind pauses separately: an announcement taken for spam delays neither digests nor sign-in e-mails.
struct LetterPause: Sendable, Equatable {
    let kind: LetterKind
    let until: Date
    /// What the relay said.
    let reason: String

    /// Returns the pauses in force, the latest-ending first.
    static func all(at now: Date, in tx: borrowing Transaction) throws -> [LetterPause] {
        try tx.rows(
            "select kind, until, reason from mail_pause where until > \(now) order by until desc", as: String.self, Date.self, String.self
        )
        .compactMap { kind, until, reason in LetterKind(rawValue: kind).map { LetterPause(kind: $0, until: until, reason: reason) } }
    }

    /// Pauses the kinds of these refused letters, each for longer than the last time. A pause that holds is not prolonged.
    static func begin(_ refused: [TriedLetter], at now: Date, in tx: borrowing Transaction) throws {
        for kind in LetterKind.allCases {
            guard let reason = refused.last(where: { $0.letter.kind == kind })?.outcome.refusal else { continue }
            let pauses = 1 + (try tx.first("select pauses from mail_pause where kind = \(kind.rawValue)", as: Int.self) ?? 0)
            try tx.execute(
                """
                insert into mail_pause as known (kind, pauses, until, reason)
                values (\(kind.rawValue), \(pauses), \(now.addingTimeInterval(kind.longPause(after: pauses))), \(reason))
                on conflict (kind) do update set pauses = excluded.pauses, until = excluded.until, reason = excluded.reason
                where known.until <= \(now)
                """)
        }
    }

    /// Clears the expired pauses of kinds that the relay has just accepted; a pause still in force stays.
    static func end(_ kinds: [LetterKind], overBy now: Date, in tx: borrowing Transaction) throws {
        guard !kinds.isEmpty else { return }
        try tx.execute("delete from mail_pause where kind = any(\(kinds.map(\.rawValue))) and until <= \(now)")
    }

    /// Ends every pause on the operator's command, and makes the held e-mails due now.
    ///
    /// - Returns: the number of those e-mails.
    static func endAll(at now: Date, in tx: borrowing Transaction) throws -> Int {
        try tx.execute("delete from mail_pause")
        return try tx.execute(
            "update letter set try_after = least(try_after, \(now)) where state = 'waiting' and (waits_for_operator or refusals > 0)")
    }
}
