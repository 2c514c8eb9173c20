import Foundation
import Kernel
import Postgres

/// What the navigator knows of a child: when he was born, which his parents say once.
enum NavigatorChild {
    static func born(_ child: UUID, in transaction: borrowing Transaction) throws -> Day? {
        try transaction.first("select born_on from navigator_child where child_id = \(child)", as: Day.self)
    }

    static func save(_ child: UUID, born: Day?, by guardian: UUID, in transaction: borrowing Transaction) throws {
        guard let born else {
            try transaction.execute("delete from navigator_child where child_id = \(child)")
            return
        }
        try transaction.execute(
            """
            insert into navigator_child (child_id, born_on, told_by) values (\(child), \(born), \(guardian))
            on conflict (child_id) do update set born_on = excluded.born_on, told_by = excluded.told_by
            """)
    }
}

/// «Удобный адрес для посещения занятий» (SE-10): each guardian's own.
struct ConvenientAddress: Sendable, Equatable {
    let place: Coordinates
    /// What a page calls it.
    let name: String

    static func of(_ guardian: UUID, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        try transaction.record("select latitude, longitude, place from convenient_address where guardian_id = \(guardian)") { row in
            try Coordinates(row["latitude", as: Double.self], row["longitude", as: Double.self]).map {
                try ConvenientAddress(place: $0, name: row["place"])
            }
        }.flatMap(\.self)
    }

    /// - Parameter address: nil when he has none any more.
    static func save(_ address: ConvenientAddress?, of guardian: UUID, in transaction: borrowing Transaction) throws {
        guard let address else {
            try transaction.execute("delete from convenient_address where guardian_id = \(guardian)")
            return
        }
        try transaction.execute(
            """
            insert into convenient_address (guardian_id, latitude, longitude, place)
            values (\(guardian), \(address.place.latitude), \(address.place.longitude), \(address.name))
            on conflict (guardian_id) do update set latitude = excluded.latitude, longitude = excluded.longitude, place = excluded.place
            """)
    }
}
