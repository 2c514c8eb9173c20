import Foundation
import Kernel
import RabbitMQ
import Web

/// A message that the bridge publishes in a device's name, in the format that other hardware sends itself.
enum EdgeMessage: Sendable, Equatable {
    case readings([BridgedReading])
    case status(GateStatus)
    case question(GateQuestion)

    private static let readingsInOne = 100
    private static let mostReadingsInOne: Int = 5000

    /// Cuts readings into messages. One without a real date stays with its neighbours, by which Access dates it.
    static func batches(of readings: [BridgedReading], today: Day) -> [EdgeMessage] {
        let isDated: [Bool] = readings.map { LogAges.age(of: $0.at.flatMap { Day(String($0.prefix(10))) }, today: today) != nil }
        var batches: [EdgeMessage] = []
        var start: Int = 0
        for end in readings.indices.map({ $0 + 1 }) {
            let limit: Int = end == readings.count ? 0 : isDated[end - 1] && isDated[end] ? readingsInOne : mostReadingsInOne
            guard end - start >= limit else { continue }
            batches.append(.readings(Array(readings[start..<end])))
            start = end
        }
        return batches
    }

    func brokerMessage(from device: String, to exchange: String) throws -> BrokerMessage {
        func message(_ kind: String, _ body: some Encodable) throws -> BrokerMessage {
            BrokerMessage(
                exchange: exchange, routingKey: "device.\(device).\(kind)", body: try body.edgeJSON(), contentType: "application/json")
        }
        switch self {
        // No make marks a backlog, so every reading travels as stored: its own time counts however long it has waited.
        case .readings(let readings): return try message("reading", ["readings": readings])
        case .status(let status): return try message("status", status)
        case .question(let question): return try message("question", question)
        }
    }
}

extension BridgeProblem {
    /// The problem's Russian text, for the `problem` field of a status.
    var text: String {
        let text = GateVerdict.catalogue.text(english, .russian)
        switch self {
        case .unreadableRecords(let count), .outdatedRecords(let count), .oldRecordsWithoutTime(let count):
            return text.replacing("%@", with: String(count))
        case .uncountedEvents(let kinds): return text.replacing("%@", with: kinds.map(String.init).joined(separator: ", "))
        case .unknownAccessPoint(let point): return text.replacing("%@", with: point.map(String.init) ?? "?")
        default: return text
        }
    }
}
