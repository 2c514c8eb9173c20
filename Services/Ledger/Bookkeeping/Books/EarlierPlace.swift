import Foundation
import Postgres

/// A place in a person's account behind which all its lines since a moment stand, so that earlier years are not read.
///
/// Lines are indexed by their places, and time goes with those. The search goes back from the newest line to one that is a day older
/// than the moment, which leaves room for clocks that differ. The day is added to the column so that no index of times is taken.
enum EarlierPlace {
    /// SQL for such a place among the account's charges of one row; 0 if there is none.
    static func ofCharges(of account: SQL, before moment: Date) -> SQL { ofCharges(of: account, beforeValueOf: "\(moment)") }

    /// SQL for the same place where the moment is an SQL expression, which may differ from account to account.
    static func ofCharges(of account: SQL, beforeValueOf moment: SQL) -> SQL {
        """
        coalesce((
            select older.position from charge older
            where older.account_id = \(account) and older.payee_id is not null
                and older.decided_at + interval '1 day' < \(moment)
            order by older.position desc limit 1), 0)
        """
    }

    /// SQL for such a place among all the account's lines.
    static func ofLines(of account: SQL, before moment: Date) -> SQL {
        """
        greatest(\(ofCharges(of: account, before: moment)), (
            select older.position from entry older
            where older.account_id = \(account) and older.position is not null
                and (select made_at from transfer where id = older.transfer_id) + interval '1 day' < \(moment)
            order by older.position desc limit 1))
        """
    }
}
