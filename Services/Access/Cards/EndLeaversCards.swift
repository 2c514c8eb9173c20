import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A scheduled job that ends the cards of the pupils who left school during a day, once that day is over.
struct EndLeaversCards: ScheduledJob {
    static let name: String = "leavers' cards"

    let context: JobContext
    var pause: Duration { .seconds(300) }

    /// Returns for how many pupils the cards have ended.
    func round(at now: Date) async throws -> Int {
        let outbox: Outbox = outbox
        let due: [UUID] = try await database.read { tx in
            let leavers: [UUID] = try tx.rows(
                """
                select b.person_id from \(Directory.movedDuringDay) b
                where exists (select from \(Directory.leavers) gone where gone.person_id = b.person_id)
                    and exists (select from card c where c.person_id = b.person_id and c.status <> 'ended')
                """, as: UUID.self)
            return try Set(leavers).subtracting(WhenPupilsLeave.finishingDay(among: leavers, at: now, in: tx)).sorted()
        }
        return try await Round.each("pupil", of: due, in: database) { pupil in
            try await database.transaction { try WhenPupilsLeave.react([pupil], at: now, in: $0, outbox: outbox) }
            return 1
        }
    }
}
