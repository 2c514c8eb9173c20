import Kernel

/// A sum of one child's part of a payment: what is left of that part, or what a refund takes of it.
struct RefundShare: Equatable, Sendable {
    /// What came onto the account.
    var amount: Money
    /// What the payer has paid: with the fee, or all of a part that never came onto the account.
    var total: Money
    /// Of what is left: whether the part was paid and never credited.
    var isUncredited = false

    static let nothing = RefundShare(amount: .zero, total: .zero)

    var fee: Money { total - amount }

    /// Divides a refund that names no child among what is left of a payment's parts.
    ///
    /// Money that never came onto an account goes first. A sum that is just what is left of one part is that part's.
    /// Any other is taken from the accounts in proportion, and from the fees only when the accounts have given all.
    /// What exceeds all of that is noted on the first part and moves nothing.
    static func divide(_ sum: Money, among left: [RefundShare]) -> [RefundShare] {
        var shares: [RefundShare] = left.map { _ in .nothing }
        guard !left.isEmpty else { return shares }
        var rest: Money = sum
        func take(_ wanted: Money, from index: Int, isOfAccount: Bool) {
            let taken: Money = min(wanted, rest)
            shares[index].total += taken
            if isOfAccount { shares[index].amount += taken }
            rest -= taken
        }
        let credited: [Int] = left.indices.filter { left[$0].amount > .zero }
        for index in left.indices where left[index].isUncredited {
            take(left[index].total, from: index, isOfAccount: false)
        }
        let fitting: [Int] = credited.filter { left[$0].amount == rest || left[$0].total == rest }
        let givers: [Int] = fitting.count == 1 ? fitting : credited
        var whole: Int64 = givers.map { left[$0].amount }.total.kopecks
        for index in givers {
            let own: Int64 = left[index].amount.kopecks
            take(Money(kopecks: min(rest.kopecks, whole) * own / whole), from: index, isOfAccount: true)
            whole -= own
        }
        for index in givers + left.indices.filter({ !givers.contains($0) }) {
            take(left[index].fee - shares[index].fee, from: index, isOfAccount: false)
        }
        take(rest, from: 0, isOfAccount: false)
        return shares
    }
}

extension RefundShare {
    /// What is left of one child's part after these refunds, also those that are under way.
    init(leftOf payment: CardPayment, after refunds: [CardRefund]) {
        let gone: [CardRefund] = refunds.filter { $0.paymentID == payment.id && $0.state != .refused }
        let amount: Money = payment.state == .credited ? payment.amount - gone.map(\.amount).total : .zero
        let paid: Money = payment.state == .credited || payment.state == .disputed ? payment.total : .zero
        self.init(
            amount: amount, total: max(amount, paid - gone.map(\.total).total),
            isUncredited: payment.state == .disputed)
    }
}
