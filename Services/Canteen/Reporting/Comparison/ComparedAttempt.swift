import Events
import Foundation
import Kernel

/// A charge attempt as it stood when Canteen queried Ledger, and the verdict that follows from Ledger's report.
///
/// The verdict does not depend on clocks. Only Ledger's answer ends an attempt, and Ledger reads its data after the
/// query was written. So Ledger must agree with an ended attempt, unless one of the two services has lost commits or
/// the attempt has changed since.
struct ComparedAttempt: Codable, Sendable, Equatable {
    enum State: String, Codable, Sendable {
        case asked, accepted, declined, withdrawing, withdrawn
    }

    enum Verdict: Sendable, Equatable {
        case agrees
        /// No difference: a till is waiting for Ledger's answer, and the attempt is given up if none comes.
        case waits
        /// No difference: the command or its answer is in transit or lost. Resending the command is idempotent.
        case repeatCharge, repeatWithdrawal
        /// Sold, and Ledger does not have the charge.
        case chargeAgain
        /// Sold, but Ledger has since declined the charge, whose id can never be posted; a new attempt is needed.
        case chargeByNewAttempt
        /// Refused or undone, and Ledger has the charge posted.
        case withdraw
        /// Sold, and Ledger has a withdrawal that Canteen has lost.
        case undo
        /// The meal was eaten, but a withdrawal that Canteen has lost closed the charge's id in Ledger.
        case giveUp
        case otherAmount
    }

    let chargeID: UUID
    let saleID: UUID
    let state: State
    /// The sale's amount.
    let amount: Money
    /// Whether a till waits for Ledger's answer; false for a class's meal and for an offline sale.
    let isAwaited: Bool

    /// Returns what to do about the attempt, given Ledger's report of its charge.
    ///
    /// - Parameter charge: nil if Ledger has no charge with this id.
    func verdict(given charge: ReportedCharge?) -> Verdict {
        let isOtherAmount = charge.map { $0.amount != amount } ?? false
        switch (state, charge?.state) {
        case (.accepted, nil): return .chargeAgain
        case (.accepted, .posted): return isOtherAmount ? .otherAmount : .agrees
        case (.accepted, .declined): return .chargeByNewAttempt
        case (.accepted, .withdrawn): return .undo
        case (.declined, .posted), (.withdrawn, .posted): return .withdraw
        case (.declined, _), (.withdrawn, _): return .agrees
        case (.withdrawing, _): return .repeatWithdrawal
        case (.asked, _) where isAwaited: return .waits
        case (.asked, .withdrawn): return .giveUp
        case (.asked, _): return isOtherAmount ? .otherAmount : .repeatCharge
        }
    }
}
