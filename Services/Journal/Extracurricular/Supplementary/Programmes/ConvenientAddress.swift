import Foundation
import Kernel
import Postgres
import Web

/// The address near which a guardian wants lessons, «Удобный адрес для посещения занятий» (SE-10).
///
/// Each guardian has one for all their children. No external geocoder is used: a typed address takes the coordinates of
/// an organisation in its street, or those that the guardian chooses.
struct ConvenientAddress: Sendable, Equatable {
    /// The address as the guardian typed it; empty when only a place was chosen.
    var typed = ""
    /// The point from which distances are measured; nil for a typed address that could not be located.
    var place: Coordinates?
    /// What a page calls the place: an organisation nearby, or coordinates.
    var placeName = ""

    static let maximumLength = 300

    /// The address for a page: «ул. Лесная, 12 (рядом: Дворец «Маяк»)».
    func text(_ visit: Visit) -> String {
        if typed.isEmpty { return placeName }
        return place == nil ? typed : visit.tr("%@ (near %@)", typed, placeName)
    }

    /// Returns the warning that the address could not be located, with advice; nil when it has coordinates.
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

    /// Locates typed text: as coordinates if it is such, else at an organisation in its street. Nil for empty text.
    static func placing(_ typed: String, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        guard !typed.isEmpty else { return nil }
        if let place = Coordinates(typed) { return ConvenientAddress(place: place, placeName: place.text) }
        guard let neighbour = try StreetAddress(typed)?.neighbour(among: Organisation.open(in: transaction)) else {
            return ConvenientAddress(typed: typed)
        }
        return try near(neighbour, typed: typed, in: transaction)
    }

    /// Returns an address located at the organisation; nil when the organisation has no coordinates.
    static func near(_ organisation: Organisation, typed: String, in transaction: borrowing Transaction) throws -> ConvenientAddress? {
        guard let place = organisation.place else { return nil }
        let name = try Organisation.names(of: [organisation.id], in: transaction)[organisation.id]
        return ConvenientAddress(typed: typed, place: place, placeName: name ?? place.text)
    }

    /// Updates the guardian's address from the text that Identity stores in the data for applications.
    ///
    /// Only a change of that text changes the address. A text received for the first time may be older than what the
    /// guardian chose here, so it replaces nothing.
    ///
    /// - Parameters:
    ///   - typed: the current text; empty when there is none.
    ///   - earlier: the text received before; nil when none was.
    static func follow(_ typed: String, after earlier: String?, of guardian: UUID, in transaction: borrowing Transaction) throws {
        guard typed != earlier else { return }
        let known = try of(guardian, in: transaction)
        if known != nil, earlier == nil || known?.typed == typed { return }
        if typed.isEmpty, try known != placing(earlier ?? "", in: transaction), known?.typed != earlier { return }
        try save(placing(typed, in: transaction), of: guardian, in: transaction)
    }

    /// Stores the guardian's address, or removes it when `address` is nil.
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
