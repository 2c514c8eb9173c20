import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's place on a trip that he goes on: it lets him out with his class.
struct TripPlace: Sendable, Equatable {
    /// How long before a trip begins its pupils may go out, to gather at the bus.
    static let minutesToGather = 15

    let tripID: UUID
    let personID: UUID
    let title: String
    let from: Day
    let until: Day
    let leavesAt: TimeOfDay
    let returnsAt: TimeOfDay

    /// Returns the places on a school's trips of a day, the earliest trip first.
    static func of(school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [TripPlace] {
        try tx.records(query(school: school, on: day)) { row in
            try TripPlace(
                tripID: row["trip_id"], personID: row["person_id"], title: row["title"], from: row["from_on"],
                until: row["until_on"], leavesAt: row["leaves_at"], returnsAt: row["returns_at"])
        }
    }

    static func query(school: UUID, on day: Day) -> SQL {
        """
        select trip_id, person_id, title, from_on, until_on, leaves_at, returns_at from trip_place
        where school_id = \(school) and until_on >= \(day) and from_on <= \(day) and not ended
        order by from_on, leaves_at, trip_id
        """
    }

    static func store(_ received: Received<TripPlaceChanged>, in tx: borrowing Transaction) throws {
        let place: TripPlaceChanged = received.event
        try tx.execute(
            """
            insert into trip_place as known
                (id, trip_id, person_id, school_id, title, from_on, until_on, leaves_at, returns_at, ended, version)
            values (\(place.placeID), \(place.tripID), \(place.personID), \(place.schoolID), \(place.title),
                \(place.from), \(place.until), \(place.leavesAt), \(place.returnsAt), \(place.ended),
                \(received.version))
            on conflict (id) do update set title = excluded.title, from_on = excluded.from_on,
                until_on = excluded.until_on, leaves_at = excluded.leaves_at, returns_at = excluded.returns_at,
                ended = excluded.ended, version = excluded.version
            where excluded.version > known.version
            """)
    }
}
