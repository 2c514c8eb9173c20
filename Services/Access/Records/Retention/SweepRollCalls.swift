import Configuration
import Foundation
import Postgres
import Service

/// Deletes roll calls and their ticks after their term or, if it is shorter, that of the passages they rely on.
struct SweepRollCalls: ScheduledJob {
    static let name = "old roll calls"

    static let term = RetentionTerm("retention.rollCallDays", of: "roll calls with their ticks", defaultDays: 400, minimumDays: 2)

    let context: JobContext
    var pause: Duration { .seconds(3600) }
    private let days: Int?

    init(_ parts: Parts) {
        context = JobContext(parts)
        days = [Self.term, SweepGateRecords.passages].compactMap { $0.days(in: parts.configuration) }.min()
    }

    /// - Returns: how many starts were deleted.
    func round(at now: Date) async throws -> Int {
        guard let days else { return 0 }
        return try await database.execute("delete from roll_call_start where began_at < \(now - Double(days) * 86_400)")
    }
}
