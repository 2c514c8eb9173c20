import Foundation
import Postgres
import Service

/// Deletes the lines of card lists whose person never came. Whoever got their number years later would get the card too.
struct SweepWaitingCards: ScheduledJob {
    static let name = "old waiting cards"
    /// How many days a line waits: long enough for a list from the spring to meet the pupils of September.
    private static let days: Double = 180

    let context: JobContext
    var pause: Duration { .seconds(3600) }

    /// - Returns: how many lines were deleted.
    func round(at now: Date) async throws -> Int {
        try await Batches().delete(
            from: "waiting_card", where: "arrived_at < \(now - Self.days * 86_400)", orderedBy: "arrived_at", in: database)
    }
}
