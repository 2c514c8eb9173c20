import Foundation
import Kernel
import Postgres

/// The rate limit on organisations' tries of a certificate's name and code word (SE-11).
///
/// For one certificate, an organisation has five tries in 15 minutes, and all organisations together twenty a day. A
/// try is counted before anything is checked.
enum PresenceTries {
    private static let ofOne = (tries: 5, window: 15 * 60.0)
    private static let ofAll = (tries: 20, window: 86_400.0)

    /// Counts a try, and returns until when the organisation must wait; nil when the try is allowed.
    static func count(_ certificate: String, by organisation: UUID, at now: Date, in transaction: borrowing Transaction) throws -> Date? {
        try transaction.execute("delete from presence_try where ends_at <= \(now)")
        if let until = try count(own(certificate, organisation), ofOne, at: now, in: transaction) { return until }
        return try count(certificate, ofAll, at: now, in: transaction)
    }

    /// Takes a successful try out of the counts.
    static func forgive(_ certificate: String, by organisation: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from presence_try where subject = \(own(certificate, organisation))")
        try transaction.execute("update presence_try set tries = greatest(tries - 1, 0) where subject = \(certificate)")
    }

    private static func own(_ certificate: String, _ organisation: UUID) -> String { "\(certificate) \(organisation.text)" }

    private static func count(
        _ subject: String, _ limit: (tries: Int, window: TimeInterval), at now: Date, in transaction: borrowing Transaction
    ) throws -> Date? {
        let counted = try transaction.first(
            """
            insert into presence_try as t (subject, tries, ends_at) values (\(subject), 1, \(now + limit.window))
            on conflict (subject) do update set tries = t.tries + 1 returning tries, ends_at
            """, as: Int.self, Date.self)
        guard let (tries, ends) = counted, tries > limit.tries else { return nil }
        return ends
    }
}
