public import Postgres

/// Forgets what no repeat can ask about any more.
public struct InboxSweeper: Sendable {
    /// Longer than any replay of a parked message by hand.
    public static let keptDays = 35

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Deletes in slices, so that no statement is long.
    ///
    /// - Returns: how many messages were forgotten.
    @discardableResult
    public func sweep(slice: Int = 5000) async throws -> Int {
        let batches: Batches = Batches(size: slice)
        let isOld: SQL = "seen_at < now() - make_interval(days => \(Int32(Self.keptDays)))"
        let count: Int = try await batches.delete(from: "inbox", where: isOld, in: database)
        try await batches.delete(from: "attempted", where: "last_at < now() - interval '7 days'", in: database)
        try await batches.delete(from: "recent_erasure", where: isOld, in: database)
        try await batches.delete(from: "run_closing", where: "try_after < now() - interval '7 days'", in: database)
        try await RepublishedNames.sweep(runsWhere: isOld, batches, in: database)
        return count
    }
}
