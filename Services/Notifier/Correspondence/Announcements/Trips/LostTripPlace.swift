import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Tells parents that a child who was to go stays: after a move, a lapsed yes or a no that holds again (PO-3).
struct LostTripPlace: Sendable {
    let copies: SendCopies

    /// Call it when a stored place has ended or come back. One that has come back withdraws the unsent letters.
    func tell(of childID: UUID, _ consent: TripConsent, on trip: Trip, at now: Date, in tx: borrowing Transaction)
        throws
    {
        let told: Announcement = trip.announcement
        let parents: [UUID] = try Question.answerers(for: [childID], on: trip.zone.day(of: now), in: tx)
        let version: Int64? = try tx.first(
            "select version from trip_place where trip_id = \(trip.id) and child_id = \(childID)", as: Int64.self)
        guard let version else { return }
        func news(_ version: Int64) -> UUID { .derived(from: trip.id, "loss \(version) of \(childID.text)") }
        guard consent.standing != .agreed else {
            return try SendCopies.withdraw((1...version).map(news), from: parents, in: tx)
        }
        let readers: [UUID] = parents.filter { $0 != consent.deciding?.voice }
        guard !readers.isEmpty, let child = try Directory.child(childID, in: tx), let name = child.name?.given,
            let school = try Directory.school(told.schoolID, in: tx)
        else { return }
        try tx.execute(
            "delete from announcement_reading where announcement_id = \(trip.id) and person_id = any(\(readers))")
        let isAsked: Bool = trip.asks(about: child)
        let isStillInClass: Bool = child.schoolID == told.schoolID && told.addresses(child)
        var said = SendCopies.Said(
            id: news(version), kind: .announcement, title: told.title, text: told.text, from: school.name,
            school: school.id, place: isStillInClass ? told.address : "/")
        said.body = { SendCopies.Body(text: told.localizedText($1.format)) }
        said.heading = { $0.tr("%@ does not take part: %@", name, $1) }
        said.note = { words in
            guard isStillInClass else { return words.tr("The child has left the class that is going.") }
            guard isAsked else { return words.tr("By that day the child will have left the class that goes.") }
            return consent.standing == .refused
                ? words.tr("An earlier refusal by one of the parents holds again.")
                : words.tr("The consent that was given no longer counts.")
        }
        try copies.send(said, to: readers, at: now, in: tx)
    }
}
