import Foundation
import Postgres

/// Up to which moment the readings of one device are recorded.
///
/// The broker does not say when a message came, so a message is dated by the two checkpoints between which it stood in the queue.
struct GateProgress: Sendable {
    /// Whether the device has sent anything since the last checkpoint.
    var hasSpoken: Bool
    /// Whether readings that had waited in the device were among that.
    var hasBacklog: Bool
    /// The checkpoints around its latest message.
    var spokeAfter: Date?
    var spokeBefore: Date?
    /// The moment that its latest sign of life proves, unless a backlog follows.
    var pendingUntil: Date?
    /// Until when a backlog, or more of it, may be on its way.
    var heldUntil: Date?
    var completeUntil: Date

    /// How long a device may take to reconnect, or to send the next part of its backlog.
    private static let settling: TimeInterval = 90
    /// Checkpoints that are further apart had an outage of Access or the broker between them.
    private static let longestInterval: TimeInterval = 150
    /// A device whose signs of life are further apart was offline.
    private static let longestPause: TimeInterval = 6 * 60
    /// How long a device that sends signs of life may go without one before it is silent.
    static let withoutSigns: TimeInterval = 15 * 60

    /// Takes in what the device has sent between two checkpoints.
    ///
    /// - Parameter silentSince: when it was last heard, if it is reported as silent.
    mutating func advance(from previous: Date, to checkpoint: Date, isAlwaysHeard: Bool, silentSince: Date?) {
        if hasBacklog || silentSince != nil || checkpoint > previous + Self.longestInterval { heldUntil = checkpoint + Self.settling }
        if hasBacklog { pendingUntil = nil }
        if checkpoint >= heldUntil ?? checkpoint {
            completeUntil = max(completeUntil, (isAlwaysHeard ? pendingUntil : checkpoint) ?? .distantPast)
        }
        completeUntil = min(completeUntil, silentSince ?? checkpoint, checkpoint)
        guard hasSpoken else { return }
        // A device that comes back sends its status before its backlog, so that sign proves nothing about the time offline.
        let pause: TimeInterval = previous.timeIntervalSince(spokeBefore ?? previous)
        if !hasBacklog, pause <= Self.withoutSigns { pendingUntil = pause <= Self.longestPause ? previous : spokeAfter }
        spokeAfter = previous
        spokeBefore = checkpoint
    }

    /// Notes that devices have sent something through the queue of readings.
    static func note(_ devices: [Device], withBacklog: Set<UUID> = [], in tx: borrowing Transaction) throws {
        let ids: [UUID] = withBacklog.union(devices.filter(\.settings.isAlwaysHeard).map(\.id)).sorted()
        guard !ids.isEmpty else { return }
        try tx.executeLater(
            """
            insert into gate_progress as known (device_id, has_backlog, has_spoken)
            select *, true from unnest(\(ids), \(ids.map(withBacklog.contains)))
            on conflict (device_id) do update set has_spoken = true, has_backlog = known.has_backlog or excluded.has_backlog
            where not known.has_spoken or excluded.has_backlog and not known.has_backlog
            """)
    }

    /// Stores the progress of devices at a checkpoint, after which they have sent nothing yet.
    static func save(_ all: [GateProgress], of devices: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into gate_progress (device_id, spoke_after, spoke_before, pending_until, held_until, complete_until)
            select * from unnest(\(devices), \(all.map(\.spokeAfter)), \(all.map(\.spokeBefore)), \(all.map(\.pendingUntil)),
                \(all.map(\.heldUntil)), \(all.map(\.completeUntil)))
            on conflict (device_id) do update set has_spoken = false, has_backlog = false, spoke_after = excluded.spoke_after,
                spoke_before = excluded.spoke_before, pending_until = excluded.pending_until, held_until = excluded.held_until,
                complete_until = excluded.complete_until
            """)
    }
}
