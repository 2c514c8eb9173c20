import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Staff of the receiving school take the pupil in (SC-02), from today or from a later day.
///
/// From his first day the staff of the old school see him no more: here at once, in every other service as soon as it hears of his new
/// place. Only then that service answers that its part is done. Until a later day the transfer stays asked, and can get another day.
struct ConfirmTransfer: Sendable {
    let id: UUID
    let by: UUID
    let now: Date
    /// The pupil's first day in the new class; nil means today.
    var firstDay: Day?

    /// - Returns: whether the pupil has moved, and does not wait for a later day.
    /// - Throws: ``TransferRefused``.
    @discardableResult
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let open = try OpenTransfer.lock(id, by: by, now: now, in: transaction)
        guard let place = try PupilPlace.of([open.childID], locking: true, in: transaction).first, place.classID != nil, !place.isErased
        else { throw TransferRefused.hasLeft }
        // Another school that has accepted him takes him from whichever class he is in by now.
        let isFromAnyClass = place.hasLeft || open.acceptedFrom != nil && open.toSchool != open.from.schoolID
        guard place.schoolID == open.from.schoolID, isFromAnyClass || place.classID == open.from.classID else {
            throw TransferRefused.placeChanged
        }
        guard open.hasRoom else { throw open.isClosing ? TransferRefused.schoolClosed : .noSuchClass }
        let today = open.zone.day(of: now)
        let day = firstDay ?? today
        if let refused = TransferRule.refusal(ofFirstDay: day, today: today) { throw refused }
        if day == today {
            try MoveByTransfer(transfer: open, place: place, by: by, now: now).run(today: today, in: transaction, outbox)
        } else {
            try accept(open, from: day, place, in: transaction, outbox)
        }
        return day == today
    }

    private func accept(_ open: OpenTransfer, from day: Day, _ place: PupilPlace, in transaction: borrowing Transaction, _ outbox: Outbox)
        throws
    {
        // The form was sent twice.
        if open.acceptedFrom == day, open.from.classID == place.currentClassID { return }
        try transaction.execute(
            """
            update transfer set accepted_from = \(day), accepted_by = \(by), accepted_at = \(now),
                from_class_id = \(place.currentClassID), version = version + 1
            where id = \(id)
            """)
        try open.publishPupil(to: outbox, in: transaction)
        guard try TransferRecord.one(id, in: transaction)?.isOvertaken == false else { throw TransferRefused.movesEarlier }
        try Audit.note(
            .transferAccepted, by: by, about: open.childID, school: open.toSchool, detail: ["first day": day.iso], at: now,
            in: transaction)
        try TransferFacts.publish([id], to: outbox, in: transaction)
    }
}

/// Staff of the receiving school do not take the pupil in, and say why.
struct RefuseTransfer: Sendable {
    let id: UUID
    let reason: String
    let by: UUID
    let now: Date

    /// - Throws: ``TransferRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let open = try OpenTransfer.lock(id, by: by, now: now, in: transaction)
        let reason = reason.trimmed
        guard TransferRule.isReason(reason) else { throw TransferRefused.noReason }
        let next = try open.state(after: .refuse)
        try open.takeAcceptanceBack(in: transaction, outbox)
        try transaction.execute(
            """
            update transfer set state = \(next), decided_by = \(by), decided_at = \(now), reason = \(reason), version = version + 1
            where id = \(id)
            """)
        try Audit.note(.transferRefused, by: by, about: open.childID, school: open.toSchool, at: now, in: transaction)
        try TransferFacts.publish([id], to: outbox, in: transaction)
    }
}
