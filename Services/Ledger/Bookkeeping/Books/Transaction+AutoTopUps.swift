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
                is_pause_untold = is_pause_untold or state <> 'paused', check_at = agreed_at
            where account_id = \(account) and state <> 'ended'
            """)
        try execute(
            """
            update auto_debit set state = 'dropped', reason = \(intervention.rawValue), next_at = null
            where account_id = \(account) and state in ('announced', 'warned')
            """)
    }
}
