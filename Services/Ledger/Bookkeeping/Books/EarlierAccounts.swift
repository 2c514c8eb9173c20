import Foundation
import Postgres

/// The personal accounts that a school had at an earlier moment, so that a later move changes no report of the past.
enum EarlierAccounts {
    /// Returns a subquery with `id, person_id, balance, is_staff` of these accounts. The balance is today's.
    ///
    /// An account's first move to or from the school since the moment says where it was. Without such a move it was where it is.
    static func of(_ school: UUID, at moment: Date) -> SQL {
        """
        (with first_move as (
            select distinct on (account_id) account_id, from_school_id = \(school) as is_away from school_crossing
            where (from_school_id = \(school) or to_school_id = \(school)) and kind = 'move' and made_at >= \(moment)
            order by account_id, number
        )
        select id, person_id, balance, is_staff from meals_account
        where school_id = \(school) and id not in (select account_id from first_move)
        union all
        select gone.* from first_move
        cross join lateral (select id, person_id, balance, is_staff from meals_account where id = first_move.account_id offset 0) gone
        where first_move.is_away)
        """
    }
}
