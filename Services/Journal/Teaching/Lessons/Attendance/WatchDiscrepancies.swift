import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Stores the discrepancies between gate, register and notes in the day of some classes, and publishes those that last
/// for an hour.
struct WatchDiscrepancies {
    /// How long the class teacher has to resolve a discrepancy before the parents are notified.
    static let patience: TimeInterval = 3600

    /// The classes to check, all of one school.
    let classes: [ClassRecord]
    let zone: SchoolZone

    private struct Known: Sendable {
        let person: UUID
        let discrepancy: Discrepancy
        let foundAt: Date
        let version: Int64
        let hasEnded: Bool
    }

    /// - Returns: how many events were published.
    @discardableResult
    func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        try Self.lock(classes.map(\.id), in: transaction)
        let day = zone.day(of: now)
        let known = try known(on: day, in: transaction)
        var told: [DiscrepancyChanged] = []
        for today in try ClassToday.of(classes, on: day, zone, in: transaction) {
            told += try watch(today, known[today.classID] ?? [:], at: now, in: transaction)
        }
        try outbox.publish(told, in: transaction)
        return told.count
    }

    /// Locks the discrepancies of some classes, because a round and a button at once would give one version twice.
    static func lock(_ classes: [UUID], in transaction: borrowing Transaction) throws {
        // In one order, so that two rounds wait instead of deadlocking.
        try transaction.execute(
            "select pg_advisory_xact_lock(hashtextextended(id, 3)) from unnest(\(classes.map(\.text).sorted())) as id")
    }

    /// Stores what has changed in one class, and gives the events to publish.
    private func watch(
        _ today: ClassToday, _ known: [UUID: Known], at now: Date, in transaction: borrowing Transaction
    ) throws -> [DiscrepancyChanged] {
        let day = zone.day(of: now)
        let time = zone.timeOfDay(of: now)
        var open: [UUID: (person: UUID, found: Discrepancy)] = [:]
        for (child, pupilDay) in today.pupils {
            guard let found = pupilDay.discrepancy(at: time) else { continue }
            open[.derived(from: child.id, "discrepancy \(day) \(found.kind.rawValue)")] = (child.id, found)
        }
        var told: [DiscrepancyChanged] = []
        func tell(_ id: UUID, _ person: UUID, _ found: Discrepancy, _ foundAt: Date, version: Int64, ended: Bool) {
            told.append(
                DiscrepancyChanged(
                    discrepancyID: id, version: version, personID: person, schoolID: today.timetable.school, day: day, kind: found.kind,
                    lessons: found.lessons, passedAt: found.passedAt, at: foundAt, ended: ended))
        }
        for (id, entry) in open {
            let before = known[id]
            let isNew = before?.hasEnded ?? true
            let foundAt = isNew ? now : before?.foundAt ?? now
            var version = before?.version ?? 0
            // An even version means that the parents have no open notice of it.
            if version.isMultiple(of: 2), now.timeIntervalSince(foundAt) >= Self.patience {
                version += 1
                tell(id, entry.person, entry.found, foundAt, version: version, ended: false)
            }
            guard isNew || version != before?.version || entry.found != before?.discrepancy else { continue }
            try save(id, entry.person, entry.found, today, day, foundAt, version: version, ended: false, in: transaction)
        }
        for (id, before) in known where open[id] == nil && !before.hasEnded {
            var version = before.version
            if !version.isMultiple(of: 2) {
                version += 1
                tell(id, before.person, before.discrepancy, before.foundAt, version: version, ended: true)
            }
            try save(id, before.person, before.discrepancy, today, day, before.foundAt, version: version, ended: true, in: transaction)
        }
        return told
    }

    /// Returns a day's stored discrepancies, by class ID and discrepancy ID.
    private func known(on day: Day, in transaction: borrowing Transaction) throws -> [UUID: [UUID: Known]] {
        let rows = try transaction.records(
            """
            select id, class_id, person_id, kind, lessons, passed_at, found_at, version, ended from discrepancy
            where class_id = any(\(classes.map(\.id))) and day = \(day)
            """
        ) { row -> (classID: UUID, id: UUID, known: Known)? in
            guard let kind = DiscrepancyKind(rawValue: try row["kind"]) else { return nil }
            let known = try Known(
                person: row["person_id"], discrepancy: Discrepancy(kind: kind, lessons: row["lessons"], passedAt: row["passed_at"]),
                foundAt: row["found_at"], version: row["version"], hasEnded: row["ended"])
            return try (row["class_id"], row["id"], known)
        }
        return rows.compactMap(\.self).reduce(into: [:]) { $0[$1.classID, default: [:]][$1.id] = $1.known }
    }

    private func save(
        _ id: UUID, _ person: UUID, _ found: Discrepancy, _ today: ClassToday, _ day: Day, _ foundAt: Date, version: Int64, ended: Bool,
        in transaction: borrowing Transaction
    ) throws {
        try transaction.execute(
            """
            insert into discrepancy (id, school_id, class_id, person_id, day, kind, lessons, passed_at, found_at, version, ended)
            values (\(id), \(today.timetable.school), \(today.classID), \(person), \(day), \(found.kind.rawValue), \(found.lessons),
                \(found.passedAt), \(foundAt), \(version), \(ended))
            on conflict (id) do update set lessons = excluded.lessons, passed_at = excluded.passed_at, found_at = excluded.found_at,
                version = excluded.version, ended = excluded.ended
            """)
    }
}

/// Looks for discrepancies in every class, every five minutes of a school day.
package struct DiscrepancyRound: ScheduledJob {
    package static let name = "gate and register"
    package let context: JobContext
    package var pause: Duration { .seconds(300) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many events were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0) }
        return try await Round.each("school", of: schools, id: \.id, in: database) { school in
            let day = school.zone.day(of: now)
            try await database.transaction { tx in
                _ = try tx.execute("delete from gate_passage where school_id = \(school.id) and day < \(day - WhenSomebodyPasses.kept)")
            }
            // Nobody waits for a child that has no lessons, or at night.
            let classes = try await database.read { tx -> [ClassRecord] in
                let timetable = try SchoolTimetable.of(school: school.id, in: tx)
                let variants: [[Int: SchoolTimetable.Bell]] = timetable.ringing.variant(on: day).map { Array($0.bells.values) } ?? []
                let own: [[Int: SchoolTimetable.Bell]] = timetable.ringing.classHours.map(\.bells)
                let first: TimeOfDay? = (variants + own + timetable.ringing.plans.values).flatMap(\.values).map(\.starts).min()
                guard let first, first <= school.zone.timeOfDay(of: now) else { return [] }
                return try Directory.classes(ofSchool: school.id, in: tx).filter { !timetable.slots(of: $0.id, on: day).isEmpty }
            }
            guard !classes.isEmpty else { return 0 }
            let watch = WatchDiscrepancies(classes: classes, zone: school.zone)
            return try await database.transaction { [outbox] in try watch.run(at: now, in: $0, outbox: outbox) }
        }
    }
}
