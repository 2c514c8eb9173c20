import Foundation
import Messaging
import Postgres

/// Stores the readings of devices as they arrived, and then makes passages of them.
enum WhenReadingArrives {
    /// - Parameter report: is told of the batch once it is committed.
    static func react(to messages: [RawMessage], in transaction: borrowing Transaction, outbox: Outbox, report: ReadingReport? = nil) throws {
        let names = messages.map { Device.name(inKey: $0.routingKey) }
        let senders = try RecordReadings.Senders(Set(names), in: transaction)
        var unreadable: [ReadingReport.Unreadable] = []
        var arrivals: [RecordReadings.Arrival] = []
        // Of each message.
        var understood: [Result<Range<Int>, ReadingMessage.Refused>] = []
        // The messages of which old readings were left out.
        var shortened: Set<Int> = []
        for (message, name) in zip(messages, names) {
            let device = senders.devices[name]
            do throws(ReadingMessage.Refused) {
                let read = try ReadingMessage(
                    message.body, from: name, zone: senders.zone(of: device), cards: (device?.settings.cards ?? CardFormat()).read)
                let old = read.oldWithoutTime(receivedAt: message.receivedAt, in: senders.zone(of: device))
                if !old.isEmpty { shortened.insert(understood.count) }
                let readings = read.readings.indices.filter { !old.contains($0) }.map { read.readings[$0] }
                understood.append(.success(arrivals.count..<arrivals.count + readings.count))
                arrivals += readings.map {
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
        let findings = understood.enumerated().map { index, outcome -> Finding in
            if shortened.contains(index) { return Finding(fault: .oldWithoutTime) }
            switch outcome {
            case .failure(let refused): return Finding(fault: fault(refused))
            case .success(let indices):
                guard let first = indices.first(where: { result.faults[$0] != nil }) else { return Finding() }
                let place = indices.count > 1 ? "readings[\(first - indices.lowerBound)] \(arrivals[first].reading.cardText): " : ""
                return Finding(fault: result.faults[first], place: place)
            }
        }
        try note(messages, from: names, findings, in: transaction)
        let behind: [UUID] = arrivals.filter(\.isOfBacklog).compactMap { senders.devices[$0.reading.device]?.id }
        try GateProgress.note(Array(senders.devices.values), withBacklog: Set(behind), in: transaction)
        GateNews.note(senders.devices.values.map(\.schoolID), in: transaction)
        let devices = arrivals.map(\.reading.device)
        transaction.afterCommit { [unreadable] in report?.add(result, from: devices, unreadable: unreadable) }
    }

    /// What was wrong with a message, if anything.
    private struct Finding {
        var fault: DeviceMessage.Fault?
        /// Which reading of a batch it was. It stands before the body, of which only the beginning is kept.
        var place = ""
    }

    /// For the devices' pages, which show the last few of each sort: the others are not even copied.
    private static func note(
        _ messages: [RawMessage], from names: [String], _ findings: [Finding], in transaction: borrowing Transaction
    ) throws {
        let last = Dictionary(grouping: messages.indices) { [names[$0], findings[$0].fault?.rawValue] }.values
            .flatMap { $0.suffix(DeviceMessage.mostOfOneSort) }
        try DeviceMessage.note(
            last.map {
                DeviceMessage(
                    device: names[$0], kind: .reading, receivedAt: messages[$0].receivedAt,
                    body: Array(findings[$0].place.utf8) + messages[$0].body, fault: findings[$0].fault)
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
