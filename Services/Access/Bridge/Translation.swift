import Foundation
import Kernel

/// One event of a controller as a reading.
struct BridgedReading: Encodable, Sendable, Equatable {
    enum Result: String, Encodable, Sendable {
        case passed, refused, abandoned
    }

    /// Made of the event alone, so that a repeat has the same in whatever batch it comes.
    let key: String
    /// Without an offset it is the school's local time. Nil when the device's clock showed no real date.
    let at: String?
    var card: String?
    var form: String?
    var user: Int?
    let direction: Direction?
    var result = Result.passed
}

/// What the records of one call come to.
struct Translation: Sendable, Equatable {
    private(set) var readings: [BridgedReading] = []
    var unreadable = 0
    private var outdated = 0

    /// Further back than this, a date comes from a clock that has started anew, and the passage is a recent one.
    private static let oldestRealDate = 10 * 365

    /// Leaves out an old log, which a terminal sends whole when it is first connected: Access would move its passages to the present.
    ///
    /// - Parameters:
    ///   - reading: what to publish.
    ///   - day: by the device's clock.
    ///   - today: the school's.
    mutating func add(_ reading: BridgedReading, of day: Day?, today: Day) {
        if let age = day?.days(until: today), (Int(DeviceClock.oldestStored / 86_400)...Self.oldestRealDate).contains(age) {
            outdated += 1
        } else {
            readings.append(reading)
        }
    }

    var problems: [BridgeProblem] {
        (unreadable > 0 ? [.unreadableRecords(unreadable)] : []) + (outdated > 0 ? [.outdatedRecords(outdated)] : [])
    }
}
