import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Updates groups when Identity changes a class or moves a pupil.
/// It runs in the transaction that applies the event, so that no teacher keeps rights by outdated groups.
package enum WhenPlacesChange {
    package static func react(
        to placed: DirectoryParts.Placed, at now: Date = Date(), in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws {
        var changed: Set<UUID> = []
        if !placed.classes.isEmpty {
            changed = try WholeClasses.keep(try Directory.classes(placed.classes, in: transaction), in: transaction)
            changed.formUnion(try endWithout(classes: placed.classes, in: transaction))
        }
        if !placed.pupils.isEmpty {
            // The seats come first: their locks make a cancellation wait for a release that has begun.
            try SuspendedSeat.follow(placed.pupils, at: now, in: transaction, outbox)
            changed.formUnion(try FollowStays.run(for: placed.pupils, at: now, in: transaction))
        }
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
}
