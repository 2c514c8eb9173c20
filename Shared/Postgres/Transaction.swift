import CLibPQ

/// A running transaction, lent to a closure that cannot suspend.
///
/// It cannot be copied or kept, and inside the closure there is nothing to `await`: while rows are locked nobody can wait
/// for a network, another connection or a person.
public struct Transaction: ~Copyable {
    let connection: Connection
    let hooks: CommitHooks
    /// Whether the closure ran before and all that it did was undone: it takes no chances now (``RunAgain``).
    public let isRepeat: Bool

    init(_ connection: Connection, hooks: CommitHooks, isRepeat: Bool) {
        self.connection = connection
        self.hooks = hooks
        self.isRepeat = isRepeat
    }

    /// Runs a statement and gives how many rows it touched.
    ///
    /// - Throws: ``PostgresError``; the constraint's name tells a refused row's reason.
    @discardableResult
    public func execute(_ sql: SQL) throws -> Int {
        try connection.run(sql, isForEffect: true) { Rows.touched($0) }
    }

    /// Runs a statement whose result nobody reads, without a round trip of its own: it travels ahead of the next
    /// statement, or of `COMMIT`. Until then it has locked nothing.
    ///
    /// Its failure ends the savepoint or transaction in which it was asked for, and those throw its ``PostgresError``.
    /// No `catch` of that type within them sees it: use ``execute(_:)`` for a statement whose constraint is caught.
    public func executeLater(_ sql: SQL) throws { try connection.runLater(sql) }

    /// Runs a statement and gives its rows, their columns read as the named types, in order.
    ///
    /// - Throws: ``PostgresError``, or ``RowMismatch`` when a column is of another type or unexpectedly null.
    public func rows<each C: Column>(_ sql: SQL, as types: repeat (each C).Type) throws -> [(repeat each C)] {
        try connection.run(sql) { try Rows.read($0, as: repeat each types) }
    }

    /// Like ``rows(_:as:)``, but only the first row, nil when there is none.
    public func first<each C: Column>(_ sql: SQL, as types: repeat (each C).Type) throws -> (repeat each C)? {
        try connection.run(sql) { try Rows.read($0, limit: 1, as: repeat each types).first }
    }

    /// Runs statements whose rows nobody needs in one round trip.
    public func pipeline(_ statements: [SQL]) throws { try connection.pipeline(statements) }

    /// Runs plain text of one or several statements without values.
    public func script(_ text: String) throws { try connection.script(text) }

    /// Gives the following statements of this transaction another timeout, at the server and on our side; nil for none.
    public func setStatementTimeout(_ timeout: Duration?) throws { try connection.setStatementTimeout(timeout) }

    /// Fires a signal once the transaction has been committed; never when it has not.
    public func afterCommit(_ signal: CommitSignal) { hooks.add(signal) }

    /// Runs a short action once the transaction has been committed: what it counts or logs is not doubled by a repeat.
    public func afterCommit(run action: @escaping @Sendable () -> Void) { hooks.actions.append(action) }

    /// Runs a part that may fail on its own: its failure undoes what the part did and nothing before it.
    public func savepoint<T>(_ body: () throws -> T) throws -> T {
        // A script sends the deferred writes first: those of before stay outside, and the part's own inside.
        try connection.script("SAVEPOINT part")
        do {
            let result = try body()
            try connection.script("RELEASE SAVEPOINT part")
            return result
        } catch {
            connection.dropDeferred()
            // When the connection is gone this fails too, and the first error is the one that says so.
            try? connection.script("ROLLBACK TO SAVEPOINT part; RELEASE SAVEPOINT part")
            throw DeferredFailure.cause(of: error)
        }
    }
}

/// The failure of a deferred write, on its way out of the savepoint or transaction that it belongs to. It is thrown at
/// a later statement, and has a type of its own so that nobody takes it for that statement's.
struct DeferredFailure: Error {
    let cause: PostgresError

    /// The error as it is thrown to the outside.
    static func cause(of error: any Error) -> any Error { (error as? DeferredFailure)?.cause ?? error }
}

/// Thrown by the closure of a transaction that tried a short way and was refused by the database, which ends the whole transaction. What
/// was done is undone, and the closure runs again, with ``Transaction/isRepeat``.
public struct RunAgain: Error, Sendable {
    public init() {}
}

/// A column was not what the program took it for: the statement and the program disagree.
/// `sum` and `avg` of a `bigint` are `numeric` in the server: cast them.
public struct RowMismatch: Error, Sendable, CustomStringConvertible {
    public let column: String
    public let expected: String
    public let reason: String
    public var description: String { "column «\(column)» read as \(expected): \(reason)" }
}

/// How a transaction begins.
struct Beginning: Sendable {
    let commands: [String]
    /// Whether it sees one snapshot and changes nothing, so that its answers may be remembered.
    let remembers: Bool

    static func writing(_ isolation: Isolation) -> Beginning {
        Beginning(commands: ["BEGIN ISOLATION LEVEL \(isolation.rawValue)"], remembers: false)
    }

    static func reading(keepingPlans: Bool) -> Beginning {
        let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"
        return Beginning(commands: keepingPlans ? [begin, "SET LOCAL plan_cache_mode = force_generic_plan"] : [begin], remembers: true)
    }
}

/// Signals collected during a transaction; lives on the connection's queue.
final class CommitHooks {
    private(set) var signals: [CommitSignal] = []
    var actions: [@Sendable () -> Void] = []

    func add(_ signal: CommitSignal) {
        if !signals.contains(where: { $0 === signal }) { signals.append(signal) }
    }
}

/// Reading of libpq's results.
enum Rows {
    static func touched(_ result: OpaquePointer?) -> Int {
        PQcmdTuples(result).flatMap { Int(String(cString: $0)) } ?? 0
    }

    static func read<each C: Column>(
        _ result: OpaquePointer?, limit: Int = .max, as types: repeat (each C).Type
    ) throws -> [(repeat each C)] {
        let count = min(Int(PQntuples(result)), limit)
        let columns = Int(PQnfields(result))
        var wanted = 0
        for type in repeat each types {
            if wanted < columns { try checkType(type, result, column: Int32(wanted)) }
            wanted += 1
        }
        guard wanted == columns else {
            throw RowMismatch(column: "(all)", expected: "\(wanted) columns", reason: "the statement gives \(columns)")
        }
        var rows: [(repeat each C)] = []
        rows.reserveCapacity(count)
        for row in 0..<count {
            var column: Int32 = 0
            func next<T: Column>(_ type: T.Type) throws -> T {
                defer { column += 1 }
                return try cell(type, result, row: Int32(row), column: column, serverType: PostgresType(oid: PQftype(result, column)))
            }
            rows.append((repeat try next(each types)))
        }
        return rows
    }

    static func checkType<T: Column>(_ type: T.Type, _ result: OpaquePointer?, column: Int32) throws {
        let oid = PQftype(result, column)
        guard T.postgresType.oid == oid || T.readableTypes.contains(where: { $0.oid == oid }) else {
            throw RowMismatch(
                column: name(result, column), expected: "\(T.self)",
                reason: "the server's type is \(PostgresType.commonNames[oid] ?? "number \(oid)")")
        }
    }

    static func cell<T: Column>(_ type: T.Type, _ result: OpaquePointer?, row: Int32, column: Int32, serverType: PostgresType) throws -> T {
        do throws(ColumnMismatch) {
            if PQgetisnull(result, row, column) == 1 { return try T.decode(nil, type: serverType) }
            let bytes = UnsafeRawBufferPointer(
                start: PQgetvalue(result, row, column), count: Int(PQgetlength(result, row, column)))
            return try T.decode(bytes, type: serverType)
        } catch {
            throw RowMismatch(column: name(result, column), expected: "\(T.self)", reason: error.reason)
        }
    }

    private static func name(_ result: OpaquePointer?, _ column: Int32) -> String {
        PQfname(result, column).map { String(cString: $0) } ?? "\(column)"
    }
}
