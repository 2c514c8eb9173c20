import Foundation
import Kernel
import Logging
import Messaging
import Metrics
import Postgres
import Synchronization

/// Notices that the service's database has gone back in time, raises the epoch and tells the operator.
///
/// Every copy commits a heartbeat each second and weighs ``HistoryEvidence``, under the lock of one row: of copies that notice together the
/// first raises the epoch and the others adopt it. ``RepublishStates`` then republishes.
final class DatabaseWatch: RepeatedWork {
    /// What a service does about a period whose writes may be lost; the outbox has the new epoch.
    typealias Reaction = @Sendable (DateInterval, borrowing Transaction, Outbox) throws -> Void

    static let name = "database history"
    /// For so long `/ready` mentions that the database went back.
    private static let mentioned: TimeInterval = 86_400
    /// A transaction that began this long before the last surviving heartbeat may have committed after it.
    private static let longestTransaction: TimeInterval = 10

    let pause = Duration.seconds(1)
    let logger: Logger
    let copyID = UUID.v7()
    private let database: Database
    private let outbox: Outbox
    private let republishDelay: Double
    private let react: Reaction
    private let memory = Mutex(Memory())
    private let epochGauge = Gauge(label: "zvonok_epoch")
    private let wentBackGauge = Gauge(label: "zvonok_database_went_back_timestamp_seconds")
    private let republishingGauge = Gauge(label: "zvonok_republishing_due")
    private let standbysGauge = Gauge(label: "zvonok_database_standbys")

    private struct Memory {
        var heartbeat: HistoryEvidence.Heartbeat?
        /// The time of this instance's first check, by the database's clock.
        var firstSeenAt: Date?
        var status = Status()
    }

    /// What the operator is told; the same in every copy.
    private struct Status {
        var wentBack: (at: Date, to: Date, because: String)?
        var isRepublishing = false
    }

    /// The result of one check of the database's history.
    private struct Look {
        let verdict: HistoryEvidence.Verdict
        let epoch: Int64
        let heartbeat: HistoryEvidence.Heartbeat
        let at: Date
        let status: Status
    }

    /// - Parameter republishDelay: seconds in which the other copies adopt a new epoch and commit what they began under the old one.
    init(database: Database, outbox: Outbox, logger: Logger, republishDelay: Double = 5, react: @escaping Reaction) {
        self.database = database
        self.outbox = outbox
        self.logger = logger
        self.republishDelay = republishDelay
        self.react = react
    }

    /// The check for `/ready` that reports a database gone back; it never takes the instance out of service.
    var concern: ReadinessCheck {
        ReadinessCheck("history", isVital: false) { [self] in
            let status = memory.withLock { $0.status }
            guard let wentBack = status.wentBack, status.isRepublishing || -wentBack.at.timeIntervalSinceNow < Self.mentioned else {
                return "epoch \(outbox.epoch)"
            }
            throw NotReady(
                """
                the database went back in time: \(wentBack.because). Writes from \(wentBack.to.ISO8601Format()) to \
                \(wentBack.at.ISO8601Format()) may be lost. The epoch is \(outbox.epoch), and the states are \
                \(status.isRepublishing ? "being republished" : "republished"); see failover.md of the manual
                """)
        }
    }

    func round() async throws -> Int { try await look() == .unchanged ? 0 : 1 }

    @discardableResult
    func look() async throws -> HistoryEvidence.Verdict {
        let before = memory.withLock { $0 }
        let ownEpoch = outbox.epoch
        let look = try await database.transaction { try self.look(after: before, ownEpoch: ownEpoch, in: $0) }
        outbox.adopt(epoch: look.epoch)
        memory.withLock { $0 = Memory(heartbeat: look.heartbeat, firstSeenAt: $0.firstSeenAt ?? look.at, status: look.status) }
        epochGauge.record(look.epoch)
        wentBackGauge.record(look.status.wentBack?.at.timeIntervalSince1970 ?? 0)
        republishingGauge.record(look.status.isRepublishing ? 1 : 0)
        log(look, ownEpoch: ownEpoch)
        return look.verdict
    }

    private func log(_ look: Look, ownEpoch: Int64) {
        switch look.verdict {
        case .wentBack(let because):
            let from = look.status.wentBack?.to.ISO8601Format() ?? ""
            logger.error(
                "the database went back in time; the epoch is raised",
                metadata: ["because": "\(because)", "lostFrom": "\(from)", "epoch": "\(look.epoch)"])
        case .failoverWithoutLoss:
            logger.notice(
                "a standby took over; commits had waited for every connected standby, and no loss was found",
                metadata: ["timeline": "\(look.heartbeat.place.timeline)"])
        case .raisedByOperator, .unchanged:
            if look.epoch > ownEpoch { logger.notice("a raised epoch is adopted", metadata: ["epoch": "\(look.epoch)"]) }
        }
    }

    private func look(after before: Memory, ownEpoch: Int64, in transaction: borrowing Transaction) throws -> Look {
        // Shown before the lock and the commit, which both hang while the server waits for a dead standby.
        let standbys = try Standbys.read(in: transaction)
        standbysGauge.record(standbys.connected.count)
        let (evidence, now) = try evidence(before.heartbeat, ownEpoch: ownEpoch, in: transaction)
        let verdict = evidence.verdict
        let place = evidence.place
        var epoch = evidence.epoch
        if case .wentBack = verdict {
            epoch = Epoch.next(after: max(epoch, ownEpoch), at: now)
            try transaction.execute("update owner_epoch set epoch = \(epoch)")
        }
        if verdict != .unchanged || evidence.recorded == nil {
            try transaction.execute(
                """
                insert into database_history (origin, timeline, epoch) values (\(place.origin), \(place.timeline), \(epoch))
                on conflict (single) do update set origin = excluded.origin, timeline = excluded.timeline, epoch = excluded.epoch
                """)
        }
        switch verdict {
        case .unchanged, .failoverWithoutLoss: break
        case .raisedByOperator, .wentBack:
            let lost = try lostPeriod(until: now, runningSince: before.firstSeenAt ?? now, in: transaction)
            try LostWrites.record(lost, in: transaction, outbox.fixed(atEpoch: epoch))
            try react(lost, transaction, outbox.fixed(atEpoch: epoch))
            if case .wentBack(let because) = verdict {
                try transaction.execute(
                    "update database_history set went_back_at = \(now), went_back_to = \(lost.start), went_back_because = \(because)")
            }
        }
        // Readers ignore what this copy has published under the old epoch, so republishing starts again even if it is done.
        if epoch > ownEpoch || verdict == .raisedByOperator {
            try transaction.execute(
                "update database_history set republish_after = clock_timestamp() + make_interval(secs => \(republishDelay))")
        }
        let heartbeat = try beat(after: before.heartbeat, at: place, standbys: standbys, in: transaction)
        return Look(verdict: verdict, epoch: epoch, heartbeat: heartbeat, at: now, status: try status(in: transaction))
    }

    /// Takes the lock that instances share, and returns the evidence with the database's current time.
    private func evidence(
        _ heartbeat: HistoryEvidence.Heartbeat?, ownEpoch: Int64, in transaction: borrowing Transaction
    ) throws -> (HistoryEvidence, Date) {
        let epoch: Int64 = try transaction.first("select epoch from owner_epoch for update", as: Int64.self) ?? 1
        let present = try transaction.first(
            """
            select (select system_identifier from pg_control_system()) || '/' || 'database_history'::regclass::oid,
                left(pg_walfile_name(pg_current_wal_lsn()), 8), (select beat from database_heartbeat where copy_id = \(copyID)),
                clock_timestamp()
            """, as: String.self, String.self, Int64?.self, Date.self)
        guard let (origin, timeline, storedBeat, now) = present else { throw NotReady("the server does not tell its timeline") }
        let recorded = try transaction.first(
            "select origin, timeline, epoch from database_history", as: String.self, String.self, Int64.self)
        let evidence = HistoryEvidence(
            place: .init(origin: origin, timeline: timeline), epoch: epoch,
            recorded: recorded.map { origin, timeline, epoch in (place: .init(origin: origin, timeline: timeline), epoch: epoch) },
            ownEpoch: ownEpoch, lastHeartbeat: heartbeat, storedBeat: storedBeat)
        return (evidence, now)
    }

    /// Returns the period whose writes may be lost, from the last surviving heartbeat, in whole seconds.
    ///
    /// Other instances may have written heartbeats since, so this instance's own is preferred.
    private func lostPeriod(until now: Date, runningSince: Date, in transaction: borrowing Transaction) throws -> DateInterval {
        let last = try transaction.first(
            """
            select seen_at from database_heartbeat where copy_id = \(copyID) or seen_at < \(runningSince)
            order by copy_id = \(copyID) desc, seen_at desc limit 1
            """, as: Date.self)
        let start = (min(last ?? runningSince, now).timeIntervalSince1970 - Self.longestTransaction).rounded(.down)
        return DateInterval(
            start: Date(timeIntervalSince1970: start), end: Date(timeIntervalSince1970: now.timeIntervalSince1970.rounded(.up)))
    }

    private func beat(
        after last: HistoryEvidence.Heartbeat?, at place: HistoryEvidence.Place, standbys: Standbys, in transaction: borrowing Transaction
    ) throws -> HistoryEvidence.Heartbeat {
        if last == nil { try transaction.execute("delete from database_heartbeat where seen_at < now() - interval '30 days'") }
        let beat = (last?.beat ?? 0) + 1
        try transaction.execute(
            """
            insert into database_heartbeat (copy_id, beat, seen_at) values (\(copyID), \(beat), clock_timestamp())
            on conflict (copy_id) do update set beat = excluded.beat, seen_at = excluded.seen_at
            """)
        return HistoryEvidence.Heartbeat(beat: beat, place: place, standbys: standbys)
    }

    private func status(in transaction: borrowing Transaction) throws -> Status {
        let row = try transaction.first(
            "select went_back_at, went_back_to, went_back_because, republish_after is not null from database_history",
            as: Date?.self, Date?.self, String?.self, Bool.self)
        guard let (at, to, because, isRepublishing) = row else { return Status() }
        guard let at, let to, let because else { return Status(isRepublishing: isRepublishing) }
        return Status(wentBack: (at, to, because), isRepublishing: isRepublishing)
    }
}
