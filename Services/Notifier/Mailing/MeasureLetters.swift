import Foundation
import Logging
import Metrics
import Postgres
import Service

/// Shows the queue of letters in the metrics.
struct MeasureLetters: RepeatedWork {
    static let name = "letters measured"

    let database: Database
    let logger: Logger
    var pause: Duration { .seconds(30) }

    func round() async throws -> Int {
        // Prometheus sees no increase in the first value of a series.
        for kind in LetterKind.allCases {
            for outcome in [LetterOutcome.sent, .refused(""), .later("")] { outcome.counter(of: kind).increment(by: 0) }
        }
        try await measure(at: Date())
        return 0
    }

    /// A letter that waits for the end of quiet hours or for `mail.pace` is not late. One that has failed is, since it was queued.
    func measure(at now: Date) async throws {
        let queue = try await database.rows(
            """
            select count(*), min(case when last_error is null then try_after else queued_at end)
            from letter where state in ('waiting', 'sending')
            """, as: Int.self, Date?.self)
        for (count, due) in queue {
            Gauge(label: "notifier_letters_waiting").record(count)
            Gauge(label: "notifier_letter_delay_seconds").record(max(0, now.timeIntervalSince(due ?? now)))
        }
    }
}

extension LetterOutcome {
    /// Counts the attempts that ended this way.
    func counter(of kind: LetterKind) -> Counter {
        let outcome =
            switch self {
            case .sent: "sent"
            case .refused: "refused"
            case .later: "deferred"
            }
        return Counter(label: "notifier_letter_attempts_total", dimensions: [("kind", kind.rawValue), ("outcome", outcome)])
    }
}
