public import Foundation
import Kernel
public import Postgres
import Synchronization

/// The loop of a ``RepeatedWork`` over schools or other items. It goes on past an item that fails, and throws ``ItemsFailed`` at its end.
///
/// Cancellation and a database that is away end it at once. An item's work must commit together with whatever marks it as done: then a
/// failed item stays due, and none is done twice.
public final class Round: Sendable {
    private let database: Database
    private let outcome = Mutex<ItemsFailed>(ItemsFailed())

    private init(_ database: Database) { self.database = database }

    /// Runs a round of several parts.
    ///
    /// - Returns: the sum of what its items have changed.
    public static func run(in database: Database, _ parts: (Round) async throws -> Void) async throws -> Int {
        let round = Round(database)
        try await parts(round)
        let outcome: ItemsFailed = round.outcome.withLock { $0 }
        guard outcome.errors.isEmpty else { throw outcome }
        return outcome.changed
    }

    /// Does one item, unless it has failed earlier in this round: a later step may rely on the earlier one.
    ///
    /// - Parameters:
    ///   - item: its name in the log and the metrics; never personal data.
    ///   - work: gives how much it has changed. If it runs a round of its own, the failed items of that one are named.
    public func attempt(_ item: String, _ work: () async throws -> Int) async throws {
        guard outcome.withLock({ $0.errors[item] == nil }), let error = try await failure(of: work) else { return }
        outcome.withLock { $0.errors[item] = error }
    }

    /// Does one transaction whose changes are not counted.
    public func step(_ name: String, _ work: @escaping @Sendable (borrowing Transaction) throws -> Void) async throws {
        try await attempt(name) {
            try await database.transaction(.readCommitted, work)
            return 0
        }
    }

    /// Does one clean-up, which commits its own batches and whose changes are not counted.
    public func cleanUp(_ name: String, _ work: () async throws -> Void) async throws {
        try await attempt(name) {
            try await work()
            return 0
        }
    }

    /// Does the items one after another, each under the name «`kind` `id`».
    public func each<Item>(_ kind: String, of items: [Item], id: (Item) -> UUID, _ work: (Item) async throws -> Int) async throws {
        for item in items { try await attempt("\(kind) \(id(item).text)") { try await work(item) } }
    }

    /// Does the items with these ids one after another, each under the name «`kind` `id`».
    public func each(_ kind: String, of ids: [UUID], _ work: (UUID) async throws -> Int) async throws {
        try await each(kind, of: ids, id: { $0 }, work)
    }

    /// Does the schools as ``each(_:of:id:_:)`` does, except those that another replica has served within the job's pause.
    ///
    /// A job that is woken before its pause ends must not use it: the school may be another replica's. See `SchoolTurns`.
    public func shareSchools<School>(_ schools: [School], id: (School) -> UUID, _ work: (School) async throws -> Int) async throws {
        try await each("school", of: schools, id: id) { school in
            if let turns = SchoolTurns.current, try await !turns.take(id(school), in: database) { return 0 }
            return try await work(school)
        }
    }

    /// Does the schools with these ids, except those that another replica has served within the job's pause.
    public func shareSchools(_ ids: [UUID], _ work: (UUID) async throws -> Int) async throws {
        try await shareSchools(ids, id: { $0 }, work)
    }

    /// For work that takes many items in one transaction. If it fails, the items are halved until those that fail stand alone.
    ///
    /// - Parameters:
    ///   - due: selects the identifiers of at least the items that are due, without a limit. It is run only after a failure.
    ///   - work: does what is due for the items that the filter lets through.
    public func together(_ kind: String, due: SQL, _ work: (ItemFilter) async throws -> Int) async throws {
        guard let error = try await failure(of: { try await work(.all) }) else { return }
        // What fails without any item is the fault of none.
        guard try await failure(of: { try await work(ItemFilter(ids: [])) }) == nil else {
            return outcome.withLock { $0.errors["every \(kind)"] = error }
        }
        let ids: [UUID] = Set(try await database.rows(due, as: UUID.self)).sorted()
        if ids.isEmpty { outcome.withLock { $0.errors["unknown \(kind)"] = error } }
        try await halve(kind, ids, work)
    }

    private func halve(_ kind: String, _ ids: [UUID], _ work: (ItemFilter) async throws -> Int) async throws {
        guard ids.count > 1 else { return try await each(kind, of: ids) { try await work(ItemFilter(ids: [$0])) } }
        for half in [Array(ids[..<(ids.count / 2)]), Array(ids[(ids.count / 2)...])] {
            if half.count > 1, try await failure(of: { try await work(ItemFilter(ids: half)) }) == nil { continue }
            try await halve(kind, half, work)
        }
    }

    /// Runs work and returns its error, if any; throws an error that every further item would meet too.
    private func failure(of work: () async throws -> Int) async throws -> (any Error)? {
        try Task.checkCancellation()
        do {
            let changed: Int = try await work()
            outcome.withLock { $0.changed += changed }
        } catch let inner as ItemsFailed {
            outcome.withLock {
                $0.changed += inner.changed
                $0.errors.merge(inner.errors) { first, _ in first }
            }
        } catch {
            try Task.checkCancellation()
            if Self.isOutage(error) { throw error }
            // A lost connection may be this item's doing, so the database is asked.
            try await database.execute("select")
            return error
        }
        return nil
    }

    private static func isOutage(_ error: any Error) -> Bool {
        let readOnlyOrDiskFull: [String?] = ["25006", "53100"]
        return error is PoolExhausted || readOnlyOrDiskFull.contains((error as? PostgresError)?.sqlState)
    }
}

/// Rounds that are one loop.
extension Round {
    /// A round of ``each(_:of:id:_:)`` alone.
    public static func each<Item>(
        _ kind: String, of items: [Item], id: (Item) -> UUID, in database: Database, _ work: (Item) async throws -> Int
    ) async throws -> Int {
        try await run(in: database) { try await $0.each(kind, of: items, id: id, work) }
    }

    /// A round of ``each(_:of:_:)`` alone.
    public static func each(_ kind: String, of ids: [UUID], in database: Database, _ work: (UUID) async throws -> Int) async throws -> Int {
        try await run(in: database) { try await $0.each(kind, of: ids, work) }
    }

    /// A round of ``shareSchools(_:id:_:)`` alone.
    public static func shareSchools<School>(
        _ schools: [School], id: (School) -> UUID, in database: Database, _ work: (School) async throws -> Int
    ) async throws -> Int {
        try await run(in: database) { try await $0.shareSchools(schools, id: id, work) }
    }

    /// A round of ``shareSchools(_:_:)`` alone.
    public static func shareSchools(_ ids: [UUID], in database: Database, _ work: (UUID) async throws -> Int) async throws -> Int {
        try await run(in: database) { try await $0.shareSchools(ids, work) }
    }

    /// A round of ``together(_:due:_:)`` alone.
    public static func together(
        _ kind: String, due: SQL, in database: Database, _ work: (ItemFilter) async throws -> Int
    ) async throws -> Int {
        try await run(in: database) { try await $0.together(kind, due: due, work) }
    }
}

/// Which items a statement may take; see ``Round/together(_:due:_:)``.
public struct ItemFilter: Sendable {
    /// Lets every item through.
    public static let all = ItemFilter(ids: nil)

    let ids: [UUID]?

    /// The condition on the column that holds an item's identifier.
    public func allows(_ column: SQL) -> SQL {
        guard let ids else { return "true" }
        return "\(column) = any(\(ids))"
    }
}

/// A round has come to its end, and has done all its items but these.
public struct ItemsFailed: Error, CustomStringConvertible {
    /// The errors, by the item's name.
    public internal(set) var errors: [String: any Error] = [:]
    /// The number of changes that the other items made.
    public internal(set) var changed = 0

    public var description: String {
        "\(errors.count) failed: " + errors.sorted { $0.key < $1.key }.prefix(3).map { "\($0.key): \($0.value)" }.joined(separator: "; ")
    }
}
