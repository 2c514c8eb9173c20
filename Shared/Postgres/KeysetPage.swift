public import Foundation

/// One page of a table that is read in the order of its identifiers.
///
/// ```swift
/// try tx.records("select id, version from card where \(page.rows(by: "id"))", as: Card.self)
/// ```
public struct KeysetPage: Sendable {
    /// The last identifier of the page before; nil for the first page.
    public let after: UUID?
    public let limit: Int

    public init(after: UUID? = nil, limit: Int) {
        self.after = after
        self.limit = limit
    }

    /// The end of a `where` clause that selects the page: its condition, its order and its limit.
    public func rows(by column: SQL) -> SQL { "\(condition(on: column)) order by \(column) limit \(limit)" }

    /// The condition alone, for a statement that orders and limits by itself.
    ///
    /// The first page is a statement of its own, so that the prepared plan of the others can start from the index.
    public func condition(on column: SQL) -> SQL {
        guard let after else { return "true" }
        return "\(column) > \(after)::uuid"
    }
}
