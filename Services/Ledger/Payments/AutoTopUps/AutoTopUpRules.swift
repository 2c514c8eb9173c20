import Events
import Foundation
import Kernel

/// The times and the refusals of automatic top-ups; values only.
enum AutoTopUpRules {
    /// From a warning to its debit.
    static let notice: TimeInterval = 3 * 3600
    /// A debit that is this late, as after an outage, is announced anew.
    static let warningLasts: TimeInterval = 12 * 3600
    /// A debit that the acquirer's list lacks for this long was never made.
    static let search: TimeInterval = 6 * 3600
    /// How far the acquirer's clock may be from ours.
    static let skew: TimeInterval = 3600
    /// How long the payer has to save his card at the bank.
    static let linking: TimeInterval = 3600
    /// How long a consent waits for the order that has suspended it to be undone. Five months outlast every undo.
    static let suspension: TimeInterval = 153 * 86_400
    static let maximumCap = Money(roubles: 100_000)

    /// When a debit that is announced now is made. The notice of one between 21:00 and 7:00 runs from 7:00.
    static func due(announcedAt now: Date, in zone: SchoolZone) -> Date {
        let hour: Int = zone.timeOfDay(of: now).hour
        guard hour < 7 || hour >= 21 else { return now + notice }
        return zone.date(zone.day(of: now) + (hour < 7 ? 0 : 1), .midnight.adding(minutes: 7 * 60)) + notice
    }

    /// What follows a debit that took no money.
    enum Refusal: Equatable {
        /// Nobody's fault and short: a new debit is announced at once.
        case soon
        /// Not the payer's fault: he is told, and it is tried tomorrow.
        case tomorrow
        /// Tried once more tomorrow; the second in a row ends it.
        case onceMore(AutoTopUpCause)
        case end(AutoTopUpCause)

        /// - Parameter reason: the acquirer's reason of a cancellation, or the code of its error.
        init(_ reason: String) {
            self =
                switch reason {
                case "issuer_unavailable", "internal_timeout": .soon
                case AutoTopUpRules.neverArrived, "invalid_credentials": .tomorrow
                case "permission_revoked": .end(.revoked)
                case "card_expired", "payment_method_restricted", "fraud_suspected", "invalid_card_number",
                    "country_forbidden":
                    .end(.unusable)
                case "forbidden", CardRules.testShop: .end(.shopRefused)
                case "insufficient_funds": .onceMore(.notEnoughMoney)
                case "payment_method_limit_exceeded": .onceMore(.bankLimit)
                default: .onceMore(.declined)
                }
        }
    }

    /// Our reason for a debit that the acquirer does not have.
    static let neverArrived = "never_arrived"
}
