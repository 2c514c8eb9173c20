import Foundation
import Kernel

/// What is remembered between the calls of a long log, so that a call's first record has a predecessor too.
struct Backlog: Codable, Sendable, Equatable {
    /// Whether the record before this call's first one was old.
    let followsOld: Bool
    private let endsOld: Bool
    /// The time of the call's first record, which tells a repeated call from the next one.
    private let firstTime: String?
    private let calledAt: Date

    /// The pause between calls after which the log counts as fully sent, and further records as new.
    private static let longestPause: TimeInterval = 600

    init(_ call: Translation, after earlier: Backlog?, at now: Date, today: Day) {
        firstTime = call.readings.first?.at
        if let earlier, let firstTime, earlier.firstTime == firstTime, now < earlier.calledAt + 86_400 {
            followsOld = earlier.followsOld
        } else {
            followsOld = earlier?.isAmongOld(at: now) ?? false
        }
        endsOld = LogAges(of: call.days, today: today, followsOld: followsOld).endsOld
        calledAt = now
    }

    /// Whether a call arriving now would follow an old record.
    func isAmongOld(at now: Date) -> Bool { endsOld && now < calledAt + Self.longestPause }
}
