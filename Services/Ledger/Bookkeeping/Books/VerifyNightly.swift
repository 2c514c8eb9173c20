import Foundation
import Kernel
import Logging
import Metrics
import Postgres
import Service

/// Recomputes the books once a night and logs an error when they are wrong (BY-02).
///
/// The result is stored, so one copy verifies for all, every copy shows it from its start on, and a night on which no copy ran is made up
/// at the next start. The gauge stays up until a night without a difference.
struct VerifyNightly: ScheduledJob {
    static let name = "the books checked"

    let context: JobContext
    let zone: SchoolZone
    var pause: Duration { .seconds(60) }

    private let differs = Gauge(label: "ledger_books_differ")
    private let checkedAt = Gauge(label: "ledger_books_checked_timestamp_seconds")

    init(context: JobContext, zone: SchoolZone) {
        self.context = context
        self.zone = zone
    }

    func round(at now: Date) async throws -> Int { try await verifyIfDue(at: now) ? 1 : 0 }

    /// - Returns: whether this copy has verified.
    func verifyIfDue(at now: Date) async throws -> Bool {
        let night = zone.night(at: now)
        // First, because verifying may take long or fail.
        try await showLastResult()
        let result = try await database.transaction { tx -> (isVerified: Bool, difference: String?) in
            let isMine: Bool? = try tx.first("select pg_try_advisory_xact_lock(hashtext(current_schema() || '.verify'))", as: Bool.self)
            let isDone: Bool? = try tx.first("select exists (select from books_check where night >= \(night))", as: Bool.self)
            guard isMine == true, isDone == false else { return (false, nil) }
            let difference = try VerifyBooks.firstDifference(in: tx)
            try tx.execute("insert into books_check (night, checked_at, difference) values (\(night), clock_timestamp(), \(difference))")
            return (true, difference)
        }
        guard result.isVerified else { return false }
        if let difference = result.difference {
            logger.error("the books are wrong", metadata: ["difference": "\(difference)"])
        } else {
            logger.info("the books are right", metadata: ["claims": "\(VerifyBooks.claims.count)"])
        }
        try await showLastResult()
        return true
    }

    private func showLastResult() async throws {
        let last = try await database.records(
            "select checked_at, difference is not null as differs from books_check order by night desc limit 1"
        ) { row in
            try (checkedAt: row["checked_at", as: Date.self], differs: row["differs", as: Bool.self])
        }.first
        differs.record(last?.differs == true ? 1 : 0)
        checkedAt.record(last?.checkedAt.timeIntervalSince1970 ?? 0)
    }
}
