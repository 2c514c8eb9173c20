import Crypto
import Directory
import Foundation
import Kernel
import Postgres

/// A browser's web push subscription.
struct PushDevice: Sendable, Equatable {
    /// The keys with which messages to it are encrypted (RFC 8291).
    struct Keys: Sendable, Equatable {
        let publicKey: Data
        let secret: Data

        /// Validates the keys; nil unless they are a P-256 public key and a 16-byte secret.
        init?(publicKey: Data, secret: Data) {
            guard secret.count == 16, (try? P256.KeyAgreement.PublicKey(x963Representation: publicKey)) != nil else { return nil }
            self.publicKey = publicKey
            self.secret = secret
        }
    }

    let id: UUID
    let personID: UUID
    let address: String
    let keys: Keys
    let name: String
    let addedAt: Date
    /// Whether its push service has ended it.
    var isGone = false

    /// A hash of the address: a browser recognises its own subscription by it, and the page need not show the address.
    var mark: String { Data(SHA256.hash(data: Data(address.utf8)).prefix(12)).base64URL }

    /// Beyond this number a person's oldest subscriptions end, which his pages tell him.
    static let maximumPerPerson = 12

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [PushDevice] {
        let rows = try tx.records(
            """
            select id, person_id, address, public_key, secret, name, added_at, session_id, gone_at is not null as is_gone from push_device
            where \(condition) order by added_at desc, id
            """
        ) { row -> (device: PushDevice, session: UUID)? in
            guard let keys = try Keys(publicKey: row["public_key"], secret: row["secret"]) else { return nil }
            let device = try PushDevice(
                id: row["id"], personID: row["person_id"], address: row["address"], keys: keys, name: row["name"], addedAt: row["added_at"],
                isGone: row["is_gone"])
            return (device, try row["session_id"])
        }.compactMap(\.self)
        // Whoever has signed out there, or ended that session from elsewhere, is told nothing there from then on.
        let ended = rows.isEmpty ? [] : try Directory.endedSessions(among: rows.map(\.session), in: tx)
        return rows.filter { $0.device.isGone || !ended.contains($0.session) }.map(\.device)
    }

    /// Returns these people's working subscriptions, newest first.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [PushDevice] {
        people.isEmpty ? [] : try found("person_id = any(\(people)) and gone_at is null", in: tx)
    }

    /// Returns all of a person's subscriptions, including those that are gone, newest first.
    static func all(of person: UUID, in tx: borrowing Transaction) throws -> [PushDevice] { try found("person_id = \(person)", in: tx) }

    static func these(_ ids: [UUID], in tx: borrowing Transaction) throws -> [PushDevice] {
        ids.isEmpty ? [] : try found("id = any(\(ids)) and gone_at is null", in: tx)
    }

    /// Stores the subscription. A browser belongs to the person who subscribed in it last.
    func add(session: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from push_device where address = \(address)")
        // It takes the place of the one that he was told is gone.
        let lost = try tx.rows(
            """
            delete from push_device where person_id = \(personID) and gone_at is not null and (session_id = \(session) or name = \(name))
            returning address
            """, as: String.self)
        try LostDevices.withdrawLetters(about: lost, of: personID, in: tx)
        try tx.execute(
            """
            insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
            values (\(id), \(personID), \(session), \(address), \(keys.publicKey), \(keys.secret), \(name), \(addedAt))
            """)
        try tx.execute(
            """
            update push_device set gone_at = \(addedAt) where id in (
                select id from push_device where person_id = \(personID) and gone_at is null
                order by added_at desc, id offset \(Self.maximumPerPerson))
            """)
        try tx.execute(
            """
            delete from push_device where id in (
                select id from push_device where person_id = \(personID) and gone_at is not null
                order by gone_at desc, id offset \(Self.maximumPerPerson))
            """)
    }

    /// Replaces a subscription that the browser has renewed by itself. Waiting pings go to the new address.
    ///
    /// - Parameter previous: the old address; if nil, the session's newest subscription is replaced.
    /// - Returns: false if the person has no such subscription: a renewal never creates one.
    func renew(_ previous: String?, session: UUID, in tx: borrowing Transaction) throws -> Bool {
        let found = try tx.first(
            """
            select id, address from push_device
            where person_id = \(personID) and (address in (\(previous), \(address)) or \(previous)::text is null and session_id = \(session))
            order by address = \(address) desc, added_at desc limit 1 for update
            """, as: UUID.self, String.self)
        guard let (old, oldAddress) = found else { return false }
        try tx.execute("delete from push_device where address = \(address) and id <> \(old)")
        try tx.execute(
            """
            update push_device set address = \(address), public_key = \(keys.publicKey), secret = \(keys.secret), session_id = \(session),
                gone_at = null
            where id = \(old)
            """)
        try LostDevices.withdrawLetters(about: [oldAddress], of: personID, in: tx)
        return true
    }

    /// Deletes a person's subscription, and returns whether he had it.
    @discardableResult
    static func end(_ id: UUID, of person: UUID, in tx: borrowing Transaction) throws -> Bool {
        let ended: [String] = try tx.rows(
            "delete from push_device where id = \(id) and person_id = \(person) returning address", as: String.self)
        guard !ended.isEmpty else { return false }
        try LostDevices.withdrawLetters(about: ended, of: person, in: tx)
        return true
    }

    /// Deletes the subscriptions of ended sessions, which the directory remembers for a day only, and those that are long gone.
    static func sweep(in database: Database) async throws {
        // The batches are small, because a week of pings goes with each subscription.
        let batches: Batches = Batches(size: 50)
        try await batches.delete(from: "push_device", where: "gone_at < \(Date() - LostDevices.memory)", orderedBy: "gone_at", in: database)
        let ended: [UUID] = try await database.read { Array(try Directory.endedSessions(in: $0)) }
        guard !ended.isEmpty else { return }
        try await batches.delete(from: "push_device", where: "session_id = any(\(ended)) and gone_at is null", in: database)
    }
}
