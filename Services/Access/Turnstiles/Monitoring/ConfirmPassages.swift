import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes up to which moment the passages of each building are complete, when a checkpoint has come through the queue of readings.
struct ConfirmPassages {
    /// When the checkpoint was sent.
    let checkpoint: Date

    /// Every replica sends checkpoints. One that follows another sooner than this is skipped.
    private static let shortestInterval: TimeInterval = 45

    private struct Gate {
        let id: UUID
        let school: UUID
        let building: UUID?
        /// Whether it is in service and lets people in.
        let isEntrance: Bool
        let heardAt: Date
        let silentSince: Date?
        let progress: GateProgress
    }

    func run(at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        // A checkpoint from the future was left by a wrong clock, and would stop all later ones.
        let previous: Date? = try tx.first(
            "select sent_at from reading_checkpoint where sent_at < \(now + DeviceClock.tolerance) for update", as: Date.self)
        if let previous, checkpoint < previous + Self.shortestInterval { return }
        try tx.execute(
            "insert into reading_checkpoint (sent_at) values (\(checkpoint)) on conflict (is_only) do update set sent_at = excluded.sent_at"
        )
        let gates: [Gate] = try advancedGates(from: previous ?? checkpoint, in: tx)
        guard !gates.isEmpty else { return }
        let entrances: [Gate] = gates.filter(\.isEntrance)
        try GateProgress.save(entrances.map(\.progress), of: entrances.map(\.id), in: tx)
        let bySchool: [UUID: [Gate]] = Dictionary(grouping: entrances, by: \.school)
        let schools: [SchoolRecord] = try Directory.schools(Set(gates.map(\.school)).sorted(), in: tx)
        let counts: [UUID: Int] = try passageCounts(at: schools, in: tx)
        let lost: LostPeriods = try LostPeriods(around: checkpoint, in: tx)
        let unrecorded: UnrecordedBatches = try UnrecordedBatches(in: tx)
        var events: [PassagesConfirmed] = []
        for school in schools {
            let own = try lost.holding(buildings(of: school, bySchool[school.id] ?? []), of: school, at: checkpoint, in: tx)
            events.append(
                PassagesConfirmed(
                    schoolID: school.id, checkedAt: checkpoint, day: school.zone.day(of: checkpoint), passageCount: counts[school.id] ?? 0,
                    buildings: unrecorded.holding(own, of: school, at: checkpoint)))
        }
        try GateGaps.store(events, in: tx)
        try outbox.publish(events, in: tx)
    }

    /// A building is as far as its slowest gate. A gate that has been silent since an earlier day is left out once another has been heard
    /// today, or one broken turnstile would stop every alert of the building until its repair.
    private func buildings(of school: SchoolRecord, _ gates: [Gate]) -> [PassagesConfirmed.Building] {
        let midnight: Date = school.zone.date(school.zone.day(of: checkpoint), .midnight)
        let byBuilding: [UUID: [Gate]] = Dictionary(grouping: gates) { school.buildingID(named: $0.building) }
        return byBuilding.sorted { $0.key < $1.key }.map { building, all in
            let unbroken: [Gate] = all.filter { $0.silentSince == nil || $0.heardAt >= midnight }
            let counted: [Gate] = unbroken.contains { $0.heardAt >= midnight } ? unbroken : all
            return PassagesConfirmed.Building(
                buildingID: building, completeUntil: counted.map(\.progress.completeUntil).min() ?? checkpoint)
        }
    }

    /// Returns the devices with their progress at this checkpoint. One that was never heard is still being installed.
    private func advancedGates(from previous: Date, in tx: borrowing Transaction) throws -> [Gate] {
        try tx.records(
            """
            select device.id, device.school_id, device.building_id, device.settings, heard.at as heard_at, s.since as silent_since,
                not device.ended and device.direction is distinct from 'left' as is_entrance,
                p.has_spoken is true as has_spoken, p.has_backlog is true as has_backlog, p.spoke_after, p.spoke_before, p.pending_until,
                p.held_until, p.complete_until
            from device cross join lateral (select \(DeviceHealth.heard) as at offset 0) heard
            left join device_silence s on s.device_id = device.id and not s.ended
            left join gate_progress p on p.device_id = device.id
            where heard.at is not null and not \(Device.isDesk) order by device.id
            """
        ) { row in
            let isAlwaysHeard: Bool = try row["settings", as: JSON<DeviceSettings>.self].value.isAlwaysHeard
            let heardAt: Date = try row["heard_at"]
            let silentSince: Date? = try row["silent_since"]
            var progress: GateProgress = try GateProgress(
                hasSpoken: row["has_spoken"], hasBacklog: row["has_backlog"], spokeAfter: row["spoke_after"],
                spokeBefore: row["spoke_before"], pendingUntil: row["pending_until"], heldUntil: row["held_until"],
                completeUntil: row["complete_until", as: Date?.self] ?? min(heardAt, previous))
            progress.advance(from: previous, to: checkpoint, isAlwaysHeard: isAlwaysHeard, silentSince: silentSince)
            return try Gate(
                id: row["id"], school: row["school_id"], building: row["building_id"], isEntrance: row["is_entrance"], heardAt: heardAt,
                silentSince: silentSince, progress: progress)
        }
    }

    /// Counts the day's entries and exits of each school's own pupils, by school ID.
    private func passageCounts(at schools: [SchoolRecord], in tx: borrowing Transaction) throws -> [UUID: Int] {
        let counts: [(UUID, Int)] = try tx.rows(
            """
            select school.id, (
                select count(*) from passage join \(Directory.pupilsWithZones) pupil using (person_id, school_id)
                where school_id = school.id and passage.day = school.day and occurred_at <= \(checkpoint) and direction <> 'unknown')
            from unnest(\(schools.map(\.id)), \(schools.map { $0.zone.day(of: checkpoint) })) as school (id, day)
            """, as: UUID.self, Int.self)
        return Dictionary(counts) { $1 }
    }
}
