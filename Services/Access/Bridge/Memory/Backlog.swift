import Foundation
import Kernel

/// Where a call stands in a log that takes many calls, so that its first record has a neighbour too.
struct Backlog: Codable, Sendable, Equatable {
    /// Whether the record before its first one was old.
    let followsOld: Bool
    private let endsOld: Bool
    /// Of its first record. It tells a call that is repeated from the next one.
    private let firstTime: String?
    private let calledAt: Date

    /// After so long the log has been sent, and what comes is new.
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

    /// Whether the next call goes on from an old record.
    func isAmongOld(at now: Date) -> Bool { endsOld && now < calledAt + Self.longestPause }
}
