import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Updates groups when Identity changes a class or moves a pupil.
/// It runs in the transaction that applies the event, so that no teacher keeps rights by outdated groups.
package enum WhenPlacesChange {
    package static func react(to placed: DirectoryParts.Placed, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        var changed: Set<UUID> = []
        if !placed.classes.isEmpty {
            changed = try WholeClasses.keep(try Directory.classes(placed.classes, in: transaction), in: transaction)
            changed.formUnion(try endWithout(classes: placed.classes, in: transaction))
        }
        if !placed.pupils.isEmpty { changed.formUnion(try leave(placed.pupils, in: transaction)) }
        guard !changed.isEmpty else { return }
        try GroupStates.changed(changed, in: transaction)
        try GroupStates.tell(in: transaction, outbox: outbox)
    }

    /// Ends the groups whose classes have all ended, and returns their IDs.
    private static func endWithout(classes: [UUID], in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows(
            """
            update study_group g set ended = true
            where g.kind <> 'wholeClass' and g.class_ids && \(classes) and not g.ended
                and not exists (select from study_group c where c.id = any(g.class_ids) and not c.ended)
            returning id
            """, as: UUID.self)
    }

    /// A pupil's place in a group, with the school and classes that the group belongs to.
    private struct Membership: Record {
        let groupID: UUID
        let personID: UUID
        let kind: String
        let schoolID: UUID
        let classIDs: [UUID]
        let from: Day?

        init(row: DatabaseRow) throws {
            groupID = try row["group_id"]
            personID = try row["person_id"]
            kind = try row["kind"]
            schoolID = try row["school_id"]
            classIDs = try row["class_ids"]
            from = try row["from_on"]
        }
    }

    /// Whether it is a place in the class that a scheduled change of year will give the pupil.
    private static func isPrepared(_ membership: Membership, in transaction: borrowing Transaction) throws -> Bool {
        guard let from = membership.from, from.month >= 7,
            let coming = try Directory.comingYear(at: membership.schoolID, in: transaction), from.year > coming.year
        else { return false }
        return coming.classID(of: membership.personID).map(membership.classIDs.contains) ?? false
    }

    /// Takes pupils out of the groups of the class or school that they have left, from the day of the move.
    private static func leave(_ pupils: [UUID], in transaction: borrowing Transaction) throws -> Set<UUID> {
        let memberships = try transaction.records(
            """
            select m.group_id, m.person_id, g.kind, g.school_id, g.class_ids, m.from_on
            from study_group_member m join study_group g on g.id = m.group_id
            where m.person_id = any(\(pupils)) and (m.until_on is null or m.until_on >= current_date - 1) and not g.ended
            """, as: Membership.self)
        guard !memberships.isEmpty else { return [] }
        let places = Dictionary(
            try Directory.children(Array(Set(memberships.map(\.personID))), in: transaction).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let moves = try Directory.lastMoves(of: Array(places.keys), in: transaction)
        var changed: Set<UUID> = []
        for membership in memberships {
            let group = membership.groupID
            let person = membership.personID
            let school = membership.schoolID
            let classes = membership.classIDs
            guard let place = places[person] else { continue }
            let isAtSchool = place.schoolID == school || membership.kind == GroupKind.supplementary.rawValue
            let isInClass = classes.isEmpty || place.classID.map(classes.contains) ?? false
            if !place.hasLeft && isAtSchool && isInClass { continue }
            if !place.hasLeft, try isPrepared(membership, in: transaction) { continue }
            let day = try moves[person] ?? Directory.zone(of: school, in: transaction).day(of: Date())
            if try GroupPeople.leave(person, group, from: day, in: transaction) { changed.insert(group) }
        }
        return changed
    }
}
