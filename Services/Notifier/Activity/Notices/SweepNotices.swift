import Configuration
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// The scheduled job that deletes notices older than the retention period, if the operator has set one.
///
/// A notice's day, time and last change must all be older, so that a corrected old mark survives until its digest.
struct SweepNotices: ScheduledJob {
    static let name = "old notices"
    /// The shortest retention: digests look back 14 days, the price of meals 30, the staff's arrivals page 60.
    static let minimumDays = 60
    static let term = RetentionTerm(
        "retention.noticeDays", of: "notices, which families see as a child's past days", defaultDays: 0, minimumDays: minimumDays)

    let context: JobContext
    var pause: Duration { .seconds(600) }
    private let batches: Batches
    private let days: Int?

    init(_ parts: Parts, batches: Batches = Batches()) {
        context = JobContext(parts)
        self.batches = batches
        days = Self.term.days(in: parts.configuration)
    }

    /// - Returns: how many notices were deleted.
    func round(at now: Date) async throws -> Int {
        guard let days else { return 0 }
        let cutoff = now - Double(days) * 86_400
        // No school's day is more than one behind Moscow's.
        let firstKept = SchoolZone.moscow.day(of: cutoff) - 1
        // A book that is not back and a place that is offered still wait on the home page.
        let ofFamilies = try await batches.run { limit in
            try await database.execute(
                """
                delete from notice where id in (
                    select id from notice where day < \(firstKept) and happened_at < \(cutoff) and changed_at < \(cutoff)
                        and (ended or kind <> \(Notice.Kind.loan.rawValue))
                        and (ended or not \(StoredFacts.isOfferedPlace))
                    order by day limit \(limit) for update skip locked)
                """)
        }
        let ofStaff = try await batches.run { limit in
            try await database.execute(
                """
                delete from staff_notice where id in (
                    select id from staff_notice where changed_at < \(cutoff) and happened_at < \(cutoff)
                    order by changed_at limit \(limit) for update skip locked)
                """)
        }
        return ofFamilies + ofStaff
    }
}

extension Received {
    /// Whether the message raises no letter, alert or errand: it is republished, or so old that its notice may have been swept, and
    /// then nothing would recognise it as a repeat.
    var isHistory: Bool { isRepublished || Date().timeIntervalSince(time) > Double(SweepNotices.minimumDays) * 86_400 }
}
