import Foundation
import Postgres

/// The mapping from a terminal's own user numbers to people.
enum TerminalUser {
    /// Returns a user number as stored, without the leading zeros that terminals write only sometimes.
    static func key(_ number: String) -> String {
        let bare = number.drop { $0 == "0" }
        return bare.isEmpty ? number : String(bare)
    }

    /// - Returns: the people of a device by its numbers.
    static func all(of device: UUID, in transaction: borrowing Transaction) throws -> [String: UUID] {
        Dictionary(
            try transaction.rows("select number, person_id from terminal_user where device_id = \(device)", as: String.self, UUID.self),
            uniquingKeysWith: { first, _ in first })
    }

    /// Returns the people for pairs of device and user number, the number being the `key` of a `ReadingKey`.
    static func people(_ users: [ReadingKey], in transaction: borrowing Transaction) throws -> [ReadingKey: UUID] {
        guard !users.isEmpty else { return [:] }
        let rows = try transaction.rows(
            """
            select device_id, sent, person_id from terminal_user
            join unnest(\(users.map(\.device)), \(users.map(\.key)), \(users.map { key($0.key) })) as asked (device_id, sent, number)
                using (device_id, number)
            """, as: UUID.self, String.self, UUID.self)
        return Dictionary(rows.map { (ReadingKey(device: $0, key: $1), $2) }, uniquingKeysWith: { first, _ in first })
    }

    /// Stores a device's user numbers, and returns how many are new or now another person's.
    static func put(_ people: [String: UUID], of device: UUID, in transaction: borrowing Transaction) throws -> Int {
        let people = people.sorted { $0.key < $1.key }
        return try transaction.execute(
            """
            insert into terminal_user as known (device_id, number, person_id)
            select \(device), number, person from unnest(\(people.map(\.key)), \(people.map(\.value))) as listed (number, person)
            on conflict (device_id, number) do update set person_id = excluded.person_id where known.person_id <> excluded.person_id
            """)
    }
}
