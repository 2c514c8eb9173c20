import Foundation
import Kernel

/// Requests one refund from the acquirer; it is run repeatedly until the outcome is known.
///
/// Any 4xx says that this request changed nothing. An earlier one whose answer was lost may have been carried out all
/// the same, and an idempotency key is remembered for a day only: so after an earlier request, the acquirer's own list
/// of the payment's refunds decides.
struct AskAcquirerForRefund: Sendable {
    enum Answer: Equatable, Sendable {
        case told(AcquirerRefund)
        /// The refund was not made and will not be, with the reason.
        case notMade(AcquirerFailure)
    }

    let acquirer: any Acquirer
    /// The acquirer's ID of the payment.
    let payment: String
    let amount: Money
    let reason: String
    let receipt: CardReceipt?
    let key: UUID
    /// When the refund was first requested; an older refund is another one.
    let since: Date
    /// How many times the refund was requested before.
    let asks: Int
    /// The acquirer's IDs of the payment's other refunds.
    var others: Set<String> = []
    /// Whether the whole payment is refunded.
    /// A second refund is then refused whatever its key, so retries are always safe.
    var isWhole = false

    /// How far the acquirer's clock may be behind ours.
    private static let clocks: TimeInterval = 600
    /// The seconds after which an unanswered request can no longer reach the acquirer.
    private static let longestWay: TimeInterval = 12

    /// Requests the refund and returns its outcome; throws ``AcquirerFailure`` while the outcome is unknown.
    func run(at now: Date) async throws(AcquirerFailure) -> Answer {
        guard isWhole || now.timeIntervalSince(since) <= CardRules.keyLives else {
            return try await look(orElse: .refused(code: "no_answer", "no refund of the payment was made"), isLate: true)
        }
        do {
            return .told(try await acquirer.refund(payment, amount: amount, reason: reason, receipt: receipt, key: key))
        } catch {
            guard error.isRefusal else { throw error }
            return asks == 0 ? .notMade(error) : try await look(orElse: error)
        }
    }

    /// Looks for the refund in the acquirer's list for the payment, and returns `.notMade(failure)` if it is not there.
    ///
    /// - Parameter isLate: no request was sent lately, so none can still be on its way.
    func look(orElse failure: AcquirerFailure, isLate: Bool = false) async throws(AcquirerFailure) -> Answer {
        // Another shop's list is empty too: only whoever knows the payment can say that nothing of it went back.
        _ = try await acquirer.payment(payment)
        let made: [AcquirerRefund] = try await acquirer.refunds(of: payment).filter {
            $0.amount == amount && !others.contains($0.id) && ($0.madeAt ?? since) >= since - Self.clocks
        }
        let order: [AcquirerRefund.Status] = [.succeeded, .pending, .canceled]
        let found: AcquirerRefund? = order.lazy.compactMap { status in made.first { $0.status == status } }.first
        if let found { return .told(found) }
        // The question before this one may still be on its way.
        guard isLate || CardRules.pause(afterAsks: asks - 1) > Self.longestWay else {
            throw .unknown("an earlier question may still be heard")
        }
        return .notMade(failure)
    }
}
