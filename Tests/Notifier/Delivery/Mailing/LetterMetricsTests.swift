import CoreMetrics
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("What the operator sees of letters", .database(NotifierService.migrations)) struct LetterMetricsTests {
    let database = TestDatabase.current.database

    @Test("attempts are counted by outcome; a deferred letter is late, one that waits for the morning is not") func measured() async throws
    {
        let now = Date(timeIntervalSince1970: 1_800_000_000)
        let worker = UUID()
        let metrics = NotedMetrics()
        let letters = ["sent", "refused", "deferred", "asleep"].map { name in
            QueuedLetter(
                id: .v7(), personID: .v7(), kind: .alert, email: "a@example.org", subject: "", text: "", html: "", name: name,
                notBefore: name == "asleep" ? now + 8 * 3600 : nil)
        }
        let claimed = try await database.transaction { tx in
            try LetterQueue.add(letters, at: now, in: tx)
            return try LetterQueue.claim(at: now, by: worker, in: tx)
        }
        let outcomes: [String: LetterOutcome] = ["refused": .refused("550 5.1.1"), "deferred": .later("451")]
        let round = LetterRound(
            database: database, worker: worker, width: 1, clock: { now }, logger: Logger(label: "test"),
            send: { outcomes[$0.name] ?? .sent }, tell: { _, _, _ in })
        let work = MeasureLetters(context: JobContext(database, Outbox(service: "test")))
        try await withMetricsFactory(metrics) {
            _ = await round.run(claimed, claimedUntil: now + LetterQueue.term)
            try await work.measure(at: now + 20)
            try await database.execute("delete from letter where name = 'deferred'")
            try await work.measure(at: now + 3600)
        }
        for outcome in ["sent", "refused", "deferred"] {
            expectEqual(metrics.sum("notifier_letter_attempts_total{kind=alert,outcome=\(outcome)}"), 1)
        }
        expectEqual(metrics.values("notifier_letters_waiting"), [2, 1])
        expectEqual(metrics.values("notifier_letter_delay_seconds"), [20, 0])
    }
}
