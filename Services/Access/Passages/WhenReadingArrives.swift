import Foundation
import Messaging
import Postgres

/// What hardware says is kept as it was said, and then understood (design §5, «A passage»).
enum WhenReadingArrives {
    /// - Parameter report: is told of the batch once it is committed.
    static func react(to messages: [RawMessage], in transaction: borrowing Transaction, outbox: Outbox, report: ReadingReport? = nil) throws {
        var unreadable: [ReadingReport.Unreadable] = []
        var arrivals: [RecordReadings.Arrival] = []
        var names: [String] = []
        var outcomes: [String] = []
        for message in messages {
            // device.<name>.reading: the broker lets a device speak under its own name only.
            let words = message.routingKey.split(separator: ".", omittingEmptySubsequences: false)
            let name = words.count > 1 ? String(words[1]) : ""
            names.append(name)
            do throws(ReadingMessage.Refused) {
                let read = try ReadingMessage(message.body, from: name)
                arrivals += read.readings.map {
                    RecordReadings.Arrival(
                        reading: $0, receivedAt: message.receivedAt, sentAt: read.sentAt, isStored: read.isStored)
                }
                outcomes.append("readings")
            } catch {
                outcomes.append(reason(error))
                let logged = if case .tampered = error { "it claims to be another device" } else { reason(error) }
                unreadable.append(ReadingReport.Unreadable(device: name, reason: logged))
            }
        }
        try transaction.execute(
            """
            insert into raw_reading (device_name, received_at, body, outcome)
            select * from unnest(\(names), \(messages.map(\.receivedAt)), \(messages.map { Bytes($0.body) }), \(outcomes))
            """)
        let result = try RecordReadings(arrivals: arrivals).run(in: transaction, outbox: outbox)
        let devices = arrivals.map(\.reading.device)
        transaction.afterCommit { [unreadable] in report?.add(result, from: devices, unreadable: unreadable) }
    }

    private static func reason(_ refused: ReadingMessage.Refused) -> String {
        switch refused {
        case .notJSON: "not readable as JSON"
        case .noReading: "no reading in it"
        case .noCard: "a reading without a card"
        case .noText: "a text in it is too long or has the character 0"
        case .tampered(let claims): "tampered: it claims to be \(claims)"
        }
    }
}
