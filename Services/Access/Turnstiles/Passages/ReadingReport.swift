import Logging
import Metrics

/// Tells the operator what devices have sent: counters for all of it, and a log line for what could not be read.
struct ReadingReport: Sendable {
    /// A message of which nothing was understood.
    struct Unreadable: Hashable, Sendable {
        let device: String
        /// Why it is unreadable, never quoting the message, which may hold a card's number.
        let reason: String
    }

    private let logger: Logger
    /// The metrics factory, captured here because reports are made on the database's thread, outside the task.
    private let metrics = MetricsSystem.factory

    init(logger: Logger) {
        self.logger = logger
        count(RecordReadings.Result())
    }

    /// Makes the counters of a device appear with zero: Prometheus sees no increase in the first value of a series.
    func expect(device: String) {
        readings(of: device).increment(by: 0)
        unreadableMessages(of: device).increment(by: 0)
    }

    /// Reports one committed batch.
    ///
    /// - Parameter devices: the sender of each reading that could be read.
    func add(_ result: RecordReadings.Result, from devices: [String], unreadable: [Unreadable]) {
        count(result)
        for (device, sent) in Dictionary(grouping: devices, by: \.self) { readings(of: device).increment(by: sent.count) }
        for (kind, messages) in Dictionary(grouping: unreadable, by: \.self) {
            unreadableMessages(of: kind.device).increment(by: messages.count)
            logger.warning(
                "a device sent what cannot be read",
                metadata: ["device": "\(kind.device)", "error": "\(kind.reason)", "messages": "\(messages.count)"])
        }
    }

    private func count(_ result: RecordReadings.Result) {
        let outcomes = [
            "passage": result.passages, "repeat": result.repeats, "double_touch": result.doubleTouches,
            "unknown_card": result.unknownCards, "unknown_device": result.unknownDevices, "refused": result.refused,
            "abandoned": result.abandoned,
        ]
        for (outcome, count) in outcomes {
            Counter(label: "access_readings_total", dimensions: [("outcome", outcome)], factory: metrics).increment(by: count)
        }
    }

    private func readings(of device: String) -> Counter {
        Counter(label: "access_device_readings_total", dimensions: [("device", device)], factory: metrics)
    }

    private func unreadableMessages(of device: String) -> Counter {
        Counter(label: "access_unreadable_messages_total", dimensions: [("device", device)], factory: metrics)
    }
}
