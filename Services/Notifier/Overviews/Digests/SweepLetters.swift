import Foundation
import Kernel
import Postgres
import Service

/// Forgets letters that nobody will ask about any more.
struct SweepLetters: ScheduledJob {
    static let name = "old letters forgotten"

    let context: JobContext
    var pause: Duration { .seconds(3600) }

    func round(at now: Date) async throws -> Int {
        try await database.transaction { tx in
            try Digests.sweep(at: now, in: tx)
            try LetterQueue.sweep(at: now, in: tx)
            try SharedAddresses.sweep(at: now, in: tx)
            try ReturnedAddresses.sweep(at: now, in: tx)
            // Also those that nobody sends, because there is no mail server.
            try tx.execute(
                """
                delete from alert where ended_at < \(now.addingTimeInterval(-7 * 86_400)) or happened_at < \(now.addingTimeInterval(-14 * 86_400))
                """)
            try PingQueue.sweep(at: now, in: tx)
            try PushDevice.sweep(in: tx)
            try tx.execute("delete from absence_note where until_on < \(SchoolZone.moscow.day(of: now) - 30)")
            // Of the version before.
            try tx.execute("delete from access_letter where ended_at < \(now.addingTimeInterval(-35 * 86_400))")
        }
        return 0
    }
}
