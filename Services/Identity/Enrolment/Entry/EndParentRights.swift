import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The office ends a parent's rights to a child from a day, which may be past, today or ahead.
struct EndParentRights: Sendable {
    let childID: UUID
    let parentID: UUID
    /// The first day without rights.
    let from: Day
    let paperKind: RightsEnding.PaperKind
    let paper: SignedPaper
    let by: UUID
    let now: Date

    /// Stores the entry, unless one stands already. Returns false if the school never named this parent of the child.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        guard let school = try RightsEnding.lock(child: childID, in: tx),
            try Self.name(ofParent: parentID, of: childID, in: tx) != nil
        else { return false }
        let added: Int = try tx.execute(
            """
            insert into rights_ending (id, guardian_id, child_id, school_id, from_on, paper_kind, paper_number, paper_on,
                entered_at, entered_by)
            values (\(UUID.v7(at: now)), \(parentID), \(childID), \(school), \(from), \(paperKind.rawValue),
                \(paper.number), \(paper.day), \(now), \(by))
            on conflict do nothing
            """)
        guard added > 0, let ending = try RightsEnding.standing(of: parentID, about: childID, in: tx) else { return true }
        try Audit.note(
            .parentRightsEnded, by: by, about: parentID, onlyAt: [school],
            detail: ["first day without rights": from.iso], at: now, in: tx)
        if try from <= Directory.zone(of: school, in: tx).day(of: now) {
            try Self.carryOut(ending, at: now, in: tx, outbox)
        } else {
            try RightsOf.changed(ending.concerned(in: tx), in: tx, outbox)
        }
        let fact: ParentRightsEnded = ParentRightsEnded(
            guardianID: parentID, childID: childID, schoolID: school, from: from, isCancelled: false, at: now)
        try outbox.publish(fact, in: tx)
        return true
    }

    /// Returns the name of a child's present or former parent, and nil for anybody else.
    static func name(ofParent parent: UUID, of child: UUID, in tx: borrowing Transaction) throws -> PersonName? {
        try tx.record(
            """
            select p.surname, p.given_name, p.patronymic from guardianship g join person p on p.id = g.guardian_id
            where g.guardian_id = \(parent) and g.child_id = \(child) and g.source <> 'family' and not p.ended
            """
        ) { try $0.name() }
    }

    /// Ends the guardianships of an entry whose day has come. The caller holds the lock of the child's row.
    static func carryOut(_ ending: RightsEnding, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let parent: UUID = ending.guardianID
        let child: UUID = ending.childID
        let asked: UUID? = try withdrawTransfer(of: ending, at: now, in: tx, outbox)
        try tx.pipeline([
            """
            update rights_ending set carried_out_at = \(now), asked_class_id = \(asked), was_primary = exists (
                select from guardianship where guardian_id = \(parent) and child_id = \(child) and is_primary)
            where id = \(ending.id)
            """,
            """
            update guardianship
            set ended = true, ended_by = 'office', is_primary = false, last_on = least(until_on, \(ending.from - 1))
            where child_id = \(child) and not ended
                and (guardian_id = \(parent) or granted_by = \(parent) and source = 'family')
            """,
        ])
        try LapsedDeletions.close(about: child, at: now, in: tx)
        let next: [UUID] = try EndMissing.nameFirst(of: [child], in: tx)
        try RightsOf.changed(ending.concerned(in: tx).union(next), in: tx, outbox)
        try LapsedConsents.tell(about: child, to: outbox, in: tx)
    }

    /// Withdraws the parent's request for a transfer that has not taken place, and returns the class that it named.
    private static func withdrawTransfer(
        of ending: RightsEnding, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> UUID? {
        let asked: UUID? = try tx.first(
            """
            select t.to_class_id from transfer t join person p on p.id = t.asked_by
            where t.child_id = \(ending.childID) and t.state = 'asked'
                and coalesce(p.merged_into, p.id) = \(ending.guardianID)
            for update of t
            """, as: UUID.self)
        guard let asked else { return nil }
        try WithdrawTransfer(childID: ending.childID, by: ending.enteredBy, now: now).close(in: tx, outbox)
        return asked
    }
}
