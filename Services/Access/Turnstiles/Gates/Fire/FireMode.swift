import Foundation
import Kernel
import Postgres

/// A time during which a school's gates let everybody through.
///
/// A person or a gate's fire input starts it, and only a person ends it: an alarm panel is often reset while the building is still being cleared.
struct FireMode: Sendable, Equatable {
    let startedAt: Date
    /// The person who started fire mode; nil when a gate did.
    let startedBy: UUID?
    /// The place of the gate whose fire input started it.
    let place: String?
    let endedAt: Date?
    let endedBy: UUID?
    /// Whether the school's present mode waits to be sent to its gates.
    var isUnsent: Bool = false

    static func isOn(school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(isOnQuery(school: school), as: Bool.self) ?? false
    }

    static func isOnQuery(school: UUID) -> SQL { "select exists (select from fire_mode where school_id = \(school) and ended_at is null)" }

    /// Returns a school's latest periods of fire mode, the current one first.
    static func latest(_ count: Int, school: UUID, in tx: borrowing Transaction) throws -> [FireMode] {
        try tx.records(latestQuery(count, school: school), as: FireMode.self)
    }

    static func latestQuery(_ count: Int, school: UUID) -> SQL {
        """
        select f.started_at, f.started_by, (select place from device where id = f.device_id) as place, f.ended_at, f.ended_by,
            exists (select from unsent_gate_mode where school_id = f.school_id) as is_unsent
        from fire_mode f where f.school_id = \(school) order by f.ended_at is null desc, f.started_at desc limit \(count)
        """
    }

    /// Handles a report of a device's fire input. Every active report starts the mode, even after somebody ended it.
    static func heard(_ fire: Bool, from device: Device, at now: Date = Date(), in tx: borrowing Transaction) throws {
        guard fire, !device.isEnded else { return }
        try start(school: device.schoolID, person: nil, device: device.id, at: now, in: tx)
    }

    /// Starts a school's fire mode; does nothing if it is already on.
    static func start(school: UUID, by person: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try start(school: school, person: person, device: nil, at: now, in: tx)
    }

    /// Ends a school's fire mode; does nothing if it is off.
    static func end(school: UUID, by person: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try lock(school, in: tx)
        let ended = try tx.execute(
            "update fire_mode set ended_at = \(now), ended_by = \(person) where school_id = \(school) and ended_at is null")
        if ended > 0 { try SendGateModes.ask(school, in: tx) }
    }

    /// Locks a school's fire mode until the transaction ends; taken to change the mode or to record it as sent.
    static func lock(_ school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtext('fire_mode'), hashtext(\(school.uuidString)))")
    }

    private static func start(school: UUID, person: UUID?, device: UUID?, at now: Date, in tx: borrowing Transaction) throws {
        try lock(school, in: tx)
        let started = try tx.execute(
            """
            insert into fire_mode (id, school_id, started_at, started_by, device_id)
            values (\(UUID.v7(at: now)), \(school), \(now), \(person), \(device))
            on conflict (school_id) where ended_at is null do nothing
            """)
        if started > 0 { try SendGateModes.ask(school, in: tx) }
    }
}

extension FireMode: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            startedAt: row["started_at"], startedBy: row["started_by"], place: row["place"], endedAt: row["ended_at"],
            endedBy: row["ended_by"], isUnsent: row["is_unsent"])
    }
}
