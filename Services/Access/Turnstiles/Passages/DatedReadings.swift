import Foundation
import Kernel

/// The readings of a message, or of one portion of it, ready to be recorded.
struct DatedReadings: Sendable {
    private(set) var arrivals: [RecordReadings.Arrival] = []
    /// With their positions in the whole message.
    private(set) var unreadable: [ReadingMessage.Unreadable] = []
    /// Whether some readings are doubtful or left out, because nothing tells their day.
    private(set) var lacksDays: Bool = false

    init() {}

    /// - Parameters:
    ///   - clock: of the whole message.
    ///   - sent: how many readings the message has before these.
    ///   - readable: how many of those can be read.
    init(_ read: ReadingMessage, by clock: BatchClock, afterSent sent: Int = 0, readable: Int = 0) {
        arrivals = read.readings.enumerated().compactMap { index, reading in
            var reading: Reading = reading
            reading.position += sent
            return clock.arrival(of: reading, at: readable + index)
        }
        unreadable = read.unreadable.map { $0.moved(by: sent) }
        lacksDays = read.readings.indices.contains { clock.lacksDay(at: readable + $0) }
    }
}

extension RecordReadings.Senders {
    /// Reads a message by the settings of the device that has sent it.
    func read(_ body: [UInt8], from name: String) throws(ReadingMessage.Refused) -> ReadingMessage {
        let device: Device? = devices[name]
        return try ReadingMessage(body, from: name, zone: zone(of: device), cards: (device?.settings.cards ?? CardFormat()).read)
    }
}
