import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Moves a pupil to the class of his transfer and publishes the transfer as confirmed.
///
/// The caller has locked the transfer and the pupil, and has seen that the transfer holds.
struct MoveByTransfer {
    let transfer: OpenTransfer
    let place: PupilPlace
    let by: UUID
    let now: Date

    /// Moves the pupil from today, whatever day the transfer was accepted for.
    func run(today: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try transfer.forgetAcceptance(in: tx)
        let movements: Movements = try Movements(of: [transfer.childID], in: tx)
        try move(in: tx)
        try finish(movedOn: today, movements, in: tx, outbox)
    }

    /// Moves the pupil from the day that was agreed, which may be over, but not from before his last movement.
    func run(asOf agreed: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let day: Day = max(agreed, place.lastMovement ?? agreed)
        let movements: Movements = try Movements(of: [transfer.childID], in: tx)
        // An order or a list may have brought him into that very class meanwhile.
        if !place.isIn(transfer.toClass) {
            var moved: PupilPlace = place.leaving(on: day)
            moved.schoolID = transfer.toSchool
            try move(in: tx)
            try tx.pipeline(PupilPlace.writingDays(of: [moved.entering(transfer.toClass, on: day)]))
        }
        try finish(movedOn: day, movements, in: tx, outbox)
    }

    private func move(in tx: borrowing Transaction) throws {
        let child: UUID = transfer.childID
        try tx.pipeline([
            """
            update pupil set school_id = \(transfer.toSchool), class_id = \(transfer.toClass), ended = false,
                version = version + 1
            where person_id = \(child)
            """,
            // The school that he has left may be a day ahead.
            """
            update pupil
            set since_on = greatest(since_on, (select max(until_on) + 1 from past_class where person_id = \(child)))
            where person_id = \(child)
            """,
            // His name travels with his place.
            """
            update person set version = version + 1, rights_number = rights_number + ended::int, ended = false,
                ended_at = null, ended_by = null
            where id = \(child)
            """,
            // What one school has printed opens nothing at another.
            """
            update invitation set revoked_at = \(now)
            where child_id = \(child) and school_id <> \(transfer.toSchool) and kind <> 'family' and issued_by is not null
                and used_at is null and revoked_at is null
            """,
            // Codes that wait for his family are the new class's business now.
            """
            update invitation set school_id = \(transfer.toSchool), class_id = \(transfer.toClass)
            where child_id = \(child) and used_at is null and revoked_at is null
            """,
            "update transfer set from_class_id = \(place.currentClassID) where id = \(transfer.id)",
        ])
    }

    private func finish(movedOn day: Day, _ movements: Movements, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let child: UUID = transfer.childID
        let next: String = try transfer.state(after: .confirm)
        try tx.execute(
            """
            update transfer set state = \(next), decided_by = \(by), decided_at = \(now), moved_on = \(day),
                place_version = (select version from pupil where person_id = \(child)), version = version + 1
            where id = \(transfer.id)
            """)
        try Audit.note(.transferConfirmed, by: by, about: child, school: transfer.from.schoolID, at: now, in: tx)
        try TouchedPeople(people: [child], pupils: [child], rights: place.hasLeft ? [child] : [])
            .publish(to: outbox, in: tx)
        try movements.note(outbox, in: tx)
        try TransferFacts.publish([transfer.id], to: outbox, in: tx)
    }
}
