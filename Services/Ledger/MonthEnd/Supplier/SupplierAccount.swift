import Foundation
import Kernel

/// A payment to the supplier, an overpayment that he has sent back, or the reversal of either.
struct SupplierPayment: Sendable, Equatable {
    let id: UUID
    /// The sum paid; negative for what goes back.
    let amount: Money
    let paidOn: Day
    /// The number of the payment order.
    let number: Int
    /// The month whose act is paid; nil for an advance.
    let month: Month?
    let reverses: UUID?
    let reason: String
    /// Whose money it is; nil where that was not said.
    var fund: Fund?
    /// Whether the supplier has sent it back, by an order of his own.
    var isReturn: Bool = false
    var contract: UUID?
    /// The order's two sides as they were when it was recorded; nil while a side is not entered.
    var payer: SupplyParty?
    var payee: SupplyParty?
    /// Who should have paid what an agent has paid, by the holders as they are entered now; nil for the school's own payments.
    var dueFrom: MoneyHolder?
    /// Whether `month` was still open when the payment was recorded, so that it had no final act.
    var isAdvance: Bool = false
}

/// All that a supplier has served and was paid under one contract.
struct SupplierAccount: Sendable {
    struct Act: Sendable, Equatable {
        let month: Month
        let shares: Shares
        let isClosed: Bool

        /// What he was to be paid, which is without the cash that he took at the till and what was paid in to him.
        var total: Money { shares.amount - shares.cash - shares.withSupplier }
        /// The act's date in the account: the last day of its month.
        var day: Day { month.next.first - 1 }
    }

    /// What is left to pay of one source's part of an act.
    struct Due: Sendable, Equatable {
        let month: Month
        let fund: Fund
        var left: Money
    }

    /// The acts, oldest first, like `payments`.
    let acts: [Act]
    let payments: [SupplierPayment]

    /// What the supplier is owed at the end of a month, or altogether; below zero when he was paid ahead.
    func debt(after month: Month? = nil) -> Money {
        func counts(_ day: Day) -> Bool { month.map { day < $0.next.first } ?? true }
        return acts.filter { counts($0.day) }.map(\.total).total - payments.filter { counts($0.paidOn) }.map(\.amount).total
    }

    /// Returns whether a month's act may still change, which makes a payment for it an advance.
    func isOpen(_ month: Month) -> Bool { acts.contains { $0.month == month && !$0.isClosed } }

    func reversal(of payment: UUID) -> SupplierPayment? { payments.first { $0.reverses == payment } }

    /// The payments that were not reversed, without the reversals.
    var standing: [SupplierPayment] {
        let reversed = Set(payments.compactMap(\.reverses))
        return payments.filter { $0.reverses == nil && !reversed.contains($0.id) }
    }

    /// What a source has paid, less what has come back to it.
    func paid(from fund: Fund?) -> Money { standing.filter { $0.fund == fund }.map(\.amount).total }

    /// What is left to pay of each act.
    var unpaid: [(act: Act, left: Money)] {
        let open: [Due] = dues.open
        return acts.map { act in (act, open.filter { $0.month == act.month }.map(\.left).total) }
    }

    /// What the payments of no source have paid of each source's part, in the order in which they pay.
    var paidWithoutSource: [(fund: Fund, amount: Money)] {
        let named = SupplierAccount(acts: acts, payments: standing.filter { $0.fund != nil })
        return Fund.allCases.reversed().map { (fund: $0, amount: named.debt(of: $0) - debt(of: $0)) }
            .filter { $0.amount != .zero }
    }

    /// What a source owes; below zero when it has paid ahead.
    private func debt(of fund: Fund) -> Money {
        let (open, ahead) = dues
        return open.filter { $0.fund == fund }.map(\.left).total - (ahead[fund] ?? .zero)
    }

    /// What each source still owes of each act, and what it has paid ahead; the key nil holds advances of no source.
    ///
    /// A payment goes to the act that it names; advances, and what an act was paid too much, go to the oldest ones.
    /// One source never pays for another. A payment of no source pays the children's accounts' part first.
    var dues: (open: [Due], ahead: [Fund?: Money]) {
        var open: [Due] = []
        var ahead: [Fund?: Money] = [:]
        for act in acts {
            for fund in Fund.allCases.reversed() {
                let part: Money = act.shares.part(of: fund)
                open.append(Due(month: act.month, fund: fund, left: max(.zero, part)))
                if part < .zero { ahead[fund, default: .zero] -= part }
            }
        }
        /// Returns what is not needed of the sum.
        func pay(_ sum: Money, from fund: Fund?, for month: Month?) -> Money {
            var rest: Money = sum
            for place in open.indices where open[place].fund == fund ?? open[place].fund {
                guard open[place].month == month ?? open[place].month else { continue }
                let part: Money = min(rest, open[place].left)
                open[place].left -= part
                rest -= part
            }
            return rest
        }
        let payers: [Fund?] = Fund.allCases.map { Optional($0) } + [nil]
        let made: [SupplierPayment] = standing
        for fund in payers {
            for payment in made where payment.fund == fund {
                let rest: Money = payment.month.map { pay(payment.amount, from: fund, for: $0) } ?? payment.amount
                ahead[fund, default: .zero] += rest
            }
        }
        // What has come back beyond a source's overpayment is owed again, with the last act.
        for fund in payers {
            guard let rest = ahead[fund], rest < .zero, let month = acts.last?.month ?? made.last.map({ Month(of: $0.paidOn) }) else {
                continue
            }
            let owing: Fund = fund ?? .accounts
            if let place = open.firstIndex(where: { $0.month == month && $0.fund == owing }) {
                open[place].left -= rest
            } else {
                open.append(Due(month: month, fund: owing, left: -rest))
            }
            ahead[fund] = .zero
        }
        for fund in payers { ahead[fund] = pay(ahead[fund] ?? .zero, from: fund, for: nil) }
        return (open.filter { $0.left > .zero }, ahead.filter { $0.value > .zero })
    }
}
