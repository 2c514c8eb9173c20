import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The letters of the day and of the week: what they tell, for whom, and what became of them. `LetterQueue` carries them.
struct Digests: Sendable {
    let pages: Pages
    let publicAddress: String
    /// What changed in the last moments may not be committed yet; the next letter tells it.
    var lag: TimeInterval = 35
    /// A later moment up to which everything is known to be committed.
    var settled = Date.distantPast

    /// What is older than this is told in no letter.
    static let remembered: TimeInterval = 14 * 86_400
    /// How long a letter can be read again in the cabinet.
    static let keptDays = 92

    /// What stands before the @ of the Message-ID: a guardian's letter of one kind and day is one.
    static func name(_ person: UUID, _ rhythm: String, _ day: Day) -> String { "digest.\(day.iso).\(rhythm).\(person.text)" }

    /// Waits for the service's transactions that are writing now, so that the letters need not leave out the last `lag` seconds.
    mutating func settle(_ database: Database) async throws {
        let start = Date()
        while Date() < start.addingTimeInterval(lag) {
            let isWriting = try await database.read { tx in
                try tx.first(
                    """
                    select exists (select from pg_stat_activity
                        where datname = current_database() and usename = current_user and backend_xid is not null and xact_start <= \(start))
                    """, as: Bool.self)
            }
            guard isWriting == true else { break }
            try await Task.sleep(for: .milliseconds(50))
        }
        // An announcement bears the moment of its request, which precedes its transaction.
        settled = start.addingTimeInterval(-1)
    }

    /// Erases the content of letters that are too old to be read again.
    static func sweep(at now: Date, in tx: borrowing Transaction) throws {
        try DueLetters.sweep(in: tx)
        let today = SchoolZone.moscow.day(of: now)
        // A subject names children, who are found by the content alone when they are forgotten.
        try tx.execute(
            """
            update digest set content = null, subject = ''
            where (content is not null or subject <> '') and day < \(today.adding(days: -keptDays))
            """)
        // Of the version before, which kept the words here.
        try tx.execute(
            """
            update digest set body_html = '', body_text = ''
            where body_html <> '' and day < \(today.adding(days: -7)) and state not in ('frozen', 'sending')
            """)
    }
}
