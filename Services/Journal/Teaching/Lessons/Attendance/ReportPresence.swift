import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Tells Access whom teachers, door lists and tills have seen today, so that the roll call waits for them.
///
/// Whatever records a sighting notes its class in `stale_presence`; triggers do so for the gradebook. ``DiscrepancyRound`` notes the
/// whole school every five minutes, because passages and notes change what the records mean.
package struct ReportPresence: ScheduledJob {
    package static let name: String = "who has been seen"

    package let context: JobContext
    package var pause: Duration { .seconds(2) }

    package init(context: JobContext) { self.context = context }

    /// Has a class, or else the whole school, reported soon.
    static func soon(_ schoolClass: UUID? = nil, at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("insert into stale_presence (school_id, place_id) values (\(school), \(schoolClass ?? school))")
    }

    /// Has those schools reported soon at which an order has moved one of these pupils during the day.
    package static func react(to pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        // No school's day is more than one from Moscow's.
        let today: Day = SchoolZone.moscow.day(of: now)
        let moves: [DayPlaces] = try Directory.moves(of: pupils, during: DayRange(from: today - 1, until: today + 1), in: tx)
        for school in Set(moves.flatMap(\.finishing).map(\.place.schoolID)).sorted() { try soon(at: school, in: tx) }
    }

    /// Deletes the reports of earlier days, and has a school reported again if anything may have been recorded on this one.
    static func review(_ school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        try tx.pipeline([
            "delete from presence_report where school_id = \(school) and day < \(day)",
            """
            insert into stale_presence (school_id, place_id) select \(school), \(school)
            where exists (select from presence_report where school_id = \(school) and day = \(day))
                or exists (select from till_purchase where school_id = \(school) and day = \(day))
            """,
        ])
    }

    /// - Returns: how many events were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools: [UUID] = try await database.rows("select distinct school_id from stale_presence order by school_id", as: UUID.self)
        return try await Round.each("school", of: schools, in: database) { school in
            try await database.transaction { try report(school, at: now, in: $0) }
        }
    }

    private func report(_ school: UUID, at now: Date, in tx: borrowing Transaction) throws -> Int {
        try tx.lock(.presenceReport, of: school)
        // The notes go before the records are read: a change that commits later leaves its own.
        let stale: [UUID] = try tx.rows("delete from stale_presence where school_id = \(school) returning place_id", as: UUID.self)
        guard !stale.isEmpty else { return 0 }
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let day: Day = zone.day(of: now)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let all: [ClassRecord] = try Directory.classes(ofSchool: school, in: tx)
        var wanted: Set<UUID> = Set(stale.flatMap { timetable.classes(of: $0) })
        // A club's members and the staff may be in any class, or in none.
        let isWhole: Bool = !wanted.isSubset(of: all.map(\.id))
        // A pupil who has changed class is listed in the new one, with his lessons of both.
        for move in try Directory.moves(at: school, on: day, in: tx) where !wanted.isDisjoint(with: move.classIDs) {
            wanted.formUnion(move.classIDs)
        }
        let classes: [ClassToday] = try ClassToday.of(all.filter { isWhole || wanted.contains($0.id) }, on: day, zone, in: tx)
        var lists: [UUID: [PersonPresence]] = [:]
        for today in classes { lists[today.classID] = today.pupils.map { $0.day.presence(of: $0.child.id) } }
        if isWhole { lists[school] = try PresenceOfOthers(besides: classes, timetable, on: day, zone, in: tx).people }
        let reports: [PresenceReported] = try changed(lists, at: school, on: day, now: now, in: tx)
        try outbox.publish(reports, in: tx)
        return reports.count
    }

    /// Stores a digest of each list, and returns the reports of those that differ from what was published.
    private func changed(
        _ lists: [UUID: [PersonPresence]], at school: UUID, on day: Day, now: Date, in tx: borrowing Transaction
    ) throws -> [PresenceReported] {
        let seen: [UUID: [PersonPresence]] = lists.mapValues { people in
            people.filter { $0.records.contains { $0.kind != .absence && $0.kind != .release } }.sorted { $0.personID < $1.personID }
        }
        let ids: [UUID] = seen.keys.sorted()
        let digests: [UUID?] = try ids.map { id in
            guard let people = seen[id], !people.isEmpty else { return nil }
            return UUID.derived(from: id, String(decoding: try EventCoding.encoder.encode(people), as: UTF8.self))
        }
        let written: [(UUID, Date)] = try tx.rows(
            """
            insert into presence_report as known (school_id, day, list_id, digest, reported_at)
            select \(school), \(day), id, digest, date_trunc('milliseconds', \(now)::timestamptz)
            from unnest(\(ids)::uuid[], \(digests)::uuid[]) as list (id, digest)
            where digest is not null
                or exists (select from presence_report where school_id = \(school) and day = \(day) and list_id = list.id)
            on conflict (school_id, day, list_id) do update
                set digest = excluded.digest, reported_at = greatest(excluded.reported_at, known.reported_at + interval '10 milliseconds')
            where known.digest is distinct from excluded.digest
            returning list_id, reported_at
            """, as: UUID.self, Date.self)
        return written.map { id, moment in
            PresenceReported(schoolID: school, classID: id == school ? nil : id, day: day, reportedAt: moment, people: seen[id] ?? [])
        }
    }
}

extension AdvisoryLock {
    fileprivate static let presenceReport: AdvisoryLock = AdvisoryLock("presence report")
}
