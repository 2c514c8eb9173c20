import Foundation

/// One thing that was wrong with a message of readings, for its device's page.
struct ReadingFinding {
    let fault: DeviceMessage.Fault?
    /// Which readings of a batch it was. It stands before the body, of which only the beginning is kept.
    private var place: String = ""

    /// Returns one finding for each kind of fault, the gravest last; for a sound message, one without a fault.
    ///
    /// - Parameters:
    ///   - sent: how many readings the message has before this portion.
    ///   - faultOfArrival: what recording has found, by the index among the message's arrivals.
    static func all(
        in read: Result<DatedReadings, ReadingMessage.Refused>, afterSent sent: Int = 0, faultOfArrival: (Int) -> DeviceMessage.Fault?
    ) -> [ReadingFinding] {
        switch read {
        case .failure(.noneReadable(let all)):
            return [ReadingFinding(fault: .unreadableReading, place: ReadingMessage.places(all.map { $0.moved(by: sent) }))]
        case .failure(let refused): return [ReadingFinding(fault: refused.fault)]
        case .success(let dated):
            var found: [ReadingFinding] = []
            if !dated.unreadable.isEmpty {
                found.append(ReadingFinding(fault: .unreadableReading, place: ReadingMessage.places(dated.unreadable)))
            }
            if dated.lacksDays { found.append(ReadingFinding(fault: .oldWithoutTime)) }
            for (index, reading) in dated.arrivals.map(\.reading).enumerated() {
                guard let fault = faultOfArrival(index), !found.contains(where: { $0.fault == fault }) else { continue }
                let isOfSeveral: Bool = dated.arrivals.count > 1 || reading.position > 0
                found.append(ReadingFinding(fault: fault, place: isOfSeveral ? "readings[\(reading.position)] \(reading.cardText): " : ""))
            }
            return found.isEmpty ? [ReadingFinding(fault: nil)] : found.reversed()
        }
    }

    func message(_ body: [UInt8], from device: String, at receivedAt: Date) -> DeviceMessage {
        DeviceMessage(device: device, kind: .reading, receivedAt: receivedAt, body: Array(place.utf8) + body, fault: fault)
    }
}

extension ReadingMessage.Refused {
    /// As stored in `raw_reading.outcome`.
    var reason: String {
        switch self {
        case .notJSON, .wrongFields: "not readable as JSON"
        case .noReading: "no reading in it"
        case .noneReadable: "no readable reading in it"
        case .noCard: "a reading without a card"
        case .noText: "a text in it is too long or has the character 0"
        case .tampered(let claims): "tampered: it claims to be \(claims)"
        }
    }

    /// The reason for the log, which quotes nothing of the message.
    var logged: String { if case .tampered = self { "it claims to be another device" } else { reason } }

    fileprivate var fault: DeviceMessage.Fault {
        switch self {
        case .notJSON: .notJSON
        case .wrongFields: .wrongFields
        case .noReading: .noReading
        case .noCard: .noCard
        case .noneReadable: .unreadableReading
        case .noText: .noText
        case .tampered: .tampered
        }
    }
}
