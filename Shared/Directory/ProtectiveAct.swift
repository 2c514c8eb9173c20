public import Foundation
public import Postgres

/// An act that protects somebody, such as a blocked card. A restore carries it over and applies it again if the backup is older.
///
/// A trigger records it in the transaction of the act, with the SQL functions `record_protection`, `cancel_protection` and
/// `amend_protection`. They do nothing while an act is applied again.
public struct ProtectiveAct: Record, Sendable {
    public let id: UUID
    public let at: Date
    /// Lower-case words with hyphens, which the operator reads. The kind of a copy of another service's act begins with `copy-`.
    public let kind: String
    /// What the act is about, by which the opposite act cancels it.
    public let subject: String
    public let schoolID: UUID?
    /// The person whose erasure deletes the act.
    public let personID: UUID?
    /// A second person, who is only named.
    public let otherID: UUID?
    /// The names of both, for an act that a restore has carried over and that is due or has failed.
    public let names: String?
    private let detailsText: String

    /// The columns that ``init(row:)`` reads.
    public static let columns: SQL = "id, at, kind, subject, school_id, person_id, other_id, names, details::text as details"

    public init(row: DatabaseRow) throws {
        id = try row["id"]
        at = try row["at"]
        kind = try row["kind"]
        subject = try row["subject"]
        schoolID = try row["school_id"]
        personID = try row["person_id"]
        otherID = try row["other_id"]
        names = try row["names"]
        detailsText = try row["details"]
    }

    /// Returns the subject of a kind whose subjects are identifiers.
    public func subjectID() throws -> UUID { try Self.required(UUID(uuidString: subject)) }

    /// Returns the person of a kind whose acts are all about somebody.
    public func person() throws -> UUID { try Self.required(personID) }

    private static func required(_ id: UUID?) throws -> UUID {
        guard let id else { throw DecodingError.valueNotFound(UUID.self, .init(codingPath: [], debugDescription: "incomplete act")) }
        return id
    }

    /// Returns the details that were recorded with the act.
    public func details<Details: Decodable>(as type: Details.Type) throws -> Details {
        try JSONDecoder().decode(type, from: Data(detailsText.utf8))
    }

    /// Deletes an erased person's acts and name. The copies of Identity's acts stay, because they carry the erasure itself.
    public static func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.pipeline([
            "delete from protective_act where person_id = \(person) and kind not like 'copy-%'",
            "update protective_act set names = null where state = 'failed' and \(person) in (person_id, other_id)",
        ])
    }
}
