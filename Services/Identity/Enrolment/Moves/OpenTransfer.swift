import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A transfer that waits for a decision or for its first day, with its row locked.
struct OpenTransfer: Record {
    let id: UUID
    let childID: UUID
    let from: TransferRule.Place
    let toSchool: UUID
    let toClass: UUID
    /// Whether the class and its school are still open.
    let hasRoom: Bool
    /// Whether the school has a closing day.
    let isClosing: Bool
    /// The zone of the receiving school, by whose clock the first day begins.
    let zone: SchoolZone
    let acceptedFrom: Day?
    let acceptedBy: UUID?

    init(row: DatabaseRow) throws {
        id = try row["id"]
        childID = try row["child_id"]
        from = try TransferRule.Place(schoolID: row["from_school_id"], classID: row["from_class_id"])
        toSchool = try row["to_school_id"]
        toClass = try row["to_class_id"]
        hasRoom = try row["has_room"]
        isClosing = try row["is_closing"]
        zone = try row.zone()
        acceptedFrom = try row["accepted_from"]
        acceptedBy = try row["accepted_by"]
    }

    /// Locks the waiting transfer that matches a condition about `t`; nil if there is none.
    static func lock(where condition: SQL, in tx: borrowing Transaction) throws -> OpenTransfer? {
        try tx.record(
            """
            select t.id, t.child_id, t.from_school_id, t.from_class_id, t.to_school_id, t.to_class_id, t.accepted_from,
                t.accepted_by, s.time_zone, not c.ended and not s.ended and s.closed_on is null as has_room,
                s.closed_on is not null as is_closing
            from transfer t join school s on s.id = t.to_school_id join class c on c.id = t.to_class_id
            where t.state = 'asked' and \(condition) for update of t
            """, as: OpenTransfer.self)
    }

    /// Locks a transfer on which somebody of the receiving school decides.
    ///
    /// - Throws: ``TransferRefused``.
    static func lock(_ id: UUID, by: UUID, now: Date, in tx: borrowing Transaction) throws -> OpenTransfer {
        let school: UUID? = try tx.first("select to_school_id from transfer where id = \(id)", as: UUID.self)
        guard let school, try TransferSide.isStaff(by, of: school, in: tx) else { throw TransferRefused.notYours }
        guard let open = try lock(where: "t.id = \(id)", in: tx) else { throw TransferRefused.isDecided }
        guard !open.hasBegun(at: now) else { throw TransferRefused.hasBegun }
        return open
    }

    /// Returns the stored word for the state after a step.
    ///
    /// - Throws: ``TransferRefused/isDecided`` for a step that a waiting transfer cannot take.
    func state(after step: TransferRule.Step) throws -> String {
        guard let next = TransferRule.state(after: step, from: .asked) else { throw TransferRefused.isDecided }
        return next.rawValue
    }

    /// Returns whether the first day has come, so that the other services already count the pupil in the new place.
    func hasBegun(at now: Date) -> Bool { acceptedFrom.map { $0 <= zone.day(of: now) } ?? false }

    /// Returns whether the transfer, accepted for a day, moves a pupil who is in this place on that day.
    func holds(for place: PupilPlace, on day: Day) -> Bool {
        let move: OrderedMove = OrderedMove(
            day: day, isTransfer: true, fromSchoolID: from.schoolID, fromClassID: from.classID, toSchoolID: toSchool,
            toClassID: toClass)
        return hasRoom && !place.isErased && place.classID != nil
            && move.holds(atSchool: place.schoolID, inClass: place.currentClassID)
    }

    /// Clears the first day, and publishes nothing.
    func forgetAcceptance(in tx: borrowing Transaction) throws {
        try tx.execute("update transfer set accepted_from = null, accepted_by = null, accepted_at = null where id = \(id)")
    }

    /// Clears the first day, if there is one, and publishes the pupil without that move. Callers publish the transfer.
    func takeAcceptanceBack(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard acceptedFrom != nil else { return }
        try forgetAcceptance(in: tx)
        try publishPupil(to: outbox, in: tx)
    }

    /// Lets an accepted transfer wait for a decision again, and publishes it with its pupil.
    func lapse(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try takeAcceptanceBack(in: tx, outbox)
        try tx.execute("update transfer set version = version + 1 where id = \(id)")
        try TransferFacts.publish([id], to: outbox, in: tx)
    }

    /// Publishes the pupil after his coming moves have changed.
    func publishPupil(to outbox: Outbox, in tx: borrowing Transaction) throws {
        try tx.execute("update pupil set version = version + 1 where person_id = \(childID)")
        try TouchedPeople(pupils: [childID]).publish(to: outbox, in: tx)
    }
}
