import Crypto
import Foundation
import Kernel
import Postgres

/// A letter from the mailbox of returns that was not understood. The mailbox is emptied, so it is kept here for the operator.
struct UnclearReturn: Sendable, Equatable {
    enum Why: String, Sendable {
        case noBounce = "it is no bounce of a known form"
        case unknownLetter = "it has the mark of no letter"
        case unknownReason = "its reason is not understood"
    }

    let receivedAt: Date
    let why: String
    let excerpt: String

    private static let keptDays = 35.0
    /// The maximum number of stored messages; a limit is needed because anybody can write to the mailbox.
    private static let maximumRows = 1000

    /// - Parameter person: whom our letter was for, where that is known.
    static func keep(_ bytes: Data, _ letter: ReceivedLetter, _ why: Why, of person: UUID?, at now: Date, in tx: borrowing Transaction)
        throws
    {
        let digest = Data(SHA256.hash(data: bytes)).base64EncodedString()
        try tx.execute(
            """
            insert into unclear_return (id, person_id, received_at, why, excerpt)
            values (md5(\(digest))::uuid, \(person), \(now), \(why.rawValue), \(excerpt(of: letter))) on conflict do nothing
            """)
    }

    /// Returns the message's sender, subject and text, without the quoted e-mail.
    ///
    /// Links are cut to their host, since a reply may quote a sign-in link.
    static func excerpt(of letter: ReceivedLetter) -> String {
        let head = ["from", "subject", "x-failed-recipients"].compactMap { name in
            letter.readable(name).map { "\(name): \($0.prefix(300))" }
        }
        let report = letter.report.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
        let all = (head + report + ["", letter.text]).joined(separator: "\n")
        // It is printed on a terminal.
        let signs = all.unicodeScalars.prefix(4000).filter { $0 == "\n" || $0.properties.generalCategory != .control }
        return String(String.UnicodeScalarView(signs)).replacing(#/(https?://[^\s/]+)/\S+/#) { "\($0.1)/…" }
    }

    static func count(in tx: borrowing Transaction) throws -> Int { try tx.first("select count(*) from unclear_return", as: Int.self) ?? 0 }

    /// The newest first.
    static func latest(_ limit: Int, in tx: borrowing Transaction) throws -> [UnclearReturn] {
        try tx.rows(
            "select received_at, why, excerpt from unclear_return order by received_at desc limit \(limit)", as: Date.self, String.self,
            String.self
        )
        .map { receivedAt, why, excerpt in UnclearReturn(receivedAt: receivedAt, why: why, excerpt: excerpt) }
    }

    /// Deletes all stored messages that are linked to no person, since any of them may name an erased person.
    static func forgetUntied(in tx: borrowing Transaction) throws { try tx.execute("delete from unclear_return where person_id is null") }

    static func sweep(at now: Date, in database: Database) async throws {
        let isDue: SQL = """
            received_at < \(now.addingTimeInterval(-keptDays * 86_400))
                or id in (select id from unclear_return order by received_at desc offset \(maximumRows))
            """
        try await Batches().delete(from: "unclear_return", where: isDue, in: database)
    }
}
