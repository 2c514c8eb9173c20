import CLibPQ
import Foundation
import Logging
import Synchronization

/// One libpq connection with its prepared statements.
///
/// libpq's handle may be used by one thread at a time and blocks: everything here runs on the queue of the
/// ``PooledConnection`` that owns it, and nothing of it leaves.
final class Connection {
    /// When there are more statements than this, the one unused for longest is forgotten; a service has a few dozen.
    private static let mostStatements = 256
    /// Bytes of values that surely fit into the buffer of an idle socket (Linux gives it 16 KiB at least).
    private static let mostSentAtOnce = 8192
    /// Statements of one round trip: neither side has to hold thousands, and one in 64 round trips is left.
    private static let mostTogether: Int = 64

    private let opened: Opening.Opened
    private let handle: OpaquePointer
    private var deadline: Deadline { opened.deadline }
    /// The longest that the server lets a statement run now; nil for any time.
    private var statementTimeout: Duration?
    private var transactionStart = ContinuousClock.now
    private var statements: [String: Prepared] = [:]
    /// Counts statements that were made and uses of them.
    private var made = 0
    private var uses = 0
    /// `BEGIN …` and its settings, asked for and not sent yet: they travel together with the first statement.
    private var pendingBegin: [String]?
    /// Writes that travel with the next statement or with `COMMIT`. All are prepared, and none waits while a statement
    /// is prepared or forgotten.
    private var deferred: [Call] = []
    /// What the running read has been answered; nil in any other transaction.
    private(set) var remembered: RememberedAnswers?
    private(set) var isInTransaction = false
    /// Whether the server has answered anything since `begin`: until then the whole transaction may be run elsewhere.
    private(set) var wasAnswered = false
    /// Set when the server's idea of a statement no longer fits ours: the connection ends with its present work.
    private var isSpoiled = false
    /// Reused from statement to statement, so that a statement allocates nothing for its parameters.
    private var parameters = Parameters()
    /// What has come so far for a statement that nobody blocks for.
    private var answer: OpaquePointer?

    /// Connects, waiting no longer than the configuration allows.
    init(_ configuration: DatabaseConfiguration) throws(PostgresError) {
        opened = try Opening.connect(configuration)
        handle = opened.handle
        statementTimeout = opened.statementTimeout
        // Notices («table exists, skipping») are for people at a terminal.
        PQsetNoticeReceiver(handle, { _, _ in }, nil)
    }

    deinit {
        PQclear(answer)
        opened.finish()
    }

    /// What cancels a running statement from another thread; the caller frees it.
    func canceller() -> OpaquePointer? { PQgetCancel(handle) }

    var socket: Int32 { PQsocket(handle) }
    var serverProcess: Int32 { PQbackendPID(handle) }

    /// Whether the next one can be given this connection: nothing begun, nothing unread, nothing outdated.
    var isClean: Bool {
        !isSpoiled && PQtransactionStatus(handle) == PQTRANS_IDLE && PQpipelineStatus(handle) == PQ_PIPELINE_OFF
    }

    /// Whether the server hung up while the connection lay idle: one look at the socket, without waiting.
    func isAlive() -> Bool {
        guard PQstatus(handle) == CONNECTION_OK else { return false }
        var descriptor = pollfd(fd: PQsocket(handle), events: Int16(POLLIN), revents: 0)
        // Nobody asked anything, so whatever comes is a farewell or its like; the close itself may come later.
        return poll(&descriptor, 1, 0) == 0
    }

    // MARK: Transactions

    func begin(_ beginning: Beginning) {
        pendingBegin = beginning.commands
        remembered = beginning.remembers ? RememberedAnswers() : nil
        wasAnswered = false
        transactionStart = .now
    }

    /// Sets the timeout at the server and the deadline here, until the transaction ends.
    func setStatementTimeout(_ timeout: Duration?) throws {
        try script("set local statement_timeout = \(timeout?.milliseconds ?? 0)")
        statementTimeout = timeout
    }

    /// Commits; a transaction in which nothing was asked never reaches the server.
    func commit() throws {
        defer { statementTimeout = opened.statementTimeout }
        remembered = nil
        if !deferred.isEmpty {
            try Task.checkCancellation()
            // A transaction that was never answered is run again elsewhere, so it must not have been told to commit.
            if !wasAnswered { try flush() }
        }
        pendingBegin = nil
        guard isInTransaction else { return }
        try Task.checkCancellation()
        // No timeout of the server limits deferred checks, and they grow with what the transaction has done.
        let timeout = statementTimeout.map { $0 * (deferred.count + 1) + transactionStart.duration(to: .now) }
        StatementLog.current?.noteRoundTrip()
        let result: OpaquePointer?
        if deferred.isEmpty {
            result = deadline.within(timeout) { PQexec(handle, "COMMIT") }
        } else {
            // Behind a write that fails the server skips COMMIT: the transaction stays open, and is rolled back.
            result = try exchange([], closingWith: "COMMIT", timeout: timeout)
        }
        isInTransaction = false
        defer { PQclear(result) }
        try check(result)
        // The server answers ROLLBACK when a statement failed and its error was swallowed.
        if let tag = PQcmdStatus(result), String(cString: tag) == "ROLLBACK" {
            throw PostgresError(sqlState: "25P02", message: "the transaction had failed and was rolled back")
        }
    }

    func rollBack() {
        defer { statementTimeout = opened.statementTimeout }
        remembered = nil
        pendingBegin = nil
        dropDeferred()
        guard isInTransaction else { return }
        isInTransaction = false
        // A COMMIT that was refused has ended it.
        guard PQtransactionStatus(handle) != PQTRANS_IDLE else { return }
        StatementLog.current?.noteRoundTrip()
        PQclear(execute("ROLLBACK"))
    }

    // MARK: Deferred writes

    /// Keeps a statement until something else is sent.
    func runLater(_ sql: SQL) throws {
        try Task.checkCancellation()
        if deferred.count == Self.mostTogether { try flush() }
        let name: String = try prepared(sql).name
        StatementLog.current?.note(sql)
        deferred.append(Call(name: name, sql: sql))
    }

    /// Forgets the writes that were not sent: what they belong to is being undone.
    func dropDeferred() { deferred = [] }

    private func flush() throws {
        guard !deferred.isEmpty else { return }
        StatementLog.current?.noteRoundTrip()
        PQclear(try exchange([]))
    }

    // MARK: Statements

    /// Runs a statement and hands its result to `read`.
    ///
    /// - Parameter isForEffect: whether it is run for what it does, and so never answered from memory.
    func run<T>(_ sql: SQL, isForEffect: Bool = false, _ read: (OpaquePointer?) throws -> T) throws -> T {
        // The request to cancel may have come between two statements, when there was nothing to stop.
        try Task.checkCancellation()
        let statement = try prepared(sql)
        let name = statement.name
        let mayRemember: Bool = remembered != nil && statement.isSteady && !isForEffect
        let goesAlone: Bool = pendingBegin == nil && deferred.isEmpty
        if mayRemember || goesAlone { parameters.fill(sql.values) }
        let question = mayRemember ? parameters.question(to: name) : nil
        if let question, let known = remembered?.result(of: question) { return try read(known) }
        StatementLog.current?.noteRoundTrip(of: [sql])
        let result: OpaquePointer?
        if !goesAlone {
            result = try exchange([Call(name: name, sql: sql)])
        } else {
            let (deadline, timeout) = (deadline, statementTimeout)
            result = parameters.withPointers { count, values, lengths, formats in
                deadline.within(timeout) { PQexecPrepared(handle, name, count, values, lengths, formats, 1) }
            }
        }
        var isKept = false
        defer { if !isKept { PQclear(result) } }
        try check(result)
        if let question, let result { isKept = remembered?.keep(result, for: question) ?? false }
        return try read(result)
    }

    /// Returns the key under which a read caches a statement's result; nil if it is never cached.
    func question(of sql: SQL) throws -> RememberedAnswers.Question? {
        let statement: Prepared = try prepared(sql)
        parameters.fill(sql.values)
        return statement.isSteady ? parameters.question(to: statement.name) : nil
    }

    /// Sends a statement without waiting for anything. False, and nothing sent, when the server does not know it yet or its
    /// values might not fit into the socket's buffer: then it has to be run by whoever may block.
    func send(_ sql: SQL) throws -> Bool {
        guard pendingBegin == nil, let known = statements[sql.text], known.fits(sql.values) else { return false }
        parameters.fill(sql.values)
        guard parameters.size < Self.mostSentAtOnce else { return false }
        uses += 1
        known.lastUse = uses
        let sent = parameters.withPointers { count, values, lengths, formats in
            PQsendQueryPrepared(handle, known.name, count, values, lengths, formats, 1)
        }
        guard sent == 1 else { throw lost() }
        StatementLog.current?.noteRoundTrip(of: [sql])
        deadline.start(statementTimeout)
        return true
    }

    /// Takes in what the socket has, without waiting; true when the answer to what was sent is whole.
    func takeIn() throws -> Bool {
        guard PQconsumeInput(handle) == 1 else { throw lost() }
        while PQisBusy(handle) == 0 {
            guard let result = PQgetResult(handle) else { return true }
            PQclear(answer)
            answer = result
        }
        return false
    }

    /// Hands the whole answer to `read`.
    func finish<T>(_ read: (OpaquePointer?) throws -> T) throws -> T {
        deadline.stop()
        let result = answer
        answer = nil
        defer { PQclear(result) }
        try check(result)
        return try read(result)
    }

    /// Runs plain text of one or several statements without values: migrations, settings.
    func script(_ text: String) throws {
        // It may change a setting that answers depend on.
        remembered?.forget()
        try flush()
        if pendingBegin != nil { StatementLog.current?.noteRoundTrip() }
        try sendWhatWaits()
        StatementLog.current?.noteRoundTrip()
        let result = execute(text)
        defer { PQclear(result) }
        try check(result)
    }

    /// Runs many statements in one round trip. The first that fails is the one reported; those after it did not run.
    func pipeline(_ all: [SQL]) throws {
        for start in stride(from: 0, to: all.count, by: Self.mostTogether) {
            try Task.checkCancellation()
            let some: [SQL] = Array(all[start...].prefix(Self.mostTogether))
            let calls: [Call] = try some.map { Call(name: try prepared($0).name, sql: $0) }
            StatementLog.current?.noteRoundTrip(of: some)
            PQclear(try exchange(calls))
        }
    }

    /// A prepared statement with its values.
    private struct Call {
        let name: String
        let sql: SQL
    }

    /// Sends `BEGIN` and the deferred writes, if any wait, by themselves.
    private func sendWhatWaits() throws {
        if pendingBegin != nil || !deferred.isEmpty { PQclear(try exchange([])) }
    }

    /// One round trip: `BEGIN` and the deferred writes, if any wait, then these calls, then a closing command.
    ///
    /// - Returns: the result of the last of them, which the caller clears.
    /// - Throws: the first failure, after which nothing has run; ``DeferredFailure`` if it is a deferred write's.
    private func exchange(
        _ own: [Call], closingWith last: String? = nil, timeout: Duration? = nil
    ) throws -> OpaquePointer? {
        let begin: [String] = pendingBegin ?? []
        let closing: [String] = last.map { [$0] } ?? []
        let calls: [Call] = deferred + own
        let deferredPlaces: Range<Int> = begin.count..<begin.count + deferred.count
        if pendingBegin != nil { isInTransaction = true }
        pendingBegin = nil
        deferred = []
        deadline.start(timeout ?? statementTimeout.map { $0 * max(1, calls.count) })
        defer { deadline.stop() }
        // A pipeline that was left open has lost statements: nothing may follow them.
        guard PQpipelineStatus(handle) == PQ_PIPELINE_OFF, PQenterPipelineMode(handle) == 1,
            begin.allSatisfy(queue(command:)), calls.allSatisfy(queue(call:)),
            closing.allSatisfy(queue(command:)), PQpipelineSync(handle) == 1
        else { throw lost() }
        var failed: (any Error)?
        var answer: OpaquePointer?
        defer { PQclear(answer) }
        for place in 0..<begin.count + calls.count + closing.count {
            PQclear(answer)
            answer = PQgetResult(handle)
            if failed == nil, let error = answer.map(failure(of:)) ?? lost() {
                failed = deferredPlaces.contains(place) ? DeferredFailure(cause: error) : error
            }
            while answer != nil, let further = PQgetResult(handle) { PQclear(further) }
        }
        try endPipeline()
        if let failed { throw failed }
        return answer.take()
    }

    /// Puts a command without values into the open pipeline; false when the connection is lost.
    private func queue(command: String) -> Bool { PQsendQueryParams(handle, command, 0, nil, nil, nil, nil, 1) == 1 }

    private func queue(call: Call) -> Bool {
        parameters.fill(call.sql.values)
        return parameters.withPointers { count, values, lengths, formats in
            PQsendQueryPrepared(handle, call.name, count, values, lengths, formats, 1)
        } == 1
    }

    private func endPipeline() throws {
        // The answer to the sync itself; nothing but it can come here.
        while let result = PQgetResult(handle) {
            let isSync = PQresultStatus(result) == PGRES_PIPELINE_SYNC
            PQclear(result)
            if isSync { break }
        }
        guard PQexitPipelineMode(handle) == 1 else { throw lost() }
    }

    /// A statement that the server knows by a name.
    private final class Prepared {
        let name: String
        let types: [UInt32]
        /// Whether a read may answer it from memory.
        let isSteady: Bool
        var lastUse: Int

        init(name: String, types: [UInt32], isSteady: Bool, lastUse: Int) {
            self.name = name
            self.types = types
            self.isSteady = isSteady
            self.lastUse = lastUse
        }

        /// Whether these values have the types that the server was told.
        func fits(_ values: [any Bindable]) -> Bool {
            guard types.count == values.count else { return false }
            for index in types.indices where type(of: values[index]).postgresType.oid != types[index] { return false }
            return true
        }
    }

    /// The statement as the server knows it, telling it first if it does not.
    private func prepared(_ sql: SQL) throws -> Prepared {
        let text = sql.text
        uses += 1
        if let known = statements[text], known.fits(sql.values) {
            known.lastUse = uses
            return known
        }
        // A statement that cannot be prepared must not leave the transaction half begun, and none may be forgotten
        // while a deferred write needs it.
        try sendWhatWaits()
        if let outdated = statements[text] {
            forget(text, outdated)
        } else if statements.count >= Self.mostStatements, let oldest = statements.min(by: { $0.value.lastUse < $1.value.lastUse }) {
            forget(oldest.key, oldest.value)
        }
        made += 1
        let name = "s\(made)"
        let types = sql.values.map { type(of: $0).postgresType.oid }
        let result = deadline.within(statementTimeout) { PQprepare(handle, name, text, Int32(types.count), types) }
        defer { PQclear(result) }
        try check(result)
        let statement = Prepared(name: name, types: types, isSteady: RememberedAnswers.isSteady(text), lastUse: uses)
        statements[text] = statement
        return statement
    }

    private func forget(_ text: String, _ statement: Prepared) {
        statements[text] = nil
        // In a failed transaction the server refuses; then it keeps an unused statement until the connection ends.
        PQclear(execute("DEALLOCATE \(statement.name)"))
    }

    /// A password in the form in which the server stores it, so that the password itself never reaches the server's log.
    func verifier(of password: String, for role: String) throws -> String {
        // It asks the server for the algorithm.
        try flush()
        guard let text = deadline.within(statementTimeout, { PQencryptPasswordConn(handle, password, role, nil) }) else { throw lost() }
        defer { PQfreemem(text) }
        return String(cString: text)
    }

    private func execute(_ text: String) -> OpaquePointer? { deadline.within(statementTimeout) { PQexec(handle, text) } }

    // MARK: Errors

    private func check(_ result: OpaquePointer?) throws {
        guard let result else { throw lost() }
        if let failure = failure(of: result) { throw failure }
    }

    private func failure(of result: OpaquePointer) -> PostgresError? {
        switch PQresultStatus(result) {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_EMPTY_QUERY, PGRES_PIPELINE_SYNC, PGRES_SINGLE_TUPLE:
            wasAnswered = true
            return nil
        case PGRES_PIPELINE_ABORTED:
            return PostgresError(sqlState: "25P02", message: "an earlier statement of the same round trip failed")
        default: break
        }
        func field(_ code: Int32) -> String? { PQresultErrorField(result, code).map { String(cString: $0) } }
        // libpq's field codes are characters that its header defines as macros Swift does not import.
        guard let state = field(Int32(UInt8(ascii: "C"))) else { return lost() }
        // A table changed under a prepared statement, or the server no longer knows it: a fresh connection prepares anew.
        if state == "0A000" || state == "26000" { isSpoiled = true }
        return PostgresError(
            sqlState: PQstatus(handle) == CONNECTION_OK || state.hasPrefix("57P") ? state : "08006",
            message: field(Int32(UInt8(ascii: "M"))) ?? "unknown error", constraint: field(Int32(UInt8(ascii: "n"))),
            detail: field(Int32(UInt8(ascii: "D"))))
    }

    private func lost() -> PostgresError {
        if let error = deadline.error { return error }
        return PostgresError(sqlState: PQstatus(handle) == CONNECTION_OK ? "XX000" : "08006", message: Opening.complaint(of: handle))
    }
}
