import Foundation
import Kernel
import Web

/// Where a cash or card payment lies and how it got there, for the payment's own page.
struct PaymentWhereabouts: Encodable, Sendable, Equatable {
    /// Each account with its sum; empty while no other account than the paid one has any.
    let parts: [String]
    /// The accountant's moves, the oldest first.
    let moves: [String]
    /// The form that moves or divides it; nil while that cannot be done.
    let movePath: String?
    /// The message that follows a move; nil on any other visit.
    let justMoved: String?

    /// Says in a list where a payment lies now; nil while no other account than the paid one has any of it.
    static func words(holders: [String], paid: String, _ visit: Visit) -> String? {
        guard holders.contains(where: { $0 != paid }) else { return nil }
        let numbers: String = holders.map(\.spacedNumber).joined(separator: ", ")
        return holders.count == 1 ? visit.tr("now on the account %@", numbers) : visit.tr("now on the accounts %@", numbers)
    }

    /// Returns nil unless this school was paid, because the accounts are its pupils'.
    init?(_ payment: DirectPayment?, at school: UUID, _ visit: Visit) {
        guard let payment, payment.school == school else { return nil }
        parts = payment.isMoved ? payment.parts.map { "\($0.number.spacedNumber): \(visit.money($0.amount))" } : []
        let steps: [Int: [DirectPayment.Change]] = Dictionary(grouping: payment.changes.filter { $0.refund == nil }, by: \.step)
        moves = steps.sorted { $0.key < $1.key }.map { _, changes in
            let sums: [String] = changes.map { "\($0.part.number.spacedNumber) \(visit.format.signed($0.part.amount))" }
            return "\(visit.date(changes[0].day)): \(sums.joined(separator: ", ")). \(changes[0].reason)"
        }
        justMoved = visit.isAsked(.saved) && !moves.isEmpty ? visit.tr("The payment has been moved, and the balances have changed.") : nil
        movePath = payment.canBeMoved ? payment.allocationAddress : nil
    }
}
