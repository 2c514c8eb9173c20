import Foundation
import Kernel
import Postgres

/// The parts of an account's balance that are on hold, by purpose. There are no other kinds of hold.
struct Holds: Equatable {
    /// The money that the family has asked to be paid out (BY-04).
    var cashOuts: Money = .zero
    /// The money being refunded to the bank card that it came from (AC-02).
    var cardReturns: Money = .zero
    /// The money reserved for a lunch while a point of sale is offline. The child can spend it, so it counts as free.
    var allowances: Money = .zero

    /// What is on its way out of the account: nobody can spend it.
    var leaving: Money { cashOuts + cardReturns }

    /// SQL for the pending cash-outs of account `m`, and below its card refunds; queried only if it holds anything.
    static let cashOutsOfAccount: SQL = """
        case when m.held > 0
            then coalesce((select c.amount from cash_out c where c.account_id = m.id and c.state = 'asked'), 0) else 0 end
        """
    static let cardReturnsOfAccount: SQL = """
        case when m.held > 0
            then coalesce((select sum(r.amount) from card_refund r where r.account_id = m.id and r.state = 'asked'), 0)::bigint
            else 0 end
        """
}

extension Transaction {
    /// Returns each account's sum of pending cash-outs and card refunds; accounts that hold nothing are left out.
    func leaving(_ accounts: [UUID]) throws -> [UUID: Money] {
        let rows: [(UUID, Money, Money)] = try rows(
            """
            select m.id, \(Holds.cashOutsOfAccount), \(Holds.cardReturnsOfAccount)
            from meals_account m where m.id = any(\(accounts)) and m.held > 0
            """, as: UUID.self, Money.self, Money.self)
        return Dictionary(
            rows.map { account, cashOuts, cardReturns in (account, cashOuts + cardReturns) }, uniquingKeysWith: { first, _ in first })
    }
}
