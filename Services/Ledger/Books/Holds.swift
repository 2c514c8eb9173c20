import Foundation
import Kernel
import Postgres

/// What is set aside of a balance, by what it is for. Nothing else is ever held.
struct Holds: Equatable {
    /// The family has asked for it: it will be paid out (BY-04).
    var cashOuts: Money = .zero
    /// On its way back to the card that it came from (AC-02).
    var cardReturns: Money = .zero
    /// For a lunch while a till has no connection. The child can spend it, so it is free.
    var allowances: Money = .zero

    /// What is on its way out of the account: nobody can spend it.
    var leaving: Money { cashOuts + cardReturns }

    /// The sums of an account `m` that are leaving it; asked only where something is held at all.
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
    /// What is leaving each of these accounts; of those alone from which something is.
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
