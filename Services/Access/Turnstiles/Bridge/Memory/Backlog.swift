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
    /// The most minutes between undated records that can all be put at their arrival.
    private static let widestSpread = 60

    /// Begins the log of a controller that is new or was long silent: what it has stored meanwhile may be of any day.
    init(afterSilenceUntil now: Date) {
        followsOld = true
        endsOld = true
        firstTime = nil
        calledAt = now
    }

    init(_ call: Translation, after earlier: Backlog?, at now: Date, today: Day) {
        firstTime = call.readings.first?.at
        if let earlier, let firstTime, earlier.firstTime == firstTime, now < earlier.calledAt + 86_400 {
            followsOld = earlier.followsOld
        } else {
            followsOld = earlier?.isAmongOld(at: now) == true || call.undatedSpread(today: today) > Self.widestSpread
        }
        endsOld = LogAges(of: call.days, today: today, followsOld: followsOld).endsOld
        calledAt = now
    }

    /// Whether a call arriving now would follow an old record.
    func isAmongOld(at now: Date) -> Bool { endsOld && now < calledAt + Self.longestPause }
}
