import Foundation
import Postgres

/// Computes when guardianships end, which decides until when their holders' permissions and orders hold.
enum GuardianshipEnds {
    /// Returns the SQL expression for the last day of a row of `guardianship`, which is null if it has no end.
    ///
    /// An entry of the office counts before its day has come, for the parent and for the adults whom he has invited.
    static func lastDay(of row: SQL) -> SQL {
        """
        least(case when \(row).ended then \(row).last_on else \(row).until_on end,
            (select min(e.from_on) - 1 from rights_ending e
                where e.child_id = \(row).child_id and e.cancelled_at is null
                    and e.guardian_id in (\(row).guardian_id, \(row).granted_by)))
        """
    }

    /// The relation `guardian_id, child_id, is_over, until_on` has a row for each ended guardianship.
    ///
    /// A guardianship that a merge of accounts has ended goes on in the account that stays, and has the end of that
    /// one. Its `until_on` is therefore null or a coming day until `is_over`.
    static let ofEnded: SQL = """
        (select g.guardian_id, g.child_id,
            case when merged.into_id is null then true else coalesce(heir.ended, g.until_on is not null) end as is_over,
            case when merged.into_id is null then \(lastDay(of: "g"))
                when heir.ended is null then g.until_on else heir.until_on end as until_on
        from guardianship g
            left join lateral (
                select merged_into as into_id from person where id = g.guardian_id and g.ended_by = 'merged'
            ) merged on true
            left join lateral (
                select k.ended, \(lastDay(of: "k")) as until_on from guardianship k join person o on o.id = k.guardian_id
                where k.child_id = g.child_id
                    and (o.id = merged.into_id or o.merged_into = merged.into_id and k.ended_by <> 'merged')
                order by k.ended, k.last_on desc limit 1
            ) heir on true
        where g.ended)
        """

    /// Returns the SQL condition that `giver` was a guardian of `child` and is none any more.
    static func areOver(of giver: SQL, about child: SQL) -> SQL {
        """
        exists (select from \(ofEnded) past
            where past.guardian_id = \(giver) and past.child_id = \(child) and past.is_over)
        """
    }

    /// Counts a change of rights for the accounts that were merged into these people, and returns those accounts.
    static func touchMerged(into people: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            update person set rights_number = rights_number + 1
            where merged_into = any(\(people)) and id <> all(\(people)) returning id
            """, as: UUID.self)
    }
}
