/// Changes many rows in short transactions, so that no statement times out, no lock is held long and a standby keeps up.
///
/// ```swift
/// try await Batches().delete(from: "letter", where: "ended_at < \(cutoff)", orderedBy: "ended_at", in: database)
/// ```
///
/// Each batch commits by itself, so a run that is interrupted leaves the remaining rows to the next one.
public struct Batches: Sendable {
    public static let defaultSize: Int = 1000
    /// One run ends after so many batches; the job's next round goes on.
    private static let maximumBatches: Int = 1000
    private static let pause: Duration = .milliseconds(50)

    private let size: Int

    /// - Parameter size: rows in one batch. Choose fewer where rows are large, or where their deletion cascades.
    public init(size: Int = defaultSize) { self.size = size }

    /// Repeats `batch` until it finds fewer rows than it may take.
    ///
    /// - Parameter batch: changes at most the given number of rows in a transaction of its own, and returns how many.
    /// - Returns: how many rows were changed.
    @discardableResult
    public func run(_ batch: (Int) async throws -> Int) async throws -> Int {
        var total: Int = 0
        for _ in 0..<Self.maximumBatches {
            let changed: Int = try await batch(size)
            total += changed
            if changed < size { break }
            try await Task.sleep(for: Self.pause)
        }
        return total
    }

    /// Deletes the rows that meet a condition, and returns how many. Rows that another transaction has locked wait for the next run.
    ///
    /// - Parameter order: the column of the index that finds the rows. Without it, each batch may scan the table.
    @discardableResult
    public func delete(from table: SQL, where condition: SQL, orderedBy order: SQL? = nil, in database: Database) async throws -> Int {
        try await run { try await database.execute(.deleteBatch(from: table, where: condition, orderedBy: order, limit: $0)) }
    }

    /// Updates rows as ``delete(from:where:orderedBy:in:)`` deletes them. The assignments must make the condition false.
    @discardableResult
    public func update(
        _ table: SQL, set assignments: SQL, where condition: SQL, orderedBy order: SQL? = nil, in database: Database
    ) async throws -> Int {
        try await run { try await database.execute(.updateBatch(table, set: assignments, where: condition, orderedBy: order, limit: $0)) }
    }
}

/// The statements of one batch, for work that does more in the batch's transaction. They skip locked rows, and may get a `returning`.
extension SQL {
    public static func deleteBatch(from table: SQL, where condition: SQL, orderedBy order: SQL? = nil, limit: Int) -> SQL {
        "delete from \(table) where \(isInBatch(of: table, condition, order, limit: limit, lock: "update"))"
    }

    public static func updateBatch(
        _ table: SQL, set assignments: SQL, where condition: SQL, orderedBy order: SQL? = nil, limit: Int
    ) -> SQL {
        "update \(table) set \(assignments) where \(isInBatch(of: table, condition, order, limit: limit, lock: "no key update"))"
    }

    private static func isInBatch(of table: SQL, _ condition: SQL, _ order: SQL?, limit: Int, lock: SQL) -> SQL {
        let ordering: SQL = order.map { "order by \($0)" } ?? ""
        return "ctid = any(array(select ctid from \(table) where \(condition) \(ordering) limit \(limit) for \(lock) skip locked))"
    }
}
