import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service

/// Stores the discrepancies between gate, register and notes in a class's day, and publishes those that last for an hour.
struct WatchDiscrepancies {
    /// How long the class teacher has before the parents hear.
    static let patience: TimeInterval = 3600

    let schoolClass: ClassRecord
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
        // A round and a button at once would give one version twice.
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(schoolClass.id.text), 3))")
        let day = zone.day(of: now)
        let time = zone.timeOfDay(of: now)
        var open: [UUID: (person: UUID, found: Discrepancy)] = [:]
        for (child, pupilDay) in try ClassToday.of(schoolClass, on: day, zone, in: transaction).pupils {
            guard let found = pupilDay.discrepancy(at: time) else { continue }
            open[.derived(from: child.id, "discrepancy \(day) \(found.kind.rawValue)")] = (child.id, found)
        }
        let known = try known(on: day, in: transaction)
        var told: [DiscrepancyChanged] = []
        func tell(_ id: UUID, _ person: UUID, _ found: Discrepancy, _ foundAt: Date, version: Int64, ended: Bool) {
            told.append(
                DiscrepancyChanged(
                    discrepancyID: id, version: version, personID: person, schoolID: schoolClass.schoolID, day: day, kind: found.kind,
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
            try save(id, entry.person, entry.found, day, foundAt, version: version, ended: false, in: transaction)
        }
        for (id, before) in known where open[id] == nil && !before.hasEnded {
            var version = before.version
            if !version.isMultiple(of: 2) {
                version += 1
                tell(id, before.person, before.discrepancy, before.foundAt, version: version, ended: true)
            }
            try save(id, before.person, before.discrepancy, day, before.foundAt, version: version, ended: true, in: transaction)
        }
        try outbox.publish(told, in: transaction)
        return told.count
    }

    private func known(on day: Day, in transaction: borrowing Transaction) throws -> [UUID: Known] {
        let rows = try transaction.records(
            """
            select id, person_id, kind, lessons, passed_at, found_at, version, ended from discrepancy
            where class_id = \(schoolClass.id) and day = \(day)
            """
        ) { row -> (UUID, Known)? in
            guard let kind = DiscrepancyKind(rawValue: try row["kind"]) else { return nil }
            let known = try Known(
                person: row["person_id"], discrepancy: Discrepancy(kind: kind, lessons: row["lessons"], passedAt: row["passed_at"]),
                foundAt: row["found_at"], version: row["version"], hasEnded: row["ended"])
            return (try row["id"], known)
        }
        return Dictionary(rows.compactMap(\.self), uniquingKeysWith: { $1 })
    }

    private func save(
        _ id: UUID, _ person: UUID, _ found: Discrepancy, _ day: Day, _ foundAt: Date, version: Int64, ended: Bool,
        in transaction: borrowing Transaction
    ) throws {
        try transaction.execute(
            """
            insert into discrepancy (id, school_id, class_id, person_id, day, kind, lessons, passed_at, found_at, version, ended)
            values (\(id), \(schoolClass.schoolID), \(schoolClass.id), \(person), \(day), \(found.kind.rawValue), \(found.lessons),
                \(found.passedAt), \(foundAt), \(version), \(ended))
            on conflict (id) do update set lessons = excluded.lessons, passed_at = excluded.passed_at, found_at = excluded.found_at,
                version = excluded.version, ended = excluded.ended
            """)
    }
}

/// Looks for discrepancies in every class, every five minutes of a school day.
struct DiscrepancyRound: RepeatedWork {
    static let name = "gate and register"
    let database: Database
    let outbox: Outbox
    let logger: Logger
    var pause = Duration.seconds(300)

    func round() async throws -> Int { try await round(at: Date()) }

    /// - Returns: how many events were published.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        var count = 0
        for school in try await database.read({ try Directory.schools(in: $0) }) {
            let day = school.zone.day(of: now)
            try await database.transaction { tx in
                _ = try tx.execute("delete from gate_passage where school_id = \(school.id) and day < \(day - WhenSomebodyPasses.kept)")
            }
            // Nobody waits for a child that has no lessons, or at night.
            let classes = try await database.read { tx -> [ClassRecord] in
                let timetable = try SchoolTimetable.of(school: school.id, in: tx)
                guard let first = timetable.bells.values.map(\.starts).min(), first <= school.zone.timeOfDay(of: now) else { return [] }
                return try Directory.classes(ofSchool: school.id, in: tx).filter { !timetable.slots(of: $0.id, on: day).isEmpty }
            }
            for schoolClass in classes {
                let watch = WatchDiscrepancies(schoolClass: schoolClass, zone: school.zone)
                count += try await database.transaction { [outbox] in try watch.run(at: now, in: $0, outbox: outbox) }
            }
        }
        return count
    }
}
