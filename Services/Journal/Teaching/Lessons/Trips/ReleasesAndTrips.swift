import Foundation
import Kernel
import Postgres

/// What takes some pupils out of lessons within some days besides notes, read in one statement.
struct ReleasesAndTrips: Sendable {
    let releases: Releases
    /// The earliest first.
    let trips: [TripPlace]

    init(of pupils: [UUID], from: Day, to: Day, in tx: borrowing Transaction) throws {
        let rows: [(release: Release?, trip: TripPlace?)] = try tx.records(Self.query(of: pupils, from: from, to: to)) { row in
            guard try !row["is_trip", as: Bool.self] else { return (nil, try TripPlace(row: row)) }
            let release = try Release(
                id: row["id"], personID: row["person_id"], subject: row["title"], from: row["from_on"],
                until: row["until_on"])
            return (release, nil)
        }
        releases = Releases(all: rows.compactMap(\.release))
        trips = rows.compactMap(\.trip)
    }

    static func query(of pupils: [UUID], from: Day, to: Day) -> SQL {
        let asked: SQL = "person_id = any(\(pupils)) and until_on >= \(from) and from_on <= \(to)"
        return """
            select true as is_trip, id, person_id, title, from_on, until_on, school_id, destination, leaves_at,
                returns_at, agreed_at
            from trip_place where \(asked) and not ended
            union all
            select false, id, person_id, subject, from_on, until_on, null, null, null, null, null
            from lesson_release where \(asked)
            order by from_on, leaves_at, id
            """
    }
}
