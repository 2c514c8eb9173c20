import Directory
import Foundation
import Postgres
import Web

/// What the reader has not opened yet, for the counters beside the sections of every service's pages (MS-09).
struct UnreadCounts: Encodable, Sendable {
    struct Count: Encodable, Sendable {
        /// The key of the section in the navigation.
        let section: String
        let count: Int
        /// The count as text, for screen readers.
        let words: String
    }

    let counts: [Count]

    init(for visit: Visit, _ database: Database) async throws {
        let reader = visit.viewer.personID
        let (announcements, messages) = try await database.read(keepingPlans: true) { tx in
            let audiences = try Audience.all(with: visit.viewer, at: visit.now, in: tx)
            let family = try AskedFamily(of: visit.viewer, at: visit.now, in: tx)
            let unread = try UnreadPost(of: reader, in: tx)
            return (
                try Announcement.countOpen(for: audiences, by: reader, of: family, on: visit.today, in: tx)
                    + StaffErrand.open(for: visit.viewer, on: visit.today, in: tx).count,
                try unread.messages + Appeal.waiting(for: reader, in: tx)
            )
        }
        counts = [("announcements", announcements), ("messages", messages)].map {
            Count(section: $0, count: $1, words: visit.trn($1, "%d not read", "%d not read"))
        }
    }
}
