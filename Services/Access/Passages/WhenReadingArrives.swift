import Foundation
import Messaging
import Postgres

/// What hardware says is kept as it was said, and then understood (design §5, «A passage»).
enum WhenReadingArrives {
    /// - Parameter report: is told of the batch once it is committed.
    static func react(to messages: [RawMessage], in transaction: borrowing Transaction, outbox: Outbox, report: ReadingReport? = nil) throws {
        let names = messages.map { Device.name(inKey: $0.routingKey) }
        let senders = try RecordReadings.Senders(Set(names), in: transaction)
        var unreadable: [ReadingReport.Unreadable] = []
        var arrivals: [RecordReadings.Arrival] = []
        // Of each message.
        var understood: [Result<Range<Int>, ReadingMessage.Refused>] = []
        for (message, name) in zip(messages, names) {
            let device = senders.devices[name]
            do throws(ReadingMessage.Refused) {
                let read = try ReadingMessage(
                    message.body, from: name, zone: senders.zone(of: device), cards: (device?.settings.cards ?? CardFormat()).read)
                understood.append(.success(arrivals.count..<arrivals.count + read.readings.count))
                arrivals += read.readings.map {
                    RecordReadings.Arrival(
                        reading: $0, receivedAt: message.receivedAt, sentAt: read.sentAt, isStored: read.isStored)
                }
            } catch {
                understood.append(.failure(error))
                let logged = if case .tampered = error { "it claims to be another device" } else { reason(error) }
                unreadable.append(ReadingReport.Unreadable(device: name, reason: logged))
            }
        }
        let outcomes = understood.map { if case .failure(let refused) = $0 { reason(refused) } else { "readings" } }
        try transaction.execute(
            """
            insert into raw_reading (device_name, received_at, body, outcome)
            select * from unnest(\(names), \(messages.map(\.receivedAt)), \(messages.map { Bytes($0.body) }), \(outcomes))
            """)
        let result = try RecordReadings(arrivals: arrivals).run(from: senders, in: transaction, outbox: outbox)
        let faults = understood.map { outcome -> DeviceMessage.Fault? in
            switch outcome {
            case .success(let indices): indices.lazy.compactMap { result.faults[$0] }.first
            case .failure(let refused): fault(refused)
            }
        }
        try note(messages, from: names, faults, in: transaction)
        GateNews.note(senders.devices.values.map(\.schoolID), in: transaction)
        let devices = arrivals.map(\.reading.device)
        transaction.afterCommit { [unreadable] in report?.add(result, from: devices, unreadable: unreadable) }
    }

    /// For the devices' pages, which show the last few of each sort: the others are not even copied.
    private static func note(
        _ messages: [RawMessage], from names: [String], _ faults: [DeviceMessage.Fault?], in transaction: borrowing Transaction
    ) throws {
        let last = Dictionary(grouping: messages.indices) { [names[$0], faults[$0]?.rawValue] }.values
            .flatMap { $0.suffix(DeviceMessage.mostOfOneSort) }
        try DeviceMessage.note(
            last.map {
                DeviceMessage(device: names[$0], kind: .reading, receivedAt: messages[$0].receivedAt, body: messages[$0].body, fault: faults[$0])
            }, in: transaction)
    }

    private static func reason(_ refused: ReadingMessage.Refused) -> String {
        switch refused {
        case .notJSON, .wrongFields: "not readable as JSON"
        case .noReading: "no reading in it"
        case .noCard: "a reading without a card"
        case .noText: "a text in it is too long or has the character 0"
        case .tampered(let claims): "tampered: it claims to be \(claims)"
        }
    }

    private static func fault(_ refused: ReadingMessage.Refused) -> DeviceMessage.Fault {
        switch refused {
        case .notJSON: .notJSON
        case .wrongFields: .wrongFields
        case .noReading: .noReading
        case .noCard: .noCard
        case .noText: .noText
        case .tampered: .tampered
        }
    }
}
