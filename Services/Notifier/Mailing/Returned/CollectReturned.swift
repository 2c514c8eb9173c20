import Foundation
import Logging
import Mail
import Postgres
import Service

/// Reads the mailbox to which letters come back, and notes what became of each.
struct CollectReturned: RepeatedWork {
    static let name = "returned letters"

    let database: Database
    let mailbox: MailCollector
    let logger: Logger
    var pause: Duration { .seconds(60) }

    /// Nil where no mailbox is configured.
    init?(_ parts: Parts) {
        guard let mailbox = MailSettings(parts.configuration)?.returns else { return nil }
        self.init(database: parts.database, mailbox: mailbox, logger: parts.logger)
    }

    init(database: Database, mailbox: MailCollector, logger: Logger) {
        self.database = database
        self.mailbox = mailbox
        self.logger = logger
    }

    func round() async throws -> Int {
        // A mailbox lets one in at a time.
        let isOurs = try await database.transaction { try Turn.take("returned letters", for: 55, at: Date(), in: $0) }
        return isOurs ? try await collect() : 0
    }

    /// - Returns: how many letters were found to have come back.
    func collect() async throws -> Int {
        let database = database
        return try await mailbox.collect { letter in
            guard let report = DeliveryReport(letter), report.hasFailed else { return false }
            return try await database.transaction { try Self.note(report, at: Date(), in: $0) }
        }
    }

    /// - Returns: false for a letter that is not known, or has come back already.
    static func note(_ report: DeliveryReport, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        // A server that took a letter and did not say so may send it back too.
        let letter = try tx.first(
            """
            update letter set state = 'returned', last_error = \(report.reason), subject = '', body_text = '', body_html = '',
                claimed_until = null, ended_at = coalesce(ended_at, \(now))
            where return_token = \(report.token) and (state = 'sent' or state = 'waiting' and may_have_arrived) returning person_id, email
            """, as: UUID.self, String.self)
        guard let (person, email) = letter else { return false }
        let returned = ReturnedAddresses.Returned(personID: person, address: email, status: report.status, reason: report.reason)
        try ReturnedAddresses.note([returned], at: now, in: tx)
        return true
    }
}

/// What one copy of the service does for all of them.
enum Turn {
    /// - Parameter seconds: for so long no other copy does it.
    static func take(_ name: String, for seconds: TimeInterval, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            insert into turn as known (name, next_at) values (\(name), \(now.addingTimeInterval(seconds)))
            on conflict (name) do update set next_at = excluded.next_at where known.next_at <= \(now)
            """) == 1
    }
}
