import Foundation
public import Messaging
public import Postgres
public import Tables

/// How an import takes files that are no tables, such as a bank's statement. What it reads is stored as JSON in place of the file.
public struct ListDocuments: Sendable {
    let read: @Sendable (TableFile) throws -> Data?
    let take: @Sendable (Data, ListDoor.Context, borrowing Transaction, Outbox) throws -> ListOutcome

    /// - Parameters:
    ///   - read: returns nil for a file that is read as a table, and may throw `FileRefused`.
    ///   - take: applies a document, as ``ListDoor/Take`` applies a table.
    public init<Document: Codable & Sendable>(
        reading read: @escaping @Sendable (TableFile) throws -> Document?,
        take: @escaping @Sendable (Document, ListDoor.Context, borrowing Transaction, Outbox) throws -> ListOutcome
    ) {
        self.read = { try read($0).map(JSONEncoder().encode) }
        self.take = { try take(JSONDecoder().decode(Document.self, from: $0), $1, $2, $3) }
    }
}
