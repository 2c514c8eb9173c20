public import Events
import Foundation
import Instrumentation
import Kernel
public import Postgres
import ServiceContextModule
import Synchronization

/// Where a service says things: into a table, in the transaction of the fact itself.
///
/// The event leaves together with the data or not at all. The ``Relay`` carries it to the broker and is woken by the
/// commit. Take the row lock of the aggregate before publishing about it: then the order of the rows is the order of the
/// facts.
public struct Outbox: Sendable {
    /// `ledger`: the first word of everything it says.
    public let service: String
    /// The owner's epoch (see `owner_epoch`); it can grow while the service runs.
    public var epoch: Int64 { sharedEpoch.value.load(ordering: .relaxed) }
    private var sharedEpoch: SharedEpoch
    /// Put before the names of exchanges; empty but in tests.
    public let prefix: String
    /// Fired by every commit that published something.
    public let signal: CommitSignal
    /// How many messages of history and replays leave in a second, after live ones. With nil they are written as live ones.
    var backlogRate: Int?
    private var isMuted: Bool = false

    /// - Parameter historyPerSecond: the limit for history and replays; 0 sets none.
    public init(service: String, epoch: Int64 = 1, prefix: String = "", historyPerSecond: Int = 0) {
        backlogRate = historyPerSecond > 0 ? historyPerSecond : nil
        self.service = service
        sharedEpoch = SharedEpoch(epoch)
        self.prefix = prefix
        signal = CommitSignal()
    }

    /// The outbox of a service with the epoch that its database knows.
    public static func open(service: String, prefix: String = "", historyPerSecond: Int = 0, in database: Database) async throws -> Outbox {
        let epochs: [Int64] = try await database.rows("select epoch from owner_epoch", as: Int64.self)
        return Outbox(service: service, epoch: epochs.first ?? 1, prefix: prefix, historyPerSecond: historyPerSecond)
    }

    /// From now on this outbox and all its copies publish under a higher epoch; a lower one changes nothing.
    public func adopt(epoch: Int64) { sharedEpoch.value.max(epoch, ordering: .relaxed) }

    /// The same outbox under an epoch of its own, which ``adopt(epoch:)`` on this one leaves alone.
    public func fixed(atEpoch epoch: Int64) -> Outbox {
        var fixed = self
        fixed.sharedEpoch = SharedEpoch(epoch)
        return fixed
    }

    /// The same outbox, which drops everything that is published through it.
    public var muted: Outbox {
        var muted: Outbox = self
        muted.isMuted = true
        return muted
    }

    /// Says one event or sends one command.
    public func publish<E: Event>(_ event: E, cause: Cause? = nil, in transaction: borrowing Transaction) throws {
        try publish([event], cause: cause, in: transaction)
    }

    /// Says several of one kind with one statement, in their order.
    public func publish<E: Event>(_ events: [E], cause: Cause? = nil, in transaction: borrowing Transaction) throws {
        let cause = traced(cause)
        try write(events.map { ($0, cause) }, to: nil, in: transaction)
    }

    /// Says several of one kind, each with its own cause.
    public func publish<E: Event>(each events: [(E, Cause)], in transaction: borrowing Transaction) throws {
        try write(events.map { ($0.0, traced($0.1)) }, to: nil, in: transaction)
    }

    /// Says what happened on an earlier day and is brought in only now, as when a school changes systems: everybody hears it, marked as
    /// said again, so that it stands at its time and raises no alert and no letter. Live events of other aggregates overtake it.
    public func publish<E: Event>(history events: [E], in transaction: borrowing Transaction) throws {
        // Its story is its own: a correlation would name a republication that it is no part of.
        let cause = traced(nil).map { Cause(causationID: $0.causationID, traceParent: $0.traceParent) }
        try write(events.map { ($0, cause) }, to: nil, isRepublished: true, isHistory: true, in: transaction)
    }

    /// Says state again; marked, so that it raises no alert.
    ///
    /// - Parameters:
    ///   - queue: the only one that gets it; nil for every reader of `state`.
    ///   - state: for the markers of a run, the name of what it republishes.
    ///   - run: the republication, which is the story that all its messages belong to.
    func republish<E: Event>(
        _ events: [E], to queue: String?, about state: String = E.name, run: UUID, in transaction: borrowing Transaction
    ) throws {
        let cause = Cause(correlationID: run.text)
        try write(events.map { ($0, cause) }, to: queue, key: state, isRepublished: true, in: transaction)
    }

    /// Sends a message to the queue `peers` of one service, or of `all`.
    func send(_ event: some Event, toPeer receiver: String, in transaction: borrowing Transaction) throws {
        try write([(event, nil)], to: nil, key: "\(service).peers.\(receiver)", in: transaction)
    }

    /// What fits into a property of AMQP: 255 bytes of whole characters. The envelope keeps all of it.
    private static func shortened(_ text: String) -> String {
        guard text.utf8.count > 255 else { return text }
        var short = String(text.prefix(255))
        while short.utf8.count > 255 { short.removeLast() }
        return short
    }

    /// The aggregate whose live events must not overtake this one.
    ///
    /// A passage's own aggregate is its gate, whose next swipe would take the whole imported log along. Its correction names the passage.
    private static func backlogKey(of event: some Event) -> UUID { (event as? PassageRecorded)?.passageID ?? event.aggregate }

    private func write<E: Event>(
        _ events: [(E, Cause?)], to queue: String?, key: String = E.name, isRepublished: Bool = false, isHistory: Bool = false,
        in transaction: borrowing Transaction
    ) throws {
        guard !events.isEmpty, !isMuted else { return }
        let (now, epoch) = (Date(), epoch)
        let encoder = EventCoding.encoder
        var ids: [UUID] = []
        var bodies: [Bytes] = []
        var correlations: [String?] = []
        var keys: [UUID] = []
        let isBacklog = isRepublished && backlogRate != nil
        for (event, cause) in events {
            let id = UUID.v7(at: now)
            ids.append(id)
            correlations.append(cause?.correlationID.map(Self.shortened))
            keys.append(isBacklog ? Self.backlogKey(of: event) : event.aggregate)
            bodies.append(
                Bytes(
                    try Envelope.encode(
                        event, id: id, service: service, epoch: epoch, at: now, cause: cause, isRepublished: isRepublished,
                        with: encoder)))
        }
        let exchange = queue != nil ? "school.republish" : E.self is any Command.Type ? "school.commands" : "school.events"
        // A replayed row is never withdrawn, because its closing marker counts it.
        let erasures: [UUID?] = events.map { isHistory && isBacklog ? RecentErasures.digest(ofPersonIn: $0.0) : nil }
        try transaction.executeLater(
            """
            insert into outbox (event_id, exchange, routing_key, type, body, correlation_id, partition_key, is_backlog, erased_with)
            select id, \(prefix + exchange), \(queue ?? key), \(E.name), body, correlation, key, \(isBacklog), erasure
            from unnest(\(ids), \(bodies), \(correlations), \(keys), \(erasures))
                with ordinality as said (id, body, correlation, key, erasure, position)
            order by position
            """)
        transaction.afterCommit(signal)
    }

    /// The cause, or that of the message being handled; with the trace of the running task, unless it names one.
    private func traced(_ given: Cause?) -> Cause? {
        let cause = given ?? Cause.current
        guard cause?.traceParent == nil, let context = ServiceContext.current else { return cause }
        var carrier: [String: String] = [:]
        InstrumentationSystem.instrument.inject(context, into: &carrier, using: TextInjector())
        guard let trace = carrier["traceparent"] else { return cause }
        return Cause(correlationID: cause?.correlationID, causationID: cause?.causationID, traceParent: trace)
    }
}

/// The epoch that all copies of one outbox share.
private final class SharedEpoch: Sendable {
    let value: Atomic<Int64>

    init(_ epoch: Int64) { value = Atomic(epoch) }
}

private struct TextInjector: Injector {
    func inject(_ value: String, forKey key: String, into carrier: inout [String: String]) { carrier[key] = value }
}
