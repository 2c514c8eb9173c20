import Foundation
import Postgres

/// Ends the open requests to erase a child whose authors have lost their rights. Such a request never returns with the rights.
///
/// A parent who has had himself erased too has lost nothing: his request about the child stands.
enum LapsedDeletions {
    /// Returns the children who have such a request.
    static func children(at now: Date, in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select distinct r.person_id from deletion_request r where \(hasLapsed(at: now)) order by 1", as: UUID.self)
    }

    @discardableResult
    static func close(about child: UUID, at now: Date, in tx: borrowing Transaction) throws -> Int {
        try tx.execute("update deletion_request r set refused = 'rightsEnded' where r.person_id = \(child) and \(hasLapsed(at: now))")
    }

    private static func hasLapsed(at now: Date) -> SQL {
        """
        r.cancelled_at is null and r.done_at is null and r.refused is null and r.requested_by <> r.person_id
        and not exists (select from deletion_request own where own.person_id = r.requested_by and own.done_at is not null) and (
            \(GuardianshipEnds.areOver(of: "r.requested_by", about: "r.person_id")) or exists (
                select from rights_ending e join school s on s.id = e.school_id
                where e.guardian_id = r.requested_by and e.child_id = r.person_id and e.cancelled_at is null
                    and e.from_on <= (\(now)::timestamptz at time zone s.time_zone)::date))
        """
    }
}
