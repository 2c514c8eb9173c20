import Foundation
import Kernel

extension Payout {
    /// The month of a compensation's list.
    var month: Month? { if case .compensation(let month) = ground { month } else { nil } }

    var isWaiting: Bool { !isPaid && amount > .zero }

    /// Whether it is a waiting compensation of which Canteen tells only the listed sum.
    var isUncorrected: Bool { isWaiting && month != nil && owed == nil && !isRest }

    /// Whether an order or a mark has fixed the sum.
    private var isFixed: Bool { isPaid || order != nil }

    /// Gives each of one child's compensations that is not yet ordered the sum that is owed now.
    ///
    /// What the fixed ones have paid too much or too little goes to the oldest of the others. If there is none, a shortfall becomes
    /// a further payout, and an excess waits for the next list.
    /// - Parameter stored: oldest first.
    static func settled(_ stored: [Payout]) -> [Payout] {
        var payouts: [Payout] = stored
        var carried: Money = .zero
        for payout in stored {
            guard let owed = payout.owed else { continue }
            carried += payout.isFixed ? owed - payout.amount : min(.zero, owed)
        }
        for place in payouts.indices where !payouts[place].isFixed {
            let sum: Money = max(.zero, payouts[place].owed ?? payouts[place].listed) + carried
            payouts[place].amount = max(.zero, sum)
            carried = min(.zero, sum)
        }
        guard carried > .zero, let last = stored.last(where: { !$0.isRest }) else { return payouts }
        let id: UUID = .derived(from: last.id, "rest \(stored.count(where: \.isRest))")
        return payouts + [Payout(id: id, child: last.child, ground: last.ground, amount: carried, order: nil, paper: nil, isRest: true)]
    }

    /// Returns who pays an order that is made on a day: the school pays a compensation, and the holder a balance.
    func payer(under terms: SupplyTerms, on day: Day) -> SupplyParty? { month == nil ? terms.payerOfBalances(on: day) : terms.payer }

    /// Returns the payer that the recorded order names; nil without an order.
    func recordedPayer(under terms: SupplyTerms) -> SupplyParty? { order.flatMap { $0.payer ?? terms.payer(at: $0.madeAt) } }
}
