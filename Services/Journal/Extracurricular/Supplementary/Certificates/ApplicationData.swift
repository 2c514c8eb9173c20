import Events
import Foundation
import Messaging
import Postgres

/// A local copy of the personal data that one guardian has entered in Identity for one child's applications.
/// The page calls them «Персональные данные для подачи заявлений» (ID-39).
struct ApplicationData: Sendable, Equatable {
    /// The series and number of the guardian's passport.
    var passport: String?
    /// By whom and when the passport was issued.
    var passportIssued: String?
    /// The guardian's registered address.
    var registeredAt: String?
    /// The child's document: kind, series and number.
    var childDocument: String?

    /// Returns the guardian's data for the child; nil when he has filled in nothing.
    static func of(guardian: UUID, child: UUID, in transaction: borrowing Transaction) throws -> ApplicationData? {
        let data = try transaction.record(
            """
            select passport, passport_issued, registered_at, child_document from application_data
            where guardian_id = \(guardian) and child_id = \(child)
            """
        ) { row in
            try ApplicationData(
                passport: row["passport"], passportIssued: row["passport_issued"], registeredAt: row["registered_at"],
                childDocument: row["child_document"])
        }
        return data == ApplicationData() ? nil : data
    }

    /// Stores the event's data if its version is newer, and passes a changed address on to `ConvenientAddress`.
    /// An `ended` event erases the data and keeps only the version.
    static func remember(_ heard: Received<ParticularsChanged>, in transaction: borrowing Transaction) throws {
        let guardian = heard.event.guardianID
        let child = heard.event.childID
        let said = heard.event.ended ? nil : heard.event
        let earlier = try transaction.first(
            "select coalesce(address, '') from application_data where guardian_id = \(guardian) and child_id = \(child) for update",
            as: String.self)
        let stored = try transaction.first(
            """
            insert into application_data as known
                (guardian_id, child_id, address, passport, passport_issued, registered_at, child_document, version)
            values (\(guardian), \(child), \(said?.address), \(said?.passport), \(said?.passportIssued), \(said?.registeredAt),
                \(said?.childDocument), \(heard.version))
            on conflict (guardian_id, child_id) do update set address = excluded.address, passport = excluded.passport,
                passport_issued = excluded.passport_issued, registered_at = excluded.registered_at,
                child_document = excluded.child_document, version = excluded.version
            where excluded.version > known.version
            returning version
            """, as: Int64.self)
        guard stored != nil, let said else { return }
        try ConvenientAddress.follow(said.address ?? "", after: earlier, of: guardian, in: transaction)
    }
}
