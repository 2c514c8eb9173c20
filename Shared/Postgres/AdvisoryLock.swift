public import Foundation

/// The name of an advisory lock, which makes transactions take turns where there is no row to lock.
///
/// Declare each name once, in the folder of the capability that it guards:
///
///     extension AdvisoryLock {
///         static let statementImport: AdvisoryLock = AdvisoryLock("statement import")
///     }
///
/// A released name never changes, because an older replica may hold the lock.
public struct AdvisoryLock: Sendable {
    let name: String

    public init(_ name: StaticString) { self.name = name.description }

    func key(of subject: UUID?) -> String { " lock \(name): \(subject?.uuidString ?? "all")" }
}

extension Transaction {
    /// Waits for a lock, and holds it until the transaction ends.
    ///
    /// All services share one database, so the key includes the service's schema.
    ///
    /// - Parameters:
    ///   - lock: what is done one at a time.
    ///   - subject: the school, person or other thing for which it is done; transactions about other subjects do not wait.
    ///     Without one, the lock is that of the whole installation.
    public func lock(_ lock: AdvisoryLock, of subject: UUID? = nil) throws {
        try execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || \(lock.key(of: subject))::text, 0))")
    }

    /// Takes a lock for several subjects in shared mode: it waits only for ``lock(_:of:)``, and makes only that wait.
    public func share(_ lock: AdvisoryLock, of subjects: [UUID]) throws {
        let keys: [String] = subjects.map { lock.key(of: $0) }.sorted()
        try execute("select pg_advisory_xact_lock_shared(hashtextextended(current_schema() || key, 0)) from unnest(\(keys)) as key")
    }
}
