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

        /// Nil for what no browser would give.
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

    /// A hash of the address: a browser recognises its own subscription by it, and the page need not show the address.
    var mark: String { Data(SHA256.hash(data: Data(address.utf8)).prefix(12)).base64URL }

    /// Beyond this number a person's oldest subscriptions are deleted.
    static let maximumPerPerson = 12

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [PushDevice] {
        let rows = try tx.records(
            """
            select id, person_id, address, public_key, secret, name, added_at, session_id from push_device
            where \(condition) order by added_at desc, id
            """
        ) { row -> (device: PushDevice, session: UUID)? in
            guard let keys = try Keys(publicKey: row["public_key"], secret: row["secret"]) else { return nil }
            let device = try PushDevice(
                id: row["id"], personID: row["person_id"], address: row["address"], keys: keys, name: row["name"], addedAt: row["added_at"])
            return (device, try row["session_id"])
        }.compactMap(\.self)
        // Whoever has signed out there, or ended that session from elsewhere, is told nothing there from then on.
        let ended = rows.isEmpty ? [] : try Directory.endedSessions(among: rows.map(\.session), in: tx)
        return rows.filter { !ended.contains($0.session) }.map(\.device)
    }

    /// Those of some people, the newest first.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [PushDevice] {
        people.isEmpty ? [] : try found("person_id = any(\(people))", in: tx)
    }

    static func these(_ ids: [UUID], in tx: borrowing Transaction) throws -> [PushDevice] {
        ids.isEmpty ? [] : try found("id = any(\(ids))", in: tx)
    }

    /// Stores the subscription. A browser belongs to the person who subscribed in it last.
    func add(session: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from push_device where address = \(address)")
        try tx.execute(
            """
            insert into push_device (id, person_id, session_id, address, public_key, secret, name, added_at)
            values (\(id), \(personID), \(session), \(address), \(keys.publicKey), \(keys.secret), \(name), \(addedAt))
            """)
        try tx.execute(
            """
            delete from push_device where id in (
                select id from push_device where person_id = \(personID) order by added_at desc, id offset \(Self.maximumPerPerson))
            """)
    }

    /// Deletes the subscriptions of ended sessions, which the directory remembers for a day only.
    static func sweep(in tx: borrowing Transaction) throws {
        let ended = try Directory.endedSessions(in: tx)
        if !ended.isEmpty { try tx.execute("delete from push_device where session_id = any(\(Array(ended)))") }
    }
}

extension Data {
    /// In the alphabet of addresses, without padding (RFC 4648, 5).
    var base64URL: String {
        base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
    }

    /// Padded or not.
    init?(base64URL text: String) {
        var plain = text.replacing("-", with: "+").replacing("_", with: "/").replacing("=", with: "")
        while plain.utf8.count % 4 != 0 { plain += "=" }
        self.init(base64Encoded: plain)
    }
}
