import Foundation
import Metrics
import Postgres
import Service

/// Shows the queue of letters in the metrics.
struct MeasureLetters: ScheduledJob {
    static let name = "letters measured"

    let context: JobContext
    var quota: DailyQuota?
    var pause: Duration { .seconds(30) }

    func round(at now: Date) async throws -> Int {
        // Prometheus sees no increase in the first value of a series.
        for kind in LetterKind.allCases {
            for outcome in [LetterOutcome.sent, .refused(""), .later("")] { outcome.counter(of: kind).increment(by: 0) }
        }
        try await measure(at: now)
        return 0
    }

    /// Records the queue's metrics. An e-mail is late only once it is due; a failed one counts from when it was queued.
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
        let quota = quota
        let figures = try await database.read { tx -> [String: Int] in
            let use = quota == nil ? DailyQuota.Use() : try DailyQuota.use(at: now, in: tx)
            return [
                "notifier_letter_kinds_paused": try LetterPause.all(at: now, in: tx).count,
                "notifier_letters_over_quota": try quota?.waiting(at: now, after: use, in: tx) ?? 0,
                "notifier_letter_quota_used": use.access + use.others,
                "notifier_bounces_of_sender": try BounceHealth.ourFault(at: now, in: tx)?.count ?? 0,
                "notifier_unclear_returns": try UnclearReturn.count(in: tx),
            ]
        }
        for (label, figure) in figures { Gauge(label: label).record(figure) }
    }
}

extension LetterOutcome {
    /// Counts the attempts that ended this way.
    func counter(of kind: LetterKind) -> Counter {
        let outcome =
            switch self {
            case .sent: "sent"
            case .refused: "refused"
            case .later, .held: "deferred"
            }
        return Counter(label: "notifier_letter_attempts_total", dimensions: [("kind", kind.rawValue), ("outcome", outcome)])
    }
}
