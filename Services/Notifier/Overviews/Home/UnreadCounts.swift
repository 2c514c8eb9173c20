import Directory
import Foundation
import Postgres
import Web

/// What the reader has not opened yet, for the counters beside the sections of every service's pages (MS-09).
struct UnreadCounts: Encodable, Sendable {
    let counts: [UnreadCount]

    init(for visit: Visit, _ database: Database) async throws {
        self = try await database.read(keepingPlans: true) { try UnreadCounts(for: visit, isBesideNews: false, in: $0) }
    }

    /// - Parameter isBesideNews: whether this read has ``HomeNews`` too, whose statements are then answered from memory.
    init(for visit: Visit, isBesideNews: Bool, in tx: borrowing Transaction) throws {
        let reader: UUID = visit.viewer.personID
        let audiences: Set<Audience> = try Audience.all(with: visit.viewer, at: visit.now, in: tx)
        let family: AskedFamily = try AskedFamily(of: visit.viewer, at: visit.now, in: tx)
        var announcements: Int = 0
        if isBesideNews { announcements = try Announcement.open(for: audiences, by: reader, of: family, on: visit.today, in: tx).count }
        if !isBesideNews || announcements == Announcement.maximumListed {
            announcements = try Announcement.countOpen(for: audiences, by: reader, of: family, on: visit.today, in: tx)
        }
        announcements += try StaffErrand.open(for: visit.viewer, on: visit.today, in: tx).count
        let messages: Int = try UnreadPost(of: reader, in: tx).messages + Appeal.waiting(for: reader, in: tx)
        counts = [("announcements", announcements), ("messages", messages)].map {
            UnreadCount(section: $0, count: $1, words: visit.trn($1, "%d not read", "%d not read"))
        }
    }
}
