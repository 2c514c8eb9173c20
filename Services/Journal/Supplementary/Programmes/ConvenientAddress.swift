import Foundation
import Kernel
import Postgres
import Web

/// «Удобный адрес для посещения занятий» (SE-10): each guardian's own, for all their children.
///
/// No address is looked up outside. A typed one lies where an organisation of its street does, or where the guardian says.
struct ConvenientAddress: Sendable, Equatable {
    /// As the guardian wrote it; empty where only a place was chosen.
    var typed = ""
    /// From where distances are counted; nil for a typed address that could not be placed.
    var place: Coordinates?
    /// What a page calls the place: an organisation nearby, or coordinates.
    var placeName = ""

    static let maximumLength = 300

    /// The address for a page: «ул. Лесная, 12 (рядом: Дворец «Маяк»)».
    func text(_ visit: Visit) -> String {
        if typed.isEmpty { return placeName }
        return place == nil ? typed : visit.tr("%@ (near %@)", typed, placeName)
    }

    /// Says that no distances can be counted from the address, and what helps; nil for one that is placed.
    func warning(_ visit: Visit) -> String? {
        guard place == nil else { return nil }
        return visit.tr(
            "We cannot tell where «%@» is. To see the nearest first, choose an organisation near it or give coordinates.", typed)
    }

    static func of(_ guardian: UUID, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        try transaction.record("select typed, latitude, longitude, place from convenient_address where guardian_id = \(guardian)") { row in
            try ConvenientAddress(
                typed: row["typed"], place: Coordinates(row["latitude", as: Double?.self], row["longitude", as: Double?.self]),
                placeName: row["place"])
        }
    }

    /// Places a text by the coordinates that it is, or by an organisation of its street. Nil for an empty one.
    static func placing(_ typed: String, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        guard !typed.isEmpty else { return nil }
        if let place = Coordinates(typed) { return ConvenientAddress(place: place, placeName: place.text) }
        guard let neighbour = try StreetAddress(typed)?.neighbour(among: Organisation.open(in: transaction)) else {
            return ConvenientAddress(typed: typed)
        }
        return try near(neighbour, typed: typed, in: transaction)
    }

    /// An address that lies where an organisation does; nil where that has no coordinates.
    static func near(_ organisation: Organisation, typed: String, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        guard let place = organisation.place else { return nil }
        let name = try Organisation.names(of: [organisation.id], in: transaction)[organisation.id]
        return ConvenientAddress(typed: typed, place: place, placeName: name ?? place.text)
    }

    /// Follows the text that Identity keeps among a guardian's data for applications.
    ///
    /// Only a change of that text changes the address. A text that is heard of for the first time may be older than what the
    /// guardian chose here, so it replaces nothing.
    ///
    /// - Parameters:
    ///   - typed: the text now; empty where there is none.
    ///   - earlier: the text that was heard before; nil where nothing was.
    static func follow(_ typed: String, after earlier: String?, of guardian: UUID, in transaction: borrowing Transaction) throws {
        guard typed != earlier else { return }
        let known = try of(guardian, in: transaction)
        if known != nil, earlier == nil || known?.typed == typed { return }
        if typed.isEmpty, try known != placing(earlier ?? "", in: transaction), known?.typed != earlier { return }
        try save(placing(typed, in: transaction), of: guardian, in: transaction)
    }

    /// Nil removes the guardian's address.
    static func save(_ address: ConvenientAddress?, of guardian: UUID, in transaction: borrowing Transaction) throws {
        guard let address else {
            try transaction.execute("delete from convenient_address where guardian_id = \(guardian)")
            return
        }
        try transaction.execute(
            """
            insert into convenient_address (guardian_id, typed, latitude, longitude, place)
            values (\(guardian), \(address.typed), \(address.place?.latitude), \(address.place?.longitude), \(address.placeName))
            on conflict (guardian_id) do update set typed = excluded.typed, latitude = excluded.latitude,
                longitude = excluded.longitude, place = excluded.place
            """)
    }
}
