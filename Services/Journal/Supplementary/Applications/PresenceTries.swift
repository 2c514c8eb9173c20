import Foundation
import Kernel
import Postgres

/// How often organisations may try names and code words (SE-11): five times in a quarter of an hour for one certificate, and all of them
/// together twenty times a day. Each try is counted before anything is looked at.
enum PresenceTries {
    private static let ofOne = (tries: 5, window: 15 * 60.0)
    private static let ofAll = (tries: 20, window: 86_400.0)

    /// - Returns: until when one has to wait; nil when it may be tried.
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
