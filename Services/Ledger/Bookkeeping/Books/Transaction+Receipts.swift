import Foundation
import Postgres

extension Transaction {
    /// Has the fiscal receipts of a locked account checked, because a movement has brought back money that they may name as spent.
    func reviewReceipts(of account: UUID, after movement: UUID) throws {
        try execute(
            """
            insert into card_advance_review (movement_id, account_id)
            select \(movement), \(account)
            where exists (select from card_payment p join card_offset o on o.payment_id = p.id where p.account_id = \(account))
            on conflict do nothing
            """)
    }
}
