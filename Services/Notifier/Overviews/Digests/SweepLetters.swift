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
        try await Digests.sweep(at: now, in: database)
        try await LetterQueue.sweep(at: now, in: database)
        try await SharedAddresses.sweep(at: now, in: database)
        try await ReturnedAddresses.sweep(at: now, in: database)
        try await Batches().delete(from: "alert", where: "ended_at < \(now - 7 * 86_400)", orderedBy: "ended_at", in: database)
        // Also those that nobody sends, because there is no mail server.
        try await Batches().delete(from: "alert", where: "happened_at < \(now - 14 * 86_400)", orderedBy: "happened_at", in: database)
        try await PingQueue.sweep(at: now, in: database)
        try await PhoneCodes.sweep(at: now, in: database)
        try await PushDevice.sweep(in: database)
        let oldest: Day = SchoolZone.moscow.day(of: now) - 30
        try await Batches().delete(from: "absence_note", where: "until_on < \(oldest)", orderedBy: "until_on", in: database)
        try await Batches().delete(from: "sighting", where: "day < \(oldest)", orderedBy: "day", in: database)
        return 0
    }
}
