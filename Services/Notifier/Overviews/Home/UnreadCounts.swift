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
        counts = try [Self.count(announcements, of: "announcements", for: visit), Self.messages(for: visit, in: tx)]
    }

    /// Returns the count beside «Сообщения».
    static func messages(for visit: Visit, in tx: borrowing Transaction) throws -> UnreadCount {
        let reader: UUID = visit.viewer.personID
        let unread: Int = try UnreadPost(of: reader, in: tx).messages + Appeal.waiting(for: reader, in: tx)
        return count(unread, of: "messages", for: visit)
    }

    private static func count(_ count: Int, of section: String, for visit: Visit) -> UnreadCount {
        UnreadCount(section: section, count: count, words: visit.trn(count, "%d not read", "%d not read"))
    }
}
