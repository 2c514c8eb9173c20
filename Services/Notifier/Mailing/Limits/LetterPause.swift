import Foundation
import Postgres

/// A kind of letters that no copy offers to the relay for a while.
///
/// Each kind pauses by itself: an announcement that is taken for spam holds up neither the evening letters nor a way into the cabinet.
struct LetterPause: Sendable, Equatable {
    let kind: LetterKind
    let until: Date
    /// What the relay said.
    let reason: String

    /// Those that hold now, the one that ends last first.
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

    /// The relay has taken letters of these kinds. One that was under way when a pause began does not end it.
    static func end(_ kinds: [LetterKind], overBy now: Date, in tx: borrowing Transaction) throws {
        guard !kinds.isEmpty else { return }
        try tx.execute("delete from mail_pause where kind = any(\(kinds.map(\.rawValue))) and until <= \(now)")
    }

    /// The operator says that the relay takes letters again: every pause ends, and the letters that waited for him are due.
    ///
    /// - Returns: how many of those there are.
    static func endAll(at now: Date, in tx: borrowing Transaction) throws -> Int {
        try tx.execute("delete from mail_pause")
        return try tx.execute(
            "update letter set try_after = least(try_after, \(now)) where state = 'waiting' and (waits_for_operator or refusals > 0)")
    }
}
