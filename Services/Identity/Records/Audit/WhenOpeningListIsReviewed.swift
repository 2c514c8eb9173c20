import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes to the school's audit log who has loaded a list of opening balances, and who has confirmed or declined it (IN-1).
enum WhenOpeningListIsReviewed {
    static let hearing: Hearing = Hearing(
        queue: "identity.opening-balances", [.each(OpeningReviewChanged.self) { heard, tx, _ in try record(heard.event, in: tx) }])

    static func record(_ review: OpeningReviewChanged, in tx: borrowing Transaction) throws {
        let act: [String: String] = ["day of the act": review.day.iso, "total of the act, ₽": review.total.description]
        try Audit.note(
            .openingBalancesLoaded, by: review.sentBy, onlyAt: [review.schoolID], detail: act, at: review.sentAt,
            id: .derived(from: review.listID, "sent"), in: tx)
        guard let decision = review.decision else { return }
        // After a restore of Ledger a list may be decided again, and otherwise.
        let action: AuditAction = decision.isConfirmed ? .openingBalancesConfirmed : .openingBalancesDeclined
        try Audit.note(
            action, by: decision.by, onlyAt: [review.schoolID], detail: act, at: decision.at,
            id: .derived(from: review.listID, "\(action.rawValue) \(decision.by.text)"), in: tx)
    }
}
