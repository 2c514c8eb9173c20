import Foundation
import Kernel
import Metrics
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The nightly verification", .database(LedgerService.migrations)) struct VerifyNightlyTests {
    let school = SchoolOfTests()
    let log = NotedLog()

    /// A copy that has just started.
    private func copy(_ metrics: NotedMetrics = NotedMetrics()) -> VerifyNightly {
        withMetricsFactory(metrics) {
            VerifyNightly(context: JobContext(school.database, school.outbox, logger: log.logger), zone: .moscow)
        }
    }

    @Test("BY-02: one copy verifies each night, and a night on which none ran is made up at the start")
    func onceANight() async throws {
        try await school.open()
        let one = copy()
        let other = copy()
        let now = school.now
        async let first = one.verifyIfDue(at: now)
        async let second = other.verifyIfDue(at: now)
        try await expectEqual([first, second].count { $0 }, 1)
        let night = SchoolZone.moscow.start(of: school.today + 1) + 2 * 3600
        try await expect(!copy().verifyIfDue(at: night - 1))
        try await expectEqual([one.verifyIfDue(at: night), other.verifyIfDue(at: night + 60)], [true, false])
        try await expect(copy().verifyIfDue(at: now + 3 * 86_400))
        expectEqual(log.count(of: "the books are right"), 3)
    }

    @Test("BY-02: a copy shows the last result from its start on, without verifying again")
    func shownAfterStart() async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        func shown(at now: Date) async throws -> Double? {
            let metrics = NotedMetrics()
            _ = try await copy(metrics).verifyIfDue(at: now)
            #expect((metrics.last("ledger_books_checked_timestamp_seconds") ?? 0) > 0)
            return metrics.last("ledger_books_differ")
        }
        func shiftBalance(by kopecks: Int) async throws {
            try await school.database.transaction { [masha = school.masha] tx in
                try tx.script("set local session_replication_role = replica")
                try tx.execute("update meals_account set balance = balance + \(kopecks) where person_id = \(masha)")
            }
        }
        try await shiftBalance(by: 1)
        try await expectEqual(shown(at: school.now), 1)
        try await shiftBalance(by: -1)
        try await expectEqual(shown(at: school.now + 60), 1)
        expectEqual(log.count(of: "the books are wrong"), 1)
        try await expectEqual(shown(at: school.now + 86_400), 0)
    }
}
