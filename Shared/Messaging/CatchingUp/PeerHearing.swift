import Events
import Foundation
import Kernel
import Postgres

extension Hearing {
    /// The consumer of other services' announcements and of their requests for this service's states.
    ///
    /// The routing key is `SENDER.peers.RECEIVER`, or `SENDER.peers.all`.
    public static func peers(of service: String, republications: [Republication]) -> Hearing {
        Hearing(
            queue: "\(service).peers", order: .single, prefetch: 20, batch: 1, remembers: false,
            bindings: ["*.peers.\(service)", "*.peers.all"],
            [
                .each(PeerAnnounced.self) { try $0.event.note(in: $1, $2) },
                .each(StatesRequested.self) { try $0.event.answer(from: republications, in: $1, $2) },
            ])
    }
}

extension PeerAnnounced {
    func note(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        guard peer.service != outbox.service else { return }
        try peer.store(in: transaction)
        if let losses { try transaction.execute("update peer set losses = \(JSON(losses)) where service = \(peer.service)") }
        if let readers { try OpenLists.store(readers, of: peer.service, in: transaction) }
        if wantsAnswer { try Self.repeatOwn(to: peer.service, in: transaction, outbox) }
    }

    /// Sends this service's last announcement again; nothing if it has not announced itself yet.
    static func repeatOwn(to receiver: String, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        // Or the message could overtake a newer announcement.
        try CatchUp.lock(in: transaction)
        guard let own = try Peer.all(in: transaction).first(where: { $0.service == outbox.service }), own.version != nil else { return }
        try outbox.send(PeerAnnounced.of(own, wantsAnswer: false, in: transaction), toPeer: receiver, in: transaction)
    }

    /// Returns this service's announcement, with its present losses and lists.
    static func of(_ own: Peer, wantsAnswer: Bool, in transaction: borrowing Transaction) throws -> PeerAnnounced {
        PeerAnnounced(
            peer: own, wantsAnswer: wantsAnswer, losses: try LostWrites.announced(in: transaction),
            readers: try OpenLists.announced(by: own.service, in: transaction))
    }
}

extension StatesRequested {
    /// Sends the requested page of states, then a `StatesSent`. The owner stores no cursor: each request carries it.
    fileprivate func answer(from republications: [Republication], in transaction: borrowing Transaction, _ paced: Outbox) throws {
        // The consumer sets the pace by asking for one page at a time, so the page does not wait behind an import.
        var outbox: Outbox = paced
        outbox.backlogRate = nil
        guard let sendPage = republications.first(where: { $0.name == state })?.sendPage else {
            throw Unacceptable("\(outbox.service) owns no state \(state)")
        }
        guard !isForbidden else { throw Unacceptable("\(queue) may not hear \(state)") }
        // A hearing's connection keeps one plan for all values, which would read each page from the table's first row.
        try transaction.script("set local plan_cache_mode = force_custom_plan; set local enable_seqscan = on")
        let run = try run ?? Self.newRun(in: transaction)
        let target = outbox.prefix + queue
        let page = try sendPage(transaction, outbox, target, run, after)
        let marker = StatesSent(requestID: requestID, run: run, count: page.count, continuesAfter: page.continuesAfter)
        try outbox.republish([marker], to: target, run: run, in: transaction)
    }

    /// Whether the event catalogue does not let the requesting service consume this state.
    ///
    /// Names of people, for example, must not pass through a queue of Ledger's.
    private var isForbidden: Bool {
        let listener = EventCatalogue.listeners.first { queue.hasPrefix($0.service + ".") }
        return listener?.facts.contains { $0.name == state } != true
    }

    /// Returns an identifier whose moment lies before every transaction of the owner that is still open.
    ///
    /// A consumer ends the states that were published before that moment and are on no page. What an import has published and not yet
    /// committed is on no page either, and must not be ended.
    private static func newRun(in transaction: borrowing Transaction) throws -> UUID {
        let oldestAge = try transaction.first(
            """
            select coalesce(extract(epoch from clock_timestamp() - min(xact_start)), 0)::float8 from pg_stat_activity
            where datname = current_database() and usename = session_user
            """, as: Double.self)
        let clockDifference: TimeInterval = 5
        return .v7(at: Date() - (oldestAge ?? 0) - clockDifference)
    }
}
