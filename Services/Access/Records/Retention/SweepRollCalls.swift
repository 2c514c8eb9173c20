import Configuration
import Foundation
import Logging
import Postgres
import Service

/// Deletes roll calls and their ticks after their term or, if it is shorter, that of the passages they rely on.
struct SweepRollCalls: RepeatedWork {
    static let name = "old roll calls"

    static let term = RetentionTerm("retention.rollCallDays", of: "roll calls with their ticks", defaultDays: 400, minimumDays: 2)

    let logger: Logger
    var pause: Duration { .seconds(3600) }
    private let database: Database
    private let days: Int?

    init(_ parts: Parts) {
        database = parts.database
        logger = parts.logger
        days = [Self.term, SweepGateRecords.passages].compactMap { $0.days(in: parts.configuration) }.min()
    }

    func round() async throws -> Int { try await sweep(at: Date()) }

    /// - Returns: how many starts were deleted.
    func sweep(at now: Date) async throws -> Int {
        guard let days else { return 0 }
        return try await database.execute("delete from roll_call_start where began_at < \(now - Double(days) * 86_400)")
    }
}
