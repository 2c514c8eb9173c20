import Foundation
import RabbitMQ
import Web

/// A message that the bridge publishes in a device's name, in the format that other hardware sends itself.
enum EdgeMessage: Sendable, Equatable {
    case readings([BridgedReading])
    case status(GateStatus)
    case question(GateQuestion)

    private static let readingsInOne = 100

    static func batches(of readings: [BridgedReading]) -> [EdgeMessage] {
        stride(from: 0, to: readings.count, by: readingsInOne).map { .readings(Array(readings[$0...].prefix(readingsInOne))) }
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
        case .unknownAccessPoint(let point): return text.replacing("%@", with: point.map(String.init) ?? "?")
        default: return text
        }
    }
}
