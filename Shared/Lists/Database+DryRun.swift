public import Postgres

/// Thrown to roll a transaction back; it carries the result out.
private struct RolledBack<Value: Sendable>: Error {
    let value: Value
}

extension Database {
    /// Runs a change in a transaction that is rolled back, and returns its result: the preview of an import.
    public func dryRun<Value: Sendable>(
        _ change: @escaping @Sendable (borrowing Transaction) throws -> Value
    ) async throws -> Value {
        do {
            return try await transaction { tx -> Value in throw RolledBack(value: try change(tx)) }
        } catch let rolledBack as RolledBack<Value> {
            return rolledBack.value
        }
    }
}
