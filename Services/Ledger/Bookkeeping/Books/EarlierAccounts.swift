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

    /// Returns a subquery with `id, person_id, school_id, is_staff` of the accounts that the school has had at any time since a moment.
    static func of(_ school: UUID, since moment: Date) -> SQL {
        """
        (select id, person_id, school_id, is_staff from meals_account where school_id = \(school)
        union
        select gone.* from school_crossing away
        cross join lateral (select id, person_id, school_id, is_staff from meals_account where id = away.account_id offset 0) gone
        where away.from_school_id = \(school) and away.kind = 'move' and away.made_at >= \(moment))
        """
    }

    /// Returns SQL for the school that had an account at a moment. `account` is the alias of a row with `id` and today's `school_id`.
    static func school(of account: SQL, at moment: SQL) -> SQL {
        """
        coalesce((
            select from_school_id from (select * from school_crossing where account_id = \(account).id offset 0) later
            where later.kind = 'move' and later.made_at >= \(moment) order by later.number limit 1), \(account).school_id)
        """
    }
}
