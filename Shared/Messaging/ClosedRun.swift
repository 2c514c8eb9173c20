public import Foundation
public import Postgres

/// A republication whose records have all been applied, as a consumer sees it that ends the others.
public struct ClosedRun: Sendable {
    /// How many records one transaction may end.
    public static let limit: Int = 1000

    /// Its moment is when the owner began. What the owner has published since then must not be ended.
    public let id: UUID
    private let key: String

    /// - Parameter key: the queue and the state, as in the table `republished`.
    public init(id: UUID, key: String) {
        self.id = id
        self.key = key
    }

    /// Returns the condition that the run did not name the aggregate in this column, which needs its table's alias.
    public func omits(_ column: SQL) -> SQL {
        "not exists (select from republished r where r.run_id = \(id) and r.queue = \(key) and r.aggregate_id = \(column))"
    }
}
