public import Directory
import Events
import Foundation
import Kernel
public import Messaging
public import Postgres
public import Web

/// One kind of ``ProtectiveAct``, and how a restore applies it again.
public struct Protection: Sendable {
    /// Applies an act with the ordinary operations. It may only restrict, and changes nothing the second time.
    public typealias Apply = @Sendable (ProtectiveAct, borrowing Transaction, Outbox) throws -> Void
    /// Returns the sentence that tells the school what to repeat.
    public typealias Advice = @Sendable (ProtectiveAct, Visit) throws -> String

    /// The restored data lack what the act is about.
    public struct Inapplicable: Error, CustomStringConvertible {
        /// A restore only restricts, so it brings back no password or key that was issued after the backup.
        public static let secret: Inapplicable = Inapplicable("a restore brings back no new password or key; issue another")

        public let description: String

        public init(_ reason: String = "the backup does not know whom or what it is about") { description = reason }
    }

    public let kind: String
    let tables: [String]
    let reader: Permission?
    let advice: Advice
    let apply: Apply

    /// - Parameters:
    ///   - tables: the tables that the act changes, separated by white space.
    ///   - reader: who, at the act's school, sees an act that could not be applied. With nil, only the operator is told.
    public init(
        _ kind: String, in tables: String, listedFor reader: Permission? = nil, advice: @escaping Advice = { _, _ in "" },
        apply: @escaping Apply
    ) {
        self.kind = kind
        self.tables = tables.split(whereSeparator: \.isWhitespace).map(String.init)
        self.reader = reader
        self.advice = advice
        self.apply = apply
    }
}

/// A service's acts that protect somebody. The list is complete: a test compares it with the schema.
public struct ProtectionBook: Sendable {
    /// What ``applyDue(in:outbox:)`` has done.
    public struct Outcome: Sendable {
        public fileprivate(set) var applied: Int = 0
        /// A line for the operator about each act that could not be applied, without names.
        public fileprivate(set) var failures: [String] = []
    }

    private enum Step: Sendable {
        case applied, finished
        case failed(String)
    }

    public let protections: [Protection]
    private let otherTables: [String]

    /// - Parameter otherTables: every other table of the service's own, separated by white space.
    public init(_ protections: [Protection], protectingNobody otherTables: String) {
        self.protections = protections
        self.otherTables = otherTables.split(whereSeparator: \.isWhitespace).map(String.init)
    }

    /// By kind, the permission that shows an act that could not be applied.
    public var readers: [String: Permission] {
        Dictionary(protections.compactMap { protection in protection.reader.map { (protection.kind, $0) } }) { first, _ in first }
    }

    /// Compares the declaration with the service's schema, and returns a sentence for each table that differs.
    public func differences(from database: Database) async throws -> [String] {
        let stored: [String] = try await database.rows(
            "select tablename::text from pg_tables where schemaname = current_schema()", as: String.self)
        let declared: Set<String> = Set(protections.flatMap(\.tables))
        let undeclared: [String] = stored.filter { table in
            !ExportInventory.isShared(table) && declared.contains(table) == otherTables.contains(table)
        }
        return undeclared.sorted().map { "\($0) must stand either under a kind of protection or among the tables that protect nobody" }
            + declared.union(otherTables).subtracting(stored).sorted().map { "\($0) is no table" }
    }

    /// Applies the acts that a restore has carried over, the oldest first, each in a transaction of its own.
    ///
    /// Nothing is published, so nobody gets mail: the republication that follows a restore carries the states. Replicas take turns, and
    /// each returns only when no act is due.
    @discardableResult
    public func applyDue(in database: Database, outbox: Outbox) async throws -> Outcome {
        var outcome: Outcome = Outcome()
        while true {
            let step: Step = try await database.transaction { try applyNext(in: $0, outbox.muted) }
            switch step {
            case .applied: outcome.applied += 1
            case .failed(let line): outcome.failures.append(line)
            case .finished: return outcome
            }
        }
    }

    /// Tries the listed acts again whose person the service knows, and returns how many are applied now.
    ///
    /// A service that is restored alone learns of newer pupils only when it catches up. Another republication carries the changed states.
    func retryListed(in database: Database, outbox: Outbox) async throws -> Int {
        let listed: [UUID] = try await database.rows(
            """
            select a.id from protective_act a
            where a.state = 'failed' and not a.left_out
                and (exists (select from directory_person p where p.id = a.person_id)
                    or exists (select from directory_pupil u where u.id = a.person_id))
            order by a.at, a.id
            """, as: UUID.self)
        var count: Int = 0
        for id in listed {
            count += try await database.transaction { try retry(id, in: $0, outbox) }
        }
        return count
    }

    private func retry(_ id: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let locked: [ProtectiveAct] = try tx.records(
            "select \(ProtectiveAct.columns) from protective_act where id = \(id) and state = 'failed' for update skip locked",
            as: ProtectiveAct.self)
        guard let act: ProtectiveAct = locked.first, case .applied = try apply(act, in: tx, outbox.muted) else { return 0 }
        // What followed the act, such as a diet's confirmation, found nothing to change the first time.
        let sequels: [ProtectiveAct] = try tx.records(
            """
            select \(ProtectiveAct.columns) from protective_act
            where subject = \(act.subject) and kind <> \(act.kind) and kind not like 'copy-%' and at >= \(act.at) and state = 'applied'
            order by at, id for update
            """, as: ProtectiveAct.self)
        for sequel in sequels { _ = try apply(sequel, in: tx, outbox.muted) }
        try tx.execute("update database_history set republish_after = greatest(republish_after, clock_timestamp())")
        try announceReaders(in: tx, outbox)
        return 1
    }

    /// Tells the first pages of all services which roles at which schools have lines in this service's list.
    func announceReaders(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let pairs: [(kind: String, role: String)] = readers.flatMap { kind, reader in reader.roles.keys.map { (kind, $0.rawValue) } }
        try OpenLists.update(
            from: """
                select distinct a.school_id, r.role from protective_act a
                join unnest(\(pairs.map(\.kind))::text[], \(pairs.map(\.role))::text[]) r (kind, role) on r.kind = a.kind
                where a.state = 'failed'
                """, in: tx, outbox)
    }

    func protection(of kind: String) -> Protection? { protections.first { $0.kind == kind } }

    private func applyNext(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Step {
        let due: [ProtectiveAct] = try tx.records(
            "select \(ProtectiveAct.columns) from protective_act where state = 'due' order by at, id limit 1 for update",
            as: ProtectiveAct.self)
        guard let act: ProtectiveAct = due.first else {
            // The outbox is muted, so the others learn of the list from the announcement with which the service starts.
            try announceReaders(in: tx, outbox)
            return .finished
        }
        return try apply(act, in: tx, outbox)
    }

    /// Applies a locked act, unless the operator has left it out, and stores its state.
    private func apply(_ act: ProtectiveAct, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Step {
        try tx.execute("select set_config('zvonok.reapplying_protection', 'yes', true)")
        let isLeftOut: Bool = try tx.first("select left_out from protective_act where id = \(act.id)", as: Bool.self) ?? false
        do {
            if isLeftOut { throw Protection.Inapplicable("the operator has left it out") }
            try tx.savepoint {
                if try Directory.reapply(act, in: tx) { return }
                guard let protection: Protection = protection(of: act.kind) else { throw Protection.Inapplicable() }
                try protection.apply(act, tx, outbox)
            }
        } catch let error as PostgresError where error.isConnectionLost || error.sqlState.hasPrefix("40") {
            // A lost connection or a deadlock says nothing about the act.
            throw error
        } catch {
            let isListed: Bool = act.schoolID != nil && readers[act.kind] != nil
            try tx.execute(
                """
                update protective_act set state = \(isListed ? "failed" : "checked"), names = case when \(isListed) then names end
                where id = \(act.id)
                """)
            let reason: String = (error as? PostgresError).map { "SQL state \($0.sqlState)" } ?? "\(error)"
            return .failed("\(act.id.text) \(act.kind) is not applied\(isListed ? ", and is listed for the school" : ""): \(reason)")
        }
        try tx.execute("update protective_act set state = 'applied', names = null where id = \(act.id)")
        return .applied
    }
}
