import Foundation
public import Logging
public import Postgres

/// Fetches from their owners the states that a service's queues lack, and announces the service to the others.
///
/// A queue lacks a kind of state when it has never fetched it, needs a later revision, or the service's database has gone back since. It
/// asks each owner for one page at a time, so live messages wait behind one page at most. All progress is in the database: any copy of the
/// service goes on where another stopped.
public struct CatchUp: Sendable {
    /// How many steps of closing a run one call takes. The next call goes on.
    private static let stepsAtOnce: Int = 100

    private let needs: [NeededState]
    /// By the queue and the state, as in the table `republished`.
    private let subscriptions: [String: Subscription]
    private let version: String
    private let revisions: [String: Int]
    private let database: Database
    private let outbox: Outbox
    private let logger: Logger

    public init(hearings: [Hearing], republications: [Republication], version: String, database: Database, outbox: Outbox, logger: Logger) {
        needs = hearings.flatMap { hearing in
            hearing.subscriptions.compactMap { subscription in
                subscription.revision.map { NeededState(queue: hearing.queue, subscription: subscription, revision: $0) }
            }
        }
        let keyed: [(String, Subscription)] = hearings.flatMap { hearing in
            hearing.subscriptions.map { ("\(hearing.queue)/\($0.name)", $0) }
        }
        subscriptions = Dictionary(keyed) { first, _ in first }
        self.version = version
        revisions = Dictionary(republications.filter { $0.sendPage != nil }.map { ($0.name, $0.revision) }, uniquingKeysWith: max)
        self.database = database
        self.outbox = outbox
        self.logger = logger
    }

    /// Makes the running service fetch all its states again.
    public static func startAnew(in transaction: borrowing Transaction) throws {
        try lock(in: transaction)
        try NeededState.forgetAll(but: [], in: transaction)
    }

    /// Takes the transaction's lock that lets one instance at a time request states and announce itself.
    static func lock(in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended('zvonok catching up ' || current_schema(), 0))")
    }

    /// The services whose states this one keeps copies of.
    public var owners: Set<String> { Set(needs.map(\.owner)) }

    /// Returns by owner how many kinds of states are lacking; empty when the service has caught up.
    public func lacking(in transaction: borrowing Transaction) throws -> [String: Int] {
        Dictionary(try NeededState.lacking(needs, in: transaction).map { ($0.need.owner, 1) }, uniquingKeysWith: +)
    }

    /// Sends the requests that are due. Returns how many, and the needs whose last page has arrived, to be given to ``finish(_:)``.
    ///
    /// Call it only while no copy of another version runs: that one would take pages from the shared queues and skip what it does not know.
    ///
    /// - Parameter hasJustStarted: whether to ask the other services for their announcements.
    public func ask(hasJustStarted: Bool, in transaction: borrowing Transaction) throws -> (asked: Int, arrived: [NeededState]) {
        try Self.lock(in: transaction)
        let lacking = try NeededState.lacking(needs, in: transaction)
        let unknown = lacking.filter { $0.progress == .unknown }
        for one in unknown { try one.need.begin(in: transaction) }
        if hasJustStarted { try NeededState.forgetAll(but: needs, in: transaction) }
        if hasJustStarted || !unknown.isEmpty { try announce(wantsAnswer: true, in: transaction) }

        let peers = try Peer.all(in: transaction)
        let first = lacking.filter(\.need.comesFirst)
        var busy: Set<[String]> = []
        var asked = 0
        for (need, progress) in first.isEmpty ? lacking : first where progress != .sent {
            let offered = peers.first { $0.service == need.owner }?.revisions[need.state] ?? 0
            guard offered >= need.revision, busy.insert([need.queue, need.owner]).inserted, progress != .asked else { continue }
            try need.ask(in: transaction, outbox)
            asked += 1
        }
        return (asked, lacking.filter { $0.progress == .sent }.map(\.need))
    }

    /// Marks a need as done if its states are applied; returns whether it is.
    public func finish(_ need: NeededState) async throws -> Bool {
        for _ in 0..<Self.stepsAtOnce {
            let step = try await database.transaction { transaction -> NeededState.Finishing in
                try Self.lock(in: transaction)
                let step = try need.finish(in: transaction)
                if case .done = step { try announce(wantsAnswer: false, in: transaction) }
                return step
            }
            switch step {
            case .waiting: return false
            case .unfinished: continue
            case .done(let sent, let missing):
                let metadata: Logger.Metadata = ["queue": "\(need.queue)", "state": "\(need.state)", "states": "\(sent)"]
                if missing > 0 {
                    logger.error("caught up but for \(missing) states; see dead-letters list", metadata: metadata)
                } else if sent > 0 {
                    logger.info("caught up", metadata: metadata)
                }
                return true
            }
        }
        return false
    }

    /// Goes on with the republications whose closing marker could not end everything in its own transaction.
    ///
    /// - Returns: how many steps were taken.
    @discardableResult
    public func closeRuns() async throws -> Int {
        for steps in 0..<Self.stepsAtOnce {
            // The run is postponed in a statement of its own, so that one whose step fails keeps no other waiting.
            let due: [(UUID, String)] = try await database.rows(
                """
                update run_closing set try_after = now() + interval '1 minute' where (run_id, queue) = (
                    select run_id, queue from run_closing
                    where marker_at is not null and try_after <= now() and queue = any(\(subscriptions.keys.sorted()))
                    order by try_after limit 1 for update skip locked)
                returning run_id, queue
                """, as: UUID.self, String.self)
            guard let (run, key) = due.first else { return steps }
            try await database.transaction { try close(run, key: key, in: $0) }
        }
        return Self.stepsAtOnce
    }

    private func close(_ run: UUID, key: String, in transaction: borrowing Transaction) throws {
        guard let closing = try RunClosing.stored(run: run, key: key, in: transaction),
            case .missing(let count) = try closing.advance(for: subscriptions[key], in: transaction)
        else { return }
        guard let markerAt = closing.markerAt, -markerAt.timeIntervalSinceNow > RunClosing.longestWait else {
            return try closing.postpone(in: transaction)
        }
        try closing.discard(in: transaction)
        logger.error(
            "named states have not been handled in a day, so nothing is ended; see dead-letters list, then republish again",
            metadata: ["queue": "\(key)", "missing": "\(count)"])
    }

    private func announce(wantsAnswer: Bool, in transaction: borrowing Transaction) throws {
        let owners = try lacking(in: transaction).keys.sorted()
        let own = Peer(service: outbox.service, version: version, revisions: revisions, waitsFor: owners)
        guard try own.store(in: transaction) || wantsAnswer else { return }
        try outbox.send(PeerAnnounced.of(own, wantsAnswer: wantsAnswer, in: transaction), toPeer: "all", in: transaction)
    }
}
