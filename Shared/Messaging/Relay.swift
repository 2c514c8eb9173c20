import Foundation
import Kernel
public import Logging
import Metrics
public import Postgres
public import RabbitMQ
public import ServiceLifecycle
import Synchronization

/// Carries what was said from the outbox to the broker: batches in the order of their rows. Confirmed rows are deleted
/// together, once a second or when the traffic pauses.
///
/// History and replays are the backlog. It leaves in slices at a limited rate, and live rows overtake it. A live row takes along the
/// earlier backlog of its own aggregate, so a correction never leaves before what it corrects.
///
/// One per service works: a session-wide advisory lock decides, and another copy takes over when its holder goes or hangs. A crash
/// at any point leads to the same messages under the same identifiers again; every reader drops those it knows.
///
/// A commit wakes it within its process. A copy that may not send tells the one that does, after the commit and in a statement of its
/// own: a `NOTIFY` inside a busy transaction would cost three quarters of the rate. Should both fail, it looks every second.
///
/// What the broker refuses, or no queue takes, stays in the outbox with the reason and is tried again. Only what was said after it on the
/// same exchange about the same aggregate waits with it.
public final class Relay: Service {
    /// What is read and published together.
    public static let batch = 500
    /// How long the relay sleeps when nobody wakes it: the net under everything that the signal can miss.
    private static let slowPoll: Duration = .seconds(1)
    /// After this long without a message, confirmed rows are deleted early: somebody may be waiting for an empty outbox.
    private static let lull: Duration = .milliseconds(300)

    private let outbox: Outbox
    let database: Database
    let publisher: Publisher
    let logger: Logger
    let standing = Mutex(Standing())
    /// Exchange and aggregate of what was put off, which hold back what came after. Only who holds the lock puts anything
    /// off, so it need not be read every time; nil when it must.
    private let late = Mutex<[String]?>(nil)
    /// Whether this copy was the one that sends when it looked last.
    private let isMine = Atomic(false)
    /// Where a copy that may not send says that something waits.
    private var channel: String { "relay_\(outbox.service)" }
    private let confirmed: ConfirmedRows
    private let pace: BacklogPace
    private let published: Counter
    private let age: Gauge
    private let putOffRows: Gauge

    /// - Parameters:
    ///   - database: where the outbox is; the relay opens a connection of its own, which holds the lock.
    ///   - version: the program's; it ends the name of that connection, where other copies read it.
    ///   - deletionDelay: how long confirmed rows stay in the outbox while messages keep coming.
    public init(
        _ outbox: Outbox, database: DatabaseConfiguration, broker: BrokerConfiguration, logger: Logger, version: String? = nil,
        deletionDelay: Duration = .seconds(1)
    ) {
        self.outbox = outbox
        confirmed = ConfirmedRows(deletedAfter: deletionDelay)
        pace = BacklogPace(rate: outbox.backlogRate)
        var own = database.byKey("relay", poolSize: 1)
        if let version { own.sessionName = "\(own.applicationName) \(version)" }
        // What is lost of its deletions when the server dies is published once more under the same identifiers.
        own.settings["synchronous_commit"] = "off"
        // A copy that hangs keeps its session, for its kernel answers. One that works asks every second.
        own.settings["idle_session_timeout"] = "15s"
        self.database = Database(own, logger: logger)
        publisher = Publisher(broker, logger: logger)
        self.logger = logger
        published = Counter(label: "zvonok_relay_published_total")
        age = Gauge(label: "zvonok_outbox_age_seconds")
        putOffRows = Gauge(label: "zvonok_outbox_put_off_rows")
    }

    public func run() async throws {
        // Ends with the service, but not before what is committed has been given away once more.
        await withGracefulShutdownHandler {
            let listening = Task { [database, channel, outbox] in
                for await _ in database.listen(channel) where self.isMine.load(ordering: .relaxed) { outbox.signal.fire() }
            }
            defer { listening.cancel() }
            var failures = 0
            while !Task.isCancelled {
                do {
                    try await verifySessions()
                    let turn = try await turn()
                    failures = 0
                    note(failure: nil)
                    if turn.moved == 0, Task.isShuttingDownGracefully { break }
                    if let pause = turn.pause {
                        if pause > .zero { _ = await outbox.signal.wait(upTo: pause) }
                    } else if turn.isLast, !Task.isShuttingDownGracefully, try await waitForCommit(), !turn.isMine {
                        // Something was said in this copy, and another one sends.
                        try await database.notify(channel)
                    }
                } catch is CancellationError {
                    break
                } catch {
                    failures += 1
                    note(failure: error)
                    let wait = min(5, 0.2 * Double(1 << min(failures, 5))) * Double.random(in: 0.7...1.3)
                    logger.warning(
                        "what was said could not be carried on and waits",
                        metadata: ["error": "\(error)", "failures": "\(failures)"])
                    if Task.isShuttingDownGracefully { break }
                    try? await cancelWhenGracefulShutdown { try await Task.sleep(for: .seconds(wait)) }
                }
            }
        } onGracefulShutdown: {
            self.outbox.signal.fire()
        }
        await publisher.close()
        await database.close()
    }

    /// Waits for a commit or the next poll, and returns whether there was a commit.
    private func waitForCommit() async throws -> Bool {
        guard !confirmed.isEmpty else { return await outbox.signal.wait(upTo: Self.slowPoll) }
        if await outbox.signal.wait(upTo: Self.lull) { return true }
        try Task.checkCancellation()
        note(askingSince: Date())
        try await deleteConfirmed()
        note(askingSince: nil)
        return await outbox.signal.wait(upTo: Self.slowPoll - Self.lull)
    }

    /// One row of the outbox, ready to be sent.
    private struct Row: Sendable {
        let seq: Int64
        let eventID: UUID
        let aggregate: UUID?
        let isBacklog: Bool
        /// Whether it belongs to a slice of the backlog, and does not merely precede a live row.
        let isInSlice: Bool
        let message: BrokerMessage
        /// Exchange and aggregate: within them the order of the rows holds.
        var key: String? { aggregate.map { "\(message.exchange)/\($0.text)" } }
    }

    /// What came of looking into the outbox once.
    struct Turn {
        var moved = 0
        /// Whether nothing more was waiting.
        var isLast = true
        /// Whether this copy is the one that sends.
        var isMine = true
        /// The time until the next slice, if only backlog may be waiting.
        var pause: Duration?
    }

    /// Carries one batch and deletes it at once; gives how many messages the broker took over.
    @discardableResult
    public func carry() async throws -> Int {
        let moved: Int = try await turn().moved
        try await deleteConfirmed()
        return moved
    }

    /// Publishes one batch, and deletes the confirmed rows if they are due.
    func turn(at now: ContinuousClock.Instant = .now) async throws -> Turn {
        // The backlog does not delay a shutdown: the next relay sends it.
        let slice = Task.isShuttingDownGracefully ? 0 : pace.allowance(at: now)
        note(askingSince: Date())
        defer { note(askingSince: nil) }
        let rows: [Row]?
        do {
            rows = try await due(slice: slice)
        } catch {
            // Another copy may work before the database answers again.
            late.withLock { $0 = nil }
            throw error
        }
        isMine.store(rows != nil, ordering: .relaxed)
        guard let rows else { return Turn(isMine: false) }
        guard !rows.isEmpty else { return Turn(pause: slice == 0 ? pace.pause(at: .now) : nil) }
        let sliced = rows.count(where: \.isInSlice)
        pace.note(sent: sliced, at: now)
        let moved = try await carry(rows)
        if moved < rows.count || confirmed.areDue { try await deleteConfirmed() }
        let isLast = rows.count(where: { !$0.isBacklog }) < Self.batch
        if isLast, moved == rows.count, late.withLock({ $0?.isEmpty == true }) { show(oldest: nil) }
        return Turn(moved: moved, isLast: isLast, pause: isLast && sliced == slice ? pace.pause(at: .now) : nil)
    }

    private func carry(_ rows: [Row]) async throws -> Int {
        do {
            try await publish(rows.map(\.message))
        } catch PublishFailure.returned(let returned) {
            return try await settle(rows, without: returned, or: [])
        } catch PublishFailure.nacked(let positions, let returned) {
            return try await settle(rows, without: returned, or: positions)
        } catch PublishFailure.unacceptable(let index, let reason) {
            logger.error("a message cannot be sent; see failure in the outbox", metadata: ["reason": "\(reason)"])
            try await putOff([rows[index].seq], for: 3600, "cannot be sent: \(reason)")
            return try await carry()
        } catch PublishFailure.refused(let error) {
            // The broker closes the channel at the first message this service may not say, and does not tell which it was.
            if rows.count == 1 {
                try await refuse(rows[0], error)
                return 0
            }
            logger.error("the broker refused a batch; it is sent one by one", metadata: ["error": "\(error)"])
            return try await oneByOne(rows)
        }
        confirm(rows)
        return rows.count
    }

    /// The next rows that may leave, in their order; nil when another copy holds the lock.
    ///
    /// A full batch of live rows takes no slice, because a row of the slice might follow a live row that did not fit.
    private func due(slice: Int) async throws -> [Row]? {
        var isFresh = false
        if late.withLock({ $0?.isEmpty != true }) {
            guard try await lookUp() else { return nil }
            isFresh = true
        }
        let late = late.withLock { $0 ?? [] }
        // What was put off leaves in its turn; what was said about the same thing after it follows it.
        let held: SQL =
            late.isEmpty
            ? ""
            : """
            and (try_after > '-infinity' or partition_key is null or exchange || '/' || partition_key <> all(\(late)))
            """
        let mayLeave: SQL = "try_after <= now() and not \(confirmed.condition) \(held)"
        let found = try await database.records(
            """
            with mine as materialized (select \(Self.lock) as held),
            live as materialized (
                select * from outbox where (select held from mine) and not is_backlog and \(mayLeave) order by seq limit \(Self.batch)),
            slice as materialized (
                select * from outbox
                where (select held from mine) and (select count(*) from live) < \(Self.batch) and is_backlog and \(mayLeave)
                order by seq limit \(slice))
            select distinct on (seq) seq, event_id, exchange, routing_key, type, body, correlation_id, created_at, partition_key,
                is_backlog, is_in_slice
            from (
                select *, false as is_in_slice from live
                union all
                select *, true from slice
                union all
                select earlier.*, false from live cross join lateral (
                    select * from outbox where is_backlog and partition_key = live.partition_key and seq < live.seq and \(mayLeave)
                    offset 0) earlier) leaving
            order by seq, is_in_slice desc
            """
        ) { [service = outbox.service] row in
            try Row(
                seq: row["seq"], eventID: row["event_id"], aggregate: row["partition_key"], isBacklog: row["is_backlog"],
                isInSlice: row["is_in_slice"],
                message: BrokerMessage(
                    exchange: row["exchange"], routingKey: row["routing_key"], body: row["body", as: Bytes.self].bytes,
                    messageID: row["event_id", as: UUID.self].text, type: row["type", as: String.self], contentType: Envelope.contentType,
                    correlationID: row["correlation_id", as: String?.self], appID: service, timestamp: row["created_at", as: Date.self]))
        }
        if !found.isEmpty {
            if late.isEmpty { show(oldest: found.first { !$0.isBacklog }?.message.timestamp) }
        } else if !isFresh, try await !lookUp() {
            return nil
        }
        return found
    }

    /// True when this copy is the one that sends; the same session may take the lock any number of times.
    private static let lock: SQL = "pg_try_advisory_lock(\(key))"
    static let key: SQL = "hashtextextended('zvonok relay ' || current_schema(), 0)"

    /// Reads what waits and what was put off; false when another copy is the one that sends.
    private func lookUp() async throws -> Bool {
        // A confirmed row must neither count as waiting nor hold back its aggregate.
        try await deleteConfirmed()
        let found = try await database.rows(
            """
            select \(Self.lock), (select created_at from outbox where not is_backlog order by seq limit 1),
                array(select distinct exchange || '/' || partition_key from outbox
                    where try_after > '-infinity' and partition_key is not null),
                (select count(*) from outbox where try_after > '-infinity')
            """, as: Bool.self, Date?.self, [String].self, Int.self)
        guard let (isMine, first, keys, count) = found.first else { return false }
        guard isMine else {
            late.withLock { $0 = nil }
            show(oldest: first)
            putOffRows.record(0)
            try await findHolder(since: first)
            return false
        }
        note(obstacle: nil)
        late.withLock { $0 = keys }
        show(oldest: first)
        putOffRows.record(count)
        return true
    }

    private func show(oldest first: Date?) {
        standing.withLock { $0.oldest = first }
        age.record(first.map { Date().timeIntervalSince($0) } ?? 0)
    }

    private func confirm(_ rows: [Row]) {
        confirmed.add(rows.map(\.seq), events: rows.map(\.eventID))
        published.increment(by: rows.count)
    }

    /// Needs no lock: the broker has these messages, whichever copy sends now.
    private func deleteConfirmed() async throws {
        guard !confirmed.isEmpty else { return }
        try await database.execute("delete from outbox where \(confirmed.condition)")
        confirmed.removeAll()
    }

    // MARK: What does not leave

    /// Finds the messages that the broker refuses by sending each alone; the others leave, but not those that follow a
    /// refused one of their aggregate.
    private func oneByOne(_ rows: [Row]) async throws -> Int {
        var moved = 0
        var held: Set<String> = []
        for row in rows {
            if let key = row.key, held.contains(key) { continue }
            do {
                try await publish([row.message])
                confirm([row])
                moved += 1
            } catch PublishFailure.refused(let error) {
                try await refuse(row, error)
                if let key = row.key { held.insert(key) }
            } catch PublishFailure.returned(let returned) {
                moved += try await settle([row], without: returned, or: [])
                if let key = row.key { held.insert(key) }
            }
        }
        return moved
    }

    /// Tried again every minute, in case the rights are mended.
    private func refuse(_ row: Row, _ error: BrokerError) async throws {
        logger.error(
            "the broker refuses a message; see the rights by deploy/topology check", metadata: ["error": "\(error)"])
        try await putOff([row.seq], for: 60, "refused: \(error)")
    }

    /// Confirms what was taken over of a batch that was not wholly.
    ///
    /// What found no queue says so loudly and is tried again every few seconds. What the broker did not keep is tried again
    /// in a second, and what was said about the same thing after it is said again after it, so that whoever reads them last
    /// reads them in their order. Neither holds up what is said about other things.
    private func settle(_ rows: [Row], without returned: [ReturnedMessage], or nacked: [Int]) async throws -> Int {
        let unroutable = Set(returned.map(\.index))
        let refused = Set(nacked)
        var held: Set<String> = []
        var done: [Row] = []
        for (index, row) in rows.enumerated() {
            if refused.contains(index) {
                if let key = row.key { held.insert(key) }
            } else if !unroutable.contains(index), row.key.map({ !held.contains($0) }) ?? true {
                done.append(row)
            }
        }
        if !done.isEmpty { confirm(done) }
        late.withLock { $0 = nil }
        try await database.transaction { transaction in
            try Self.putOff(unroutable.map { rows[$0].seq }, for: 5, "no queue takes it", in: transaction)
            try Self.putOff(refused.map { rows[$0].seq }, for: 1, "the broker did not keep it", in: transaction)
        }
        if let first = returned.first {
            logger.error(
                "nobody takes a message: the broker's objects are older than the program; run deploy/topology apply",
                metadata: ["messages": "\(returned.count)", "exchange": "\(first.exchange)", "key": "\(first.routingKey)"])
        }
        if let first = nacked.first {
            logger.error(
                "the broker did not keep a message; its queue is full or away",
                metadata: ["messages": "\(nacked.count)", "key": "\(rows[first].message.routingKey)"])
        }
        return done.count
    }

    private func putOff(_ rows: [Int64], for seconds: Double, _ reason: String) async throws {
        late.withLock { $0 = nil }
        try await database.transaction { try Self.putOff(rows, for: seconds, reason, in: $0) }
    }

    /// A row that is put off leaves the backlog, so that its wait counts in the health check.
    private static func putOff(
        _ rows: [Int64], for seconds: Double, _ reason: String, in transaction: borrowing Transaction
    ) throws {
        guard !rows.isEmpty else { return }
        try transaction.execute(
            """
            update outbox set try_after = clock_timestamp() + make_interval(secs => \(seconds)), failure = \(reason), is_backlog = false
            where seq = any(\(rows))
            """)
    }
}
