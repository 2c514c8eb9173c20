public import Events
public import Foundation
import Kernel
public import Postgres

/// What an owner can say again: its present state, to fill one reader's queue or to correct all readers.
///
/// Between an opening and a closing marker everything that exists is named, ended things included where they are kept as
/// such; what was not named has ended.
public struct Republication: Sendable {
    /// The name of the event that is said again.
    public let name: String
    /// Grows when the state gets a field, or a field gets a new meaning.
    var revision: Int = 1
    /// Whether a replay to all readers leaves out the states of archived years.
    var omitsArchived: Bool = false
    /// Sends one page of states to a queue that catches up; nil for facts.
    var sendPage: SendPage?
    let say: @Sendable (Outbox, Database, _ queue: String, DateInterval?) async throws -> Int

    typealias SendPage =
        @Sendable (borrowing Transaction, Outbox, _ queue: String?, _ run: UUID, _ after: UUID?) throws -> (count: Int, continuesAfter: UUID?)

    /// How many states are read and said in one transaction.
    static let page = 500

    /// States, read in pages after an aggregate's identifier, in its order.
    public static func of<E: VersionedEvent>(
        _ type: E.Type, revision: Int = 1, _ page: @escaping @Sendable (KeysetPage, borrowing Transaction) throws -> [E]
    ) -> Republication {
        states(type, revision: revision, page) { events, _ in events }
    }

    /// The same for states that no reader ends when a run does not name them.
    ///
    /// - Parameter unarchived: chooses from a page what a replay to all readers sends. A single queue that is filled gets everything.
    public static func of<E: VersionedEvent>(
        _ type: E.Type, revision: Int = 1, unarchived: @escaping @Sendable ([E], borrowing Transaction) throws -> [E],
        _ page: @escaping @Sendable (KeysetPage, borrowing Transaction) throws -> [E]
    ) -> Republication {
        var republication = states(type, revision: revision, page, broadcast: unarchived)
        republication.omitsArchived = true
        return republication
    }

    private static func states<E: VersionedEvent>(
        _ type: E.Type, revision: Int, _ page: @escaping @Sendable (KeysetPage, borrowing Transaction) throws -> [E],
        broadcast: @escaping @Sendable ([E], borrowing Transaction) throws -> [E]
    ) -> Republication {
        let sendPage: SendPage = { transaction, outbox, queue, run, after in
            let events = try page(KeysetPage(after: after, limit: Self.page), transaction)
            guard let last = events.last?.aggregate else { return (0, nil) }
            let sent: [E] = try queue == nil ? broadcast(events, transaction) : events
            try outbox.republish(sent, to: queue, run: run, in: transaction)
            // A page that leaves rows out is short without being the last.
            let isLast = try events.count < Self.page && page(KeysetPage(after: last, limit: Self.page), transaction).isEmpty
            return (Set(sent.map(\.aggregate)).count, isLast ? nil : last)
        }
        return Republication(name: E.name, revision: revision, sendPage: sendPage) { outbox, database, queue, _ in
            var cursor = ReplayCursor()
            while !cursor.isClosed {
                try await Self.keepPace(with: outbox, in: database)
                let before = cursor
                cursor = try await database.transaction { try Self.advance(before, of: E.name, by: sendPage, to: queue, outbox, in: $0) }
            }
            return cursor.sent
        }
    }

    /// Facts of a period, read in pages.
    public static func facts<E: Event>(
        _ type: E.Type,
        _ page: @escaping @Sendable (_ period: DateInterval, KeysetPage, borrowing Transaction) throws -> [E]
    ) -> Republication {
        Republication(name: E.name, sendPage: nil) { outbox, database, queue, period in
            guard let period else { return 0 }
            let run = UUID.v7()
            var after: UUID?
            var count = 0
            while true {
                try await Self.keepPace(with: outbox, in: database)
                let last = after
                let events = try await database.transaction { transaction -> [E] in
                    let events = try page(period, KeysetPage(after: last, limit: Self.page), transaction)
                    try outbox.republish(events, to: queue, run: run, in: transaction)
                    return events
                }
                count += events.count
                guard let end = events.last, events.count == Self.page else { return count }
                after = end.aggregate
            }
        }
    }

    /// Says everything again to one queue; gives how many messages of each name.
    ///
    /// - Parameter period: for facts; without one only states are said.
    public static func run(
        _ all: [Republication], to queue: String, period: DateInterval? = nil, outbox: Outbox, database: Database
    ) async throws -> [(name: String, count: Int)] {
        var said: [(name: String, count: Int)] = []
        for one in all { said.append((one.name, try await one.say(outbox, database, queue, period))) }
        return said
    }

    /// Publishes the page after the cursor, with the opening marker before the first and the closing marker after the last.
    ///
    /// - Returns: the cursor after that page.
    static func advance(
        _ cursor: ReplayCursor, of name: String, by sendPage: SendPage, to queue: String?, _ outbox: Outbox,
        in transaction: borrowing Transaction
    ) throws -> ReplayCursor {
        let run = cursor.run ?? UUID.v7()
        if cursor.run == nil {
            try outbox.republish([RepublicationOpened(run: run, event: name)], to: queue, about: name, run: run, in: transaction)
        }
        let page = try sendPage(transaction, outbox, queue, run, cursor.lastID)
        let next = ReplayCursor(run: run, lastID: page.continuesAfter, sent: cursor.sent + page.count, isClosed: page.continuesAfter == nil)
        if next.isClosed {
            let closed = RepublicationClosed(run: run, event: name, count: next.sent)
            try outbox.republish([closed], to: queue, about: name, run: run, in: transaction)
        }
        return next
    }

    /// Lets a command write no faster than a running relay sends the backlog. Without a relay the command writes everything at once.
    private static func keepPace(with outbox: Outbox, in database: Database) async throws {
        guard outbox.backlogRate != nil else { return }
        let mustWait: SQL = """
            select exists (select from outbox where is_backlog offset \(page - 1))
                and exists (select from pg_locks where \(Relay.isSendersLock))
            """
        while try await database.rows(mustWait, as: Bool.self) == [true] { try await Task.sleep(for: .milliseconds(100)) }
    }

    /// Remembers which aggregates a run has named. Each message says its run, so it does not matter whether another copy
    /// has handled the opening marker yet.
    static func note<E: Event>(_ events: [Received<E>], queue: String, in transaction: borrowing Transaction) throws {
        guard E.self is any VersionedEvent.Type else { return }
        var runs: [UUID] = []
        var named: [UUID] = []
        for event in events where event.isRepublished {
            // What is brought in as history belongs to no run: a message without a story of its own bears its own identifier.
            guard let run = event.cause.correlationID.flatMap(UUID.init(uuidString:)), run != event.id else { continue }
            runs.append(run)
            named.append(event.event.aggregate)
        }
        guard !runs.isEmpty else { return }
        try transaction.execute(
            """
            insert into republished (run_id, queue, aggregate_id)
            select run, \("\(queue)/\(E.name)"), named from unnest(\(runs), \(named)) as said (run, named)
            on conflict do nothing
            """)
    }

    /// The run has begun.
    static func open(_ opened: RepublicationOpened, queue: String, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into republished (run_id, queue, aggregate_id)
            values (\(opened.run), \("\(queue)/\(opened.event)"), \(opened.run)) on conflict do nothing
            """)
    }

    /// Everything was named: what was not has ended. ``CatchUp/closeRuns()`` finishes what takes more than one step.
    ///
    /// - Throws: ``NotYet`` while another copy is still handling what was named, or a name waits at a retry level;
    ///   ``Unacceptable`` when that has lasted a day.
    static func close(
        _ marker: Received<RepublicationClosed>, hearing: Hearing, in transaction: borrowing Transaction
    ) throws {
        let closed = marker.event
        let key = "\(hearing.queue)/\(closed.event)"
        let closing = RunClosing(run: closed.run, key: key, epoch: marker.epoch, expected: closed.count, markerAt: marker.time)
        let subscription = hearing.subscriptions.first { $0.name == closed.event }
        guard case .missing(let count) = try closing.advance(for: subscription, in: transaction) else { return }
        let missing = "\(count) of \(closed.count) named states have not been handled"
        if -marker.time.timeIntervalSinceNow > RunClosing.longestWait {
            throw Unacceptable("\(missing) in a day; see what was parked, then republish again")
        }
        throw NotYet("\(missing) yet")
    }
}

/// From here on an owner names all its states of one kind.
struct RepublicationOpened: Event {
    static let name = "messaging.republication.opened.v1"
    let run: UUID
    let event: String
    var aggregate: UUID { run }
    static var example: RepublicationOpened { RepublicationOpened(run: UUID(uuid: (1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)), event: "x") }
}

/// So many were named; what was not has ended.
struct RepublicationClosed: Event {
    static let name = "messaging.republication.closed.v1"
    let run: UUID
    let event: String
    let count: Int
    var aggregate: UUID { run }
    static var example: RepublicationClosed {
        RepublicationClosed(run: UUID(uuid: (1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)), event: "x", count: 1)
    }
}
