import Foundation
import Kernel

/// What a device's clock is worth.
///
/// Hardware clocks stop when the power fails and start again in some year of the past, jump, and run ahead. A
/// passage must still stand where it happened, so a time is believed only within what is possible.
enum DeviceClock {
    /// How far a live reading's time may be from ours before the clock counts as wrong.
    static let tolerance: TimeInterval = 120
    /// The oldest a stored reading can be: a device that was off the network for a whole holiday.
    static let oldestStored: TimeInterval = 45 * 86_400
    /// How far a stored reading's time may lie in the future for its clock to count as merely fast, and its arrival as its time.
    private static let longestDrift: TimeInterval = 15 * 60

    /// When it happened, and whether the device's own time had to be set right.
    struct Verdict: Equatable, Sendable {
        var occurredAt: Date
        let isRepaired: Bool
        /// How many seconds the clock is ahead; nil when it is in order or says nothing.
        let aheadSeconds: Int64?
        /// Whether `occurredAt` is only the latest moment at which it can have happened.
        var isTimeUnknown: Bool = false
    }

    /// Decides when a reading happened.
    ///
    /// - Parameters:
    ///   - deviceTime: what the device said, if it said anything readable.
    ///   - sentAt: the device's clock at the moment it sent the message, when it tells.
    ///   - receivedAt: our clock when the message came.
    ///   - isStored: whether the reading waited in the device.
    static func verdict(deviceTime: Date?, sentAt: Date?, receivedAt: Date, isStored: Bool) -> Verdict {
        guard let deviceTime else { return Verdict(occurredAt: receivedAt, isRepaired: true, aheadSeconds: nil, isTimeUnknown: isStored) }
        if let sentAt {
            let ahead = sentAt.timeIntervalSince(receivedAt)
            if abs(ahead) > tolerance {
                let set = deviceTime.addingTimeInterval(-ahead)
                let possible = set <= receivedAt && set > receivedAt.addingTimeInterval(-oldestStored)
                let isBefore = isStored && precedesReset(deviceTime, sentAt: sentAt, receivedAt: receivedAt)
                return Verdict(
                    occurredAt: possible ? set : isBefore ? deviceTime : receivedAt, isRepaired: true, aheadSeconds: seconds(ahead),
                    isTimeUnknown: isStored && !possible && !isBefore && !(0...longestDrift).contains(set.timeIntervalSince(receivedAt)))
            }
        }
        let ahead = deviceTime.timeIntervalSince(receivedAt)
        let oldest = isStored ? oldestStored : tolerance
        guard ahead <= tolerance, ahead >= -oldest else {
            return Verdict(
                occurredAt: receivedAt, isRepaired: true, aheadSeconds: sentAt == nil ? seconds(ahead) : nil,
                isTimeUnknown: isStored && !(0...longestDrift).contains(ahead))
        }
        return Verdict(occurredAt: min(deviceTime, receivedAt), isRepaired: false, aheadSeconds: nil)
    }

    /// Whether a reading was stored while the clock was still right, which has started anew since.
    static func precedesReset(_ deviceTime: Date, sentAt: Date, receivedAt: Date) -> Bool {
        sentAt < receivedAt - oldestStored && (receivedAt - oldestStored...receivedAt).contains(deviceTime)
    }

    /// Reads a time as devices write it: ISO 8601, with or without fractions of a second, and with `T` or a space before the hour.
    ///
    /// - Parameter zone: whose clock it shows when it has no offset.
    static func time(_ text: String, in zone: SchoolZone = .moscow) -> Date? {
        let bytes = text.utf8
        guard bytes.count > 11 else { return nil }
        let hasOffset = bytes.dropFirst(11).contains { "Zz+-".utf8.contains($0) }
        let whole = bytes.dropFirst(10).first == UInt8(ascii: " ") ? text.replacing(" ", with: "T", maxReplacements: 1) : text
        guard !hasOffset else { return moment(whole) }
        guard let wall = moment(whole + "Z")?.timeIntervalSince1970, abs(wall) < 1e11 else { return nil }
        let days = (wall / 86_400).rounded(.down)
        let minutes = ((wall - days * 86_400) / 60).rounded(.down)
        return zone.date(Day(daysSince1970: Int(days)), .midnight.adding(minutes: Int(minutes))) + (wall - days * 86_400 - minutes * 60)
    }

    private static func moment(_ text: String) -> Date? {
        (try? Date(text, strategy: Date.ISO8601FormatStyle(includingFractionalSeconds: true)))
            ?? (try? Date(text, strategy: .iso8601))
    }

    private static func seconds(_ interval: TimeInterval) -> Int64 {
        // A clock can be decades off; it cannot be further off than this counts.
        Int64(max(-1e12, min(1e12, interval)))
    }
}
