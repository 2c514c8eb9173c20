import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps who goes on which trip, and corrects the reasons of absences that are already recorded.
package enum WhenTripPlaceChanges {
    package static let hearing = Hearing(
        queue: "journal.trips",
        [.each(TripPlaceChanged.self) { try react(to: $0, in: $1, $2) }.kept(in: "trip_place")])

    static func react(to heard: Received<TripPlaceChanged>, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let id: UUID = heard.event.placeID
        let pupil: UUID = heard.event.personID
        // Another copy may be excusing lessons by the version before this one.
        try tx.execute("select pg_advisory_xact_lock(hashtext('trip_place'), hashtext(\(pupil.uuidString)))")
        // Notifier ends an erased pupil's places, and that may arrive after the erasure.
        guard try tx.first("select true from erased_pupil where person_id = \(pupil)", as: Bool.self) == nil else {
            return
        }
        let before: TripPlace? = try TripPlace.going(where: "id = \(id)", in: tx).first
        guard try store(heard.event, version: heard.version, in: tx) else { return }
        for note in try before?.notesForAbsences(in: tx) ?? [] {
            try GiveReason.takeBack(of: note, in: tx, outbox: outbox)
        }
        for note in try TripPlace.going(where: "id = \(id)", in: tx).first?.notesForAbsences(in: tx) ?? [] {
            try GiveReason(of: note).run(in: tx, outbox: outbox)
        }
    }

    /// Returns false if this version or a later one is already stored.
    private static func store(_ place: TripPlaceChanged, version: Int64, in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            insert into trip_place as known (id, person_id, school_id, title, destination, from_on, until_on, leaves_at,
                returns_at, agreed_at, ended, version)
            values (\(place.placeID), \(place.personID), \(place.schoolID), \(place.title), \(place.destination),
                \(place.from), \(place.until), \(place.leavesAt), \(place.returnsAt), \(place.at), \(place.ended),
                \(version))
            on conflict (id) do update set title = excluded.title, destination = excluded.destination,
                from_on = excluded.from_on, until_on = excluded.until_on, leaves_at = excluded.leaves_at,
                returns_at = excluded.returns_at, ended = excluded.ended, version = excluded.version,
                agreed_at = case when known.ended then excluded.agreed_at else known.agreed_at end
            where excluded.version > known.version
            """) == 1
    }
}
