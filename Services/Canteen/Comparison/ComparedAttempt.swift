import Events
import Foundation
import Kernel

/// An attempt as it stood when Canteen queried Ledger, and what follows from Ledger's report.
///
/// No clock decides what is still on its way. An attempt ends only by an answer of Ledger's, and Ledger reads its books after the query was
/// written: so it must have what an ended attempt says, unless one of the two has lost commits or the attempt has changed since.
struct ComparedAttempt: Codable, Sendable, Equatable {
    enum State: String, Codable, Sendable {
        case asked, accepted, declined, withdrawing, withdrawn
    }

    enum Verdict: Sendable, Equatable {
        case agrees
        /// No difference: a till waits for it, and it is given up if no answer comes.
        case waits
        /// No difference: the command or its answer is on its way, or lost. Sending it twice does nothing twice.
        case repeatCharge, repeatWithdrawal
        /// Sold, and Ledger does not have the charge.
        case chargeAgain
        /// Sold, and Ledger has declined the charge since: its id can never be posted.
        case chargeByNewAttempt
        /// Refused or undone, and Ledger has the charge posted.
        case withdraw
        /// Sold, and Ledger has a withdrawal that Canteen has lost.
        case undo
        /// Eaten, and Ledger has closed the charge's id by a withdrawal that Canteen has lost.
        case giveUp
        case otherAmount
    }

    let chargeID: UUID
    let saleID: UUID
    let state: State
    /// Of the sale.
    let amount: Money
    /// Whether a till waits for the answer, as it does not for a class's meal or a sale without the network.
    let isAwaited: Bool

    /// - Parameter charge: nil where Ledger has none of this id.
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
