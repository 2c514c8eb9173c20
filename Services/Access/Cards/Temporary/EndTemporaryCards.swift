import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A scheduled job that ends expired temporary cards, so that their holders' own cards open doors again (D-11).
///
/// A temporary card is shown as outstanding until it is back at the school.
struct EndTemporaryCards: ScheduledJob {
    static let name = "temporary cards"

    let context: JobContext
    var pause: Duration { .seconds(300) }

    /// - Returns: how many cards have ended.
    func round(at now: Date) async throws -> Int {
        let outbox = outbox
        let schools = try await database.rows(
            "select distinct s.school_id from spare_card s join card c on c.id = s.card_id where c.status = 'active'", as: UUID.self)
        return try await Round.shareSchools(schools, in: database) { school in
            try await database.transaction { tx in
                let today = try Directory.zone(of: school, in: tx).day(of: now)
                return try Self.end(at: school, before: today, in: tx, outbox: outbox)
            }
        }
    }

    private static func end(at school: UUID, before today: Day, in tx: borrowing Transaction, outbox: Outbox) throws -> Int {
        try CardHands.wait(in: tx)
        let ended = try tx.rows(
            """
            update card c set status = 'ended', version = c.version + 1, changed_at = now() from spare_card s
            where s.card_id = c.id and s.school_id = \(school) and c.status = 'active' and c.valid_until < \(today)
            returning c.id, c.person_id
            """, as: UUID.self, UUID.self)
        try outbox.publish(try Card.events(of: ended.map { card, _ in card }, in: tx), in: tx)
        try CardHands.settle(ended.map { _, person in person }, in: tx, outbox: outbox)
        return ended.count
    }
}
