import Foundation
public import Postgres

/// Who has lines in a service's list of protective acts that a restore could not apply.
///
/// Each service names its own readers in its announcements, so that another service's first page can lead them to the list.
public enum OpenLists {
    /// A role at a school, whose holders have lines in the list.
    struct Reader: Codable, Equatable, Sendable {
        let school: UUID
        let role: String
    }

    /// Stores this service's readers, and tells the other services if they have changed.
    ///
    /// - Parameter query: selects each school and role once.
    public static func update(from query: SQL, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        // Of two transactions that tick off the last two lines, the second must see the first.
        try CatchUp.lock(in: transaction)
        let present: [Reader] = try readers(from: query, in: transaction)
        guard try present != announced(by: outbox.service, in: transaction) else { return }
        try store(present, of: outbox.service, in: transaction)
        try PeerAnnounced.repeatOwn(to: "all", in: transaction, outbox)
    }

    static func announced(by service: String, in transaction: borrowing Transaction) throws -> [Reader] {
        try readers(from: "select school_id, role from open_list where service = \(service)", in: transaction)
    }

    static func store(_ readers: [Reader], of service: String, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from open_list where service = \(service)")
        guard !readers.isEmpty else { return }
        try transaction.execute(
            """
            insert into open_list (service, school_id, role)
            select \(service), * from unnest(\(readers.map(\.school))::uuid[], \(readers.map(\.role))::text[]) on conflict do nothing
            """)
    }

    private static func readers(from query: SQL, in transaction: borrowing Transaction) throws -> [Reader] {
        try transaction.rows("\(query) order by 1, 2", as: UUID.self, String.self).map { Reader(school: $0.0, role: $0.1) }
    }
}
