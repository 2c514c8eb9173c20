import Directory
import Events
import Foundation
import Kernel
import Postgres

extension Digests {
    /// For how many minutes after its hour a digest may wait for a pause in the family's events.
    private static let longestWait: Int = 50

    /// Returns the digests to write now, and postpones by `lag` the readers whose children have events after `until`.
    ///
    /// A daily digest would omit those events, although its balance and its open matters already show their effect.
    func postponingBusy(_ due: [DueGuardian], after until: Date, at now: Date, in tx: borrowing Transaction) throws -> [DueGuardian] {
        let patient: [DueGuardian] = due.filter { reader in
            let latest: Date = reader.zone.date(reader.day, reader.choice.sendAt) + TimeInterval(Self.longestWait * 60)
            return reader.kind == .daily && now < latest && reader.zone.day(of: latest) == reader.day
        }
        guard lag > 0, settled < until, !patient.isEmpty else { return due }
        let busy: [UUID] = try tx.rows(
            """
            update digest_due set quiet_until = \(now + lag) where person_id = any(array(
                select g.guardian_id from \(Directory.childrenOfGuardians) g
                where g.guardian_id = any(\(patient.map(\.personID)))
                    and exists (select from notice n where n.child_id = g.child_id and n.changed_at > \(until) offset 0)))
            returning person_id
            """, as: UUID.self)
        // The weekly digest waits too, because the daily one may begin where the last digest of either kind ended.
        return due.filter { !busy.contains($0.personID) }
    }
}
