/// What one copy of a service can tell about the history of its database, and what follows from it.
struct HistoryEvidence: Sendable {
    /// The identity of a database: which copy of the tables, on which WAL timeline.
    struct Place: Sendable, Equatable {
        /// The server's system identifier and the OID of a table: a restored dump changes them.
        let origin: String
        /// The WAL timeline; a promotion or a point-in-time recovery changes it.
        let timeline: String
    }

    /// A heartbeat whose commit the server has acknowledged. The process remembers it, so it cannot go back with the database.
    struct Heartbeat: Sendable {
        let beat: Int64
        let place: Place
        /// The server's standbys at that moment.
        let standbys: Standbys
    }

    enum Verdict: Sendable, Equatable {
        case unchanged
        /// Commits waited for every connected standby, and the one that took over has this copy's last heartbeat.
        case failoverWithoutLoss
        /// The operator has raised the epoch, as after a restore.
        case raisedByOperator
        /// Commits are lost, or that cannot be ruled out.
        case wentBack(because: String)
    }

    var place: Place
    /// The epoch in the database.
    var epoch: Int64
    /// What `database_history` holds; nil before the first start.
    var recorded: (place: Place, epoch: Int64)?
    /// The epoch under which this copy publishes.
    var ownEpoch: Int64
    /// This instance's last acknowledged heartbeat; nil when it has just started.
    var lastHeartbeat: Heartbeat?
    /// This copy's beat as the database has it.
    var storedBeat: Int64?

    var verdict: Verdict {
        let lostHeartbeat = lastHeartbeat.map { (storedBeat ?? 0) < $0.beat } ?? false
        let lostCommits = Verdict.wentBack(because: "commits that the server had acknowledged are missing")
        // Under a higher epoch than its own, a copy is only the second to notice.
        if epoch < ownEpoch || lostHeartbeat && epoch == ownEpoch { return lostCommits }
        guard let recorded else { return .unchanged }
        if epoch > recorded.epoch { return .raisedByOperator }
        if place == recorded.place { return .unchanged }
        if lostHeartbeat { return lostCommits }
        if place.origin != recorded.place.origin { return .wentBack(because: "the tables were restored, or moved to another server") }
        guard let lastHeartbeat, lastHeartbeat.place == recorded.place else {
            return .wentBack(because: "the timeline changed while this copy was not running")
        }
        let standbys = lastHeartbeat.standbys
        guard standbys.commitsWait, !standbys.connected.isEmpty else {
            return .wentBack(because: "the timeline changed, and commits had not waited for a standby")
        }
        // A promoted server does not tell which standby it was. One that lags may have the heartbeat and lack what came after it.
        return standbys.warning == nil
            ? .failoverWithoutLoss : .wentBack(because: "the timeline changed, and commits had not waited for every standby")
    }
}
