import Foundation
import Logging
import Postgres
import Service

/// Deletes the lines of card lists whose person never came. Whoever got their number years later would get the card too.
struct SweepWaitingCards: RepeatedWork {
    static let name = "old waiting cards"
    /// How many days a line waits: long enough for a list from the spring to meet the pupils of September.
    private static let days: Double = 180

    let database: Database
    let logger: Logger
    var pause: Duration { .seconds(3600) }

    func round() async throws -> Int { try await sweep(at: Date()) }

    /// - Returns: how many lines were deleted.
    func sweep(at now: Date) async throws -> Int {
        try await database.execute("delete from waiting_card where arrived_at < \(now - Self.days * 86_400)")
    }
}
