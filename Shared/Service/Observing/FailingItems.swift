import Logging
import Metrics

/// Reports the items that fail in the runs of one scheduled job, in the log and the metrics, until they recover.
struct FailingItems {
    /// The maximum number of items with a metric series of their own; the rest are counted as `others`. All are logged.
    static let maximumNamed = 20
    /// An item that keeps failing is logged again after this time.
    private static let logInterval: Duration = .seconds(3600)

    private let work: String
    private let retryDelay: Duration
    private let logger: Logger
    private let others: Gauge
    private var failing: [String: (failedAt: ContinuousClock.Instant, loggedAt: ContinuousClock.Instant)] = [:]
    private var named: [String: Gauge] = [:]

    /// - Parameter retryDelay: how long after its failure an item counts as failing, even in runs without its error.
    init(work: String, retryDelay: Duration, logger: Logger) {
        self.work = work
        self.retryDelay = retryDelay
        self.logger = logger
        others = Gauge(label: "zvonok_round_failing_items", dimensions: [("work", work), ("item", "others")])
    }

    /// Records the errors of a completed run, by item.
    mutating func note(_ errors: [String: any Error], at now: ContinuousClock.Instant = .now) {
        for (item, known) in failing where errors[item] == nil && now - known.failedAt >= retryDelay {
            failing[item] = nil
            named.removeValue(forKey: item)?.destroy()
            logger.notice("an item fails no more", metadata: ["work": "\(work)", "item": "\(item)"])
        }
        for (item, error) in errors.sorted(by: { $0.key < $1.key }) {
            if let known = failing[item], now - known.loggedAt < Self.logInterval {
                failing[item] = (now, known.loggedAt)
            } else {
                failing[item] = (now, now)
                logger.error("an item failed; the round went on", metadata: ["work": "\(work)", "item": "\(item)", "error": "\(error)"])
            }
            guard named[item] == nil, named.count < Self.maximumNamed else { continue }
            named[item] = Gauge(label: "zvonok_round_failing_items", dimensions: [("work", work), ("item", item)])
            named[item]?.record(1)
        }
        others.record(failing.count - named.count)
    }
}
