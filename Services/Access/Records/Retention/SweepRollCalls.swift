import Configuration
import Directory
import Foundation
import Kernel
import Postgres
import Service

/// Deletes roll calls and their ticks after their term or, if it is shorter, that of the passages they rely on.
///
/// It also stores the sightings of recent roll calls, whose copies will be deleted in a few days.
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
        let recent: [UUID] = try await database.rows(
            "select distinct school_id from roll_call_start where began_at > \(now - RollCall.lessonsKnown) order by school_id",
            as: UUID.self)
        _ = try await Round.shareSchools(recent, in: database) { id in
            try await database.transaction { tx in
                if let school = try Directory.school(id, in: tx) { try RollCall.noteSighted(at: school, now: now, in: tx) }
                return 0
            }
        }
        guard let days else { return 0 }
        let isOld: SQL = "began_at < \(now - Double(days) * 86_400)"
        // The lists go first, or one batch of starts would cascade to all pupils of many schools.
        let lists: [SQL] = ["roll_call_tick", "roll_call_expected", "roll_call_sighted"]
        for table in lists {
            try await Batches().delete(
                from: table, where: "(school_id, start_id) in (select school_id, id from roll_call_start where \(isOld))", in: database)
        }
        return try await Batches().delete(from: "roll_call_start", where: isOld, orderedBy: "began_at", in: database)
    }
}
