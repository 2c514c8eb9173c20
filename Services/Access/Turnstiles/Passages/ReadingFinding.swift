import Foundation

/// What was wrong with a message of readings, if anything, for its device's page.
struct ReadingFinding {
    private(set) var fault: DeviceMessage.Fault?
    /// Which readings of a batch it was. It stands before the body, of which only the beginning is kept.
    private var place: String = ""

    /// - Parameter faultOfArrival: what recording has found, by the index among the message's arrivals.
    init(_ read: Result<DatedReadings, ReadingMessage.Refused>, faultOfArrival: (Int) -> DeviceMessage.Fault?) {
        switch read {
        case .failure(let refused): fault = refused.fault
        case .success(let dated) where !dated.unreadable.isEmpty:
            fault = .unreadableReading
            place = ReadingMessage.places(dated.unreadable)
        case .success(let dated) where dated.isShortened: fault = .oldWithoutTime
        case .success(let dated):
            guard let first = dated.arrivals.indices.first(where: { faultOfArrival($0) != nil }) else { return }
            let reading: Reading = dated.arrivals[first].reading
            fault = faultOfArrival(first)
            if dated.arrivals.count > 1 || reading.position > 0 { place = "readings[\(reading.position)] \(reading.cardText): " }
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
        case .noText: .noText
        case .tampered: .tampered
        }
    }
}
