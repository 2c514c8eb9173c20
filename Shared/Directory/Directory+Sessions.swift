public import Foundation
public import Postgres

/// A key with which tokens are checked.
public struct PublicKey: Sendable, Hashable {
    public let id: UUID
    /// `ES256`.
    public let algorithm: String
    public let pem: String
    public let validFrom: Date
    public let validUntil: Date
}

extension Directory {
    /// Every key that is not withdrawn and not past its term.
    public static func publicKeys(now: Date = Date(), in tx: borrowing Transaction) throws -> [PublicKey] {
        try tx.records(
            """
            select id, algorithm, public_key, valid_from, valid_until from directory_signing_key
            where not ended and valid_until > \(now) order by valid_from, id
            """
        ) { row in
            try PublicKey(
                id: row["id"], algorithm: row["algorithm"], pem: row["public_key"], validFrom: row["valid_from"],
                validUntil: row["valid_until"])
        }
    }

    /// The sessions that ended in the last day; of some, where they are named.
    public static func endedSessions(among sessions: [UUID]? = nil, in tx: borrowing Transaction) throws -> Set<UUID> {
        let named: SQL = sessions.map { "id \($0.matched)" } ?? "true"
        return Set(try tx.rows("select id from directory_ended_session where \(named)", as: UUID.self))
    }

    public static func isEnded(session: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.first("select id from directory_ended_session where id = \(session)", as: UUID.self) != nil
    }
}
