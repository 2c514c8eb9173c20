import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Stores the discrepancies between gate, register and notes in the day of some classes, and publishes those that last
/// for an hour. One that only missing data of the gates suggest is stored too, so that its alert can go out when they arrive.
struct WatchDiscrepancies {
    /// The classes to check, all of one school.
    let classes: [ClassRecord]
    let zone: SchoolZone

    /// - Parameter chosen: today by default. On a past day, only held alerts are decided and false ones withdrawn.
    /// - Returns: how many events were published.
    @discardableResult
    func run(on chosen: Day? = nil, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        try Self.lock(classes.map(\.id), in: transaction)
        let day: Day = chosen ?? zone.day(of: now)
        let days: [ClassToday] = try ClassToday.of(classes, on: day, zone, in: transaction)
        let told: [DiscrepancyChanged] = try watch(days, on: day, at: now, in: transaction)
        try outbox.publish(told, in: transaction)
        guard day == zone.day(of: now) else { return told.count }
        let checks: [AttendanceCheckChanged] = try AttendanceChecks.follow(days, at: now, zone, in: transaction)
        try outbox.publish(checks, in: transaction)
        return told.count + checks.count
    }

    /// Locks the discrepancies of some classes, because a round and a button at once would give one version twice.
    static func lock(_ classes: [UUID], in transaction: borrowing Transaction) throws {
        // In one order, so that two rounds wait instead of deadlocking.
        try transaction.execute(
            "select pg_advisory_xact_lock(hashtextextended(id, 3)) from unnest(\(classes.map(\.text).sorted())) as id")
    }

    /// Stores what has changed, and gives the events to publish.
    private func watch(_ days: [ClassToday], on day: Day, at now: Date, in tx: borrowing Transaction) throws -> [DiscrepancyChanged] {
        let isToday: Bool = day == zone.day(of: now)
        let moment: Date = isToday ? now : zone.date(day + 1, .midnight) - 1
        let pupils: [UUID: PupilDay] = Dictionary(days.flatMap(\.pupils).map { ($0.child.id, $0.day) }) { $1 }
        let members: [UUID] = days.flatMap(\.members).map(\.id).filter { pupils[$0] != nil }
        var open: [UUID: StoredDiscrepancy] = standing(in: days, on: day, at: moment)
        var told: [DiscrepancyChanged?] = []
        for before in try StoredDiscrepancy.all(in: classes.map(\.id), orOf: members, on: day, in: tx) {
            var row: StoredDiscrepancy = before
            if row.school == classes.first?.schoolID, let pupil = pupils[row.person] { told.append(row.withdraw(by: pupil, at: now, zone)) }
            if isToday || row.isHeld && !row.hasEnded {
                if let current = open.removeValue(forKey: row.id), let pupil = pupils[row.person] {
                    row.school = current.school
                    row.classID = current.classID
                    told.append(row.keep(current.found, of: pupil, at: moment, isToday: isToday, zone))
                } else {
                    told.append(row.end())
                }
            }
            if row.hasEnded, row.version == 0 { try row.delete(in: tx) } else if row != before { try row.save(in: tx) }
        }
        for new in open.values where isToday { try new.save(in: tx) }
        return told.compactMap(\.self)
    }

    /// Returns what is found or suspected at a moment, by discrepancy ID.
    private func standing(in days: [ClassToday], on day: Day, at moment: Date) -> [UUID: StoredDiscrepancy] {
        let time: TimeOfDay = zone.timeOfDay(of: moment)
        var all: [UUID: StoredDiscrepancy] = [:]
        for today in days {
            for (child, pupil) in today.pupils {
                for found in [pupil.suspicion(at: time), pupil.discrepancy(at: time)].compactMap(\.self) {
                    let id: UUID = .derived(from: child.id, "discrepancy \(day) \(found.kind.rawValue)")
                    all[id] = StoredDiscrepancy(
                        id: id, person: child.id, day: day, school: today.timetable.school, classID: today.classID, found: found,
                        foundAt: moment)
                }
            }
        }
        return all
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
        let schools = try await database.read { try Directory.openSchools(at: now, in: $0) }
        return try await Round.shareSchools(schools, id: \.id, in: database) { school in
            let day = school.zone.day(of: now)
            try await database.transaction { tx in
                let tables: [SQL] = ["sighting", "teacher_sighting", "gate_passage", "till_purchase"]
                let first: Day = day - WhenSomebodyPasses.kept
                try tx.pipeline(tables.map { "delete from \($0) where school_id = \(school.id) and day < \(first)" })
                try ReportPresence.review(school.id, on: day, in: tx)
            }
            // Nobody waits for a child that has no lessons, or at night.
            let classes = try await database.read { tx -> [ClassRecord] in
                guard try Self.mayHaveBegun(at: school.id, on: day, by: school.zone.timeOfDay(of: now), in: tx) else { return [] }
                let timetable = try SchoolTimetable.of(school: school.id, in: tx)
                let variants: [[Int: SchoolTimetable.Bell]] = timetable.ringing.variant(on: day).map { Array($0.bells.values) } ?? []
                let own: [[Int: SchoolTimetable.Bell]] = timetable.ringing.classHours.map(\.bells)
                let rings: [TimeOfDay] = (variants + own + timetable.ringing.plans.values).flatMap(\.values).map(\.starts)
                let all: [ClassRecord] = try Directory.classes(ofSchool: school.id, in: tx)
                func usualStart(_ id: UUID) -> TimeOfDay? {
                    timetable.hasUnlistedLessons(id, on: day) ? timetable.schoolDays.routine(of: id, on: day)?.start : nil
                }
                let first: TimeOfDay? = (rings + all.compactMap { usualStart($0.id) }).min()
                guard let first, first <= school.zone.timeOfDay(of: now) else { return [] }
                let taught: [ClassRecord] = all.filter { !timetable.slots(of: $0.id, on: day).isEmpty || usualStart($0.id) != nil }
                guard !taught.isEmpty, taught.count < all.count else { return taught }
                // A pupil who has moved to a class without lessons is watched there, in those of his former class.
                let joined: [UUID] = try Directory.moves(at: school.id, on: day, in: tx).compactMap(\.ordered?.classID)
                let watched: Set<UUID> = Set(taught.map(\.id) + joined)
                return all.filter { watched.contains($0.id) }
            }
            guard !classes.isEmpty else { return 0 }
            let watch = WatchDiscrepancies(classes: classes, zone: school.zone)
            return try await database.transaction { [outbox] in try watch.run(at: now, in: $0, outbox: outbox) }
        }
    }

    /// Whether a day may have lessons and any bell or usual start of the school has come, as far as that shows without its timetable.
    private static func mayHaveBegun(at school: UUID, on day: Day, by time: TimeOfDay, in tx: borrowing Transaction) throws -> Bool {
        let found: Bool? = try tx.first(
            """
            select (
                coalesce(
                    (select works_as is not null from unusual_day where school_id = \(school) and day = \(day)),
                    exists (select from term where school_id = \(school) and \(day) between starts_on and ends_on))
                or exists (select from lesson_change where school_id = \(school) and held_on = \(day))
            ) and \(time) >= any(
                select starts_at from bell where school_id = \(school)
                union all select starts_at from special_bell where school_id = \(school)
                union all select starts_at from class_routine where school_id = \(school) and from_on <= \(day) and starts_at is not null
                union all select starts_at from variant_bell
                    where variant_id = (select variant_id from short_day where school_id = \(school) and day = \(day))
                union all select (own ->> 'startsAt')::time from class_hours, jsonb_array_elements(bells) own where school_id = \(school))
            """, as: Bool.self)
        return found ?? false
    }
}
