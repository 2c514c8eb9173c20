import Events
import Foundation
import Postgres

extension Transaction {
    /// Makes an account's automatic top-ups wait for their payers' yes, because money leaves it without being spent.
    ///
    /// Call it once, with the account locked, when the money stops being spendable. The job of automatic top-ups tells the payers.
    func pauseAutoTopUps(of account: UUID, because intervention: AutoTopUpIntervention) throws {
        try execute(
            """
            update auto_top_up
            set state = case when state = 'linking' then state else 'paused' end, intervention = \(intervention.rawValue),
                is_untold = is_untold or state <> 'paused'
            where account_id = \(account) and state <> 'ended'
            """)
        try execute(
            """
            update auto_debit set state = 'dropped', reason = \(intervention.rawValue), next_at = null
            where account_id = \(account) and state in ('announced', 'warned')
            """)
    }

    /// Ends the consents of a payer who has disputed a payment to the account at his bank. The account must be locked.
    func endAutoTopUps(of account: UUID, disputedBy payer: UUID, at now: Date) throws {
        // Lost debits are recognised by the method, so it stays until they were looked for.
        try execute(
            """
            with ended as (
                update auto_top_up
                set state = 'ended', intervention = 'chargeback', is_untold = state <> 'linking', ended_at = \(now), check_at = null,
                    receipt_email = null, link_at = null, method = case when lost_from is not null then method end
                where account_id = \(account) and by_id = \(payer) and state <> 'ended' returning id
            )
            update auto_debit set state = 'dropped', reason = 'chargeback', next_at = null
            where account_id = \(account) and top_up_id in (select id from ended) and state in ('announced', 'warned')
            """)
    }
}
