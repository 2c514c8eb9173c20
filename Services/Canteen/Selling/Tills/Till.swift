import Crypto
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A till that may sell: it presents a key of its own with every request.
struct Till: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let name: String

    /// What is typed into the till once; only its hash is kept.
    struct Key: Sendable, Codable, Equatable {
        let tillID: UUID
        let key: String
    }

    static func hash(_ key: String) -> Data { Data(SHA256.hash(data: Data(key.utf8))) }

    /// The till that presents a key, nil for a stranger.
    static func presenting(_ key: String, _ database: Database) async throws -> Till? {
        let own: SQL = "key_hash = \(hash(key)) and not ended"
        let found: SQL = "with heard as (\(noting(own))) select id, school_id, name from till where \(own)"
        return try await database.records(found, as: Till.self).first
    }

    /// Returns the statement that notes a till as heard. It writes once a minute at most, and waits for no lock.
    static func noting(_ condition: SQL) -> SQL {
        """
        update till set heard_at = now() where id in (
            select id from till where \(condition) and coalesce(heard_at < now() - interval '1 minute', true) for no key update skip locked)
        """
    }

    /// Returns when each of a school's tills was last heard, by a request or by a sale of the day.
    static func lastHeard(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [UUID: Date] {
        let rows: [(UUID, Date)] = try tx.rows(
            """
            select id, max(at) from (
                select id, heard_at as at from till where school_id = \(school) and heard_at is not null
                union all select till_id, received_at from sale where school_id = \(school) and day = \(day) and till_id is not null) heard
            group by id
            """, as: UUID.self, Date.self)
        return Dictionary(rows) { $1 }
    }

    /// Lets tills in to the routes for devices.
    static func door(_ database: Database) -> @Sendable (String) async throws -> PresentedDevice? {
        { key in
            try await presenting(key, database).map { PresentedDevice(id: $0.id, schoolID: $0.schoolID, name: $0.name) }
        }
    }

    /// Read by itself in one round trip.
    static func till(_ id: UUID, _ database: Database) async throws -> Till? {
        try await database.records("select id, school_id, name from till where id = \(id) and not ended", as: Till.self).first
    }

    static func all(of school: UUID, in transaction: borrowing Transaction) throws -> [Till] {
        try transaction.records(
            "select id, school_id, name from till where school_id = \(school) and not ended order by name", as: Till.self)
    }

    /// Those that have ended too: what one of them sold may come in late.
    static func everyone(of school: UUID, in transaction: borrowing Transaction) throws -> [Till] {
        try transaction.rows("select id, name from till where school_id = \(school)", as: UUID.self, String.self)
            .map { id, name in Till(id: id, schoolID: school, name: name) }
    }

    /// As the others hear of them, those that have ended too, in the order of their ids, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [TillChanged] {
        try transaction.records(
            """
            select id, version, school_id, name, ended from till
            where \(page.rows(by: "id"))
            """
        ) { row in
            try TillChanged(tillID: row["id"], version: row["version"], schoolID: row["school_id"], name: row["name"], ended: row["ended"])
        }
    }
}

extension Till {
    init(_ device: PresentedDevice) { self.init(id: device.id, schoolID: device.schoolID, name: device.name) }
}

extension Till: Record {
    init(row: DatabaseRow) throws {
        try self.init(id: row["id"], schoolID: row["school_id"], name: row["name"])
    }
}
