import Foundation
import Kernel

/// One payment at the acquirer with its rows, one for each child that it is for.
///
/// The rows are asked for, opened and cancelled together. Once it is paid, each is credited and refunded by itself.
struct SharedPayment: Equatable, Sendable {
    /// The row whose id is the order's, and whose page the payer comes back to.
    let first: CardPayment
    /// All rows in the order of their ids, the first among them.
    let rows: [CardPayment]

    init?(_ rows: [CardPayment]) {
        guard let first = rows.first(where: { ($0.orderID ?? $0.id) == $0.id }) else { return nil }
        self.first = first
        self.rows = rows
    }

    var ids: [UUID] { rows.map(\.id) }
    /// What the payer pays, the fees included.
    var total: Money { rows.map(\.total).total }

    /// What is asked of the acquirer; the same whenever it is asked again.
    func order(returnTo publicAddress: String, accountNumbers: [String]) -> CardOrder {
        let accounts: String = rows.count == 1 ? "лицевого счёта" : "лицевых счетов"
        let ordered: [CardPayment] = [first] + rows.filter { $0.id != first.id }
        return CardOrder(
            id: first.id, total: total,
            description: String("Пополнение \(accounts) \(accountNumbers.joined(separator: ", "))".prefix(128)),
            returnAddress: publicAddress + first.path, receipt: first.receipt, way: first.isBySBP ? .sbp : nil,
            shares: ordered.map { CardShare(accountID: $0.accountID, amount: $0.amount, fee: $0.fee) })
    }
}
