import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class or group with its dated roll, its pupils' names and its school's rules of assessment, cached in the process for one day.
///
/// Every use first reads the stamps of the school, classes and pupils that it was made from. `stamp_rolls.sql` changes them in the
/// transaction that changes a source, so a table that is read here needs a trigger there. Rights and locks do not belong here.
final class GroupSnapshot: Sendable {
    /// Tells this snapshot from all others, for caches that depend on its school's stamp.
    let version: UUID = UUID.v7()
    let group: GroupRecord
    /// The first of the group's classes; nil if it is open to the whole school.
    let home: ClassRecord?
    let roll: Roll
    /// The former classes of the pupils who finish a day here after a move within the school, by day and pupil.
    let moveDays: [Day: [UUID: UUID]]
    /// Today's pupils, by surname.
    let pupils: [ChildRecord]
    let rules: AssessmentRules
    private let today: Day
    private let readAt: ContinuousClock.Instant = .now
    /// The roll with the orders for later days; nil if it was not read.
    private let ahead: Roll?
    /// The pupils whom lessons around today may list, by surname.
    private let recent: [ChildRecord]
    /// The buckets of `roll_stamp` in which a change of any source shows.
    private let buckets: [Int32]

    /// How many days before and after today ``recent`` covers: a half-year.
    private static let reach: Int = 150
    private static let cache: BoundedCache<UUID, (stamps: [Int64], snapshot: GroupSnapshot)> = BoundedCache(megabytes: 40)

    /// Reads a snapshot from the database, bypassing the cache.
    init(reading id: UUID, today: Day, in tx: borrowing Transaction) throws {
        guard let group = try Directory.group(id, in: tx) else { throw Problem.notFound }
        let roll: Roll = try Roll(of: group, today: today, in: tx)
        // A read answers these statements from its memory.
        let ahead: Roll? = tx.isRead ? try Roll(of: group, today: today, includingComing: true, in: tx) : nil
        let people: Set<UUID> = roll.pupils(from: today - Self.reach, to: today)
            .union(ahead?.pupils(from: today, to: today + Self.reach) ?? [])
        let recent: [ChildRecord] = try Directory.childrenBySurname(people.sorted(), in: tx)
        let present: Set<UUID> = roll.pupils(from: today, to: today)
        let sources: Set<UUID> = people.union([id, group.schoolID]).union(group.classIDs).union(recent.compactMap(\.classID))
        self.group = group
        self.roll = roll
        self.ahead = ahead
        self.recent = recent
        self.today = today
        moveDays = try roll.moveDays(in: tx)
        home = try group.classIDs.first.flatMap { try Directory.schoolClass($0, in: tx) }
        pupils = recent.filter { present.contains($0.id) }.labelled()
        rules = try AssessmentRules.of(school: group.schoolID, in: tx)
        buckets = sources.map { source in withUnsafeBytes(of: source.uuid) { Int32($0[14]) * 256 + Int32($0[15]) } }.sorted()
    }

    /// Returns a group's snapshot. While the cached one is current this costs one statement, in which a read also checks the timetable.
    static func of(_ id: UUID, today: Day, in tx: borrowing Transaction) throws -> GroupSnapshot {
        if let known = cache[id], known.snapshot.today == today, try known.snapshot.stamps(in: tx) == known.stamps { return known.snapshot }
        let snapshot: GroupSnapshot = try GroupSnapshot(reading: id, today: today, in: tx)
        // A writer may have seen half of another's change, and its own later changes keep the stamp of its first.
        guard tx.isRead else { return snapshot }
        // An erased pupil's name must not stay in the snapshot of a group that nobody opens again.
        let expiry: ContinuousClock.Instant = snapshot.readAt - .seconds(86_400)
        cache.removeAll { $0.snapshot.readAt < expiry }
        let stamps: [Int64] = try snapshot.stamps(in: tx)
        cache.store((stamps, snapshot), for: id, bytes: stamps.heapBytes + snapshot.bytes)
        return snapshot
    }

    /// An estimate of the memory that it takes. A pupil's name takes about 160 bytes, and the group and its rules two kilobytes.
    private var bytes: Int {
        let people: Int = pupils.heapBytes + recent.heapBytes { _ in 160 }
        return 2048 + people + roll.bytes + (ahead?.bytes ?? 0) + moveDays.heapBytes(with: \.heapBytes) + buckets.heapBytes
    }

    /// Returns these pupils by surname, whether or not they ever learned here.
    func children(_ people: Set<UUID>, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let known: [ChildRecord] = recent.filter { people.contains($0.id) }
        return known.count == people.count ? known.labelled() : try Directory.childrenBySurname(people.sorted(), in: tx)
    }

    /// Returns the roll with the orders for later days, which is no ground for a right.
    func comingRoll(in tx: borrowing Transaction) throws -> Roll {
        try ahead ?? Roll(of: group, today: today, includingComing: true, in: tx)
    }

    private func stamps(in tx: borrowing Transaction) throws -> [Int64] {
        let query: SQL = "select array(select stamp from roll_stamp where bucket = any(\(buckets)) order by bucket, stamp)"
        try tx.prefetch([query, TimetableSnapshot.stampQuery(of: [group.schoolID])])
        return try tx.first(query, as: [Int64].self) ?? []
    }
}
