import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The office cancels its entry about a parent's rights, and everything that the entry has ended holds again.
struct RestoreParentRights: Sendable {
    let childID: UUID
    let parentID: UUID
    let by: UUID
    let now: Date

    /// Cancels the entry; without one it changes nothing.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard let school = try RightsEnding.lock(child: childID, in: tx),
            let ending = try RightsEnding.standing(of: parentID, about: childID, in: tx)
        else { return }
        try tx.execute("update rights_ending set cancelled_at = \(now), cancelled_by = \(by) where id = \(ending.id)")
        let restored: [UUID] = try tx.rows(
            """
            update guardianship g set ended = false, ended_by = null from person p
            where g.child_id = \(childID) and g.ended and g.ended_by = 'office' and p.id = g.guardian_id and not p.ended
                and (g.guardian_id = \(parentID) or g.granted_by = \(parentID) and g.source = 'family')
            returning g.guardian_id
            """, as: UUID.self)
        var changed: Set<UUID> = try ending.concerned(in: tx)
        if ending.wasPrimary, restored.contains(parentID) { changed.formUnion(try putFirst(in: tx)) }
        changed.formUnion(try EndMissing.nameFirst(of: [childID], in: tx))
        try RightsOf.changed(changed, in: tx, outbox)
        try LapsedConsents.tell(about: childID, to: outbox, in: tx)
        if let asked = ending.askedClassID { try askAgain(for: asked, in: tx, outbox) }
        try Audit.note(
            .parentRightsRestored, by: by, about: parentID, onlyAt: [school],
            detail: ["first day without rights": ending.from.iso], at: now, in: tx)
        let fact: ParentRightsEnded = ParentRightsEnded(
            guardianID: parentID, childID: childID, schoolID: school, from: ending.from, isCancelled: true, at: now)
        try outbox.publish(fact, in: tx)
    }

    /// Makes the parent the primary one again, and returns who was that meanwhile.
    private func putFirst(in tx: borrowing Transaction) throws -> [UUID] {
        let others: [UUID] = try tx.rows(
            "update guardianship set is_primary = false where child_id = \(childID) and is_primary returning guardian_id",
            as: UUID.self)
        try tx.execute(
            "update guardianship set is_primary = true where child_id = \(childID) and guardian_id = \(parentID)")
        return others
    }

    /// Files the parent's withdrawn request for a transfer anew.
    private func askAgain(for classID: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        do {
            _ = try AskTransfer(childID: childID, classID: classID, by: parentID, now: now).run(in: tx, outbox)
        } catch is TransferRefused {
            // The family has asked for something else since, or the class has been closed.
        }
    }
}
