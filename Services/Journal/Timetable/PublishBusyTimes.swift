import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes when a school's teachers cannot meet parents: their days of absence, and their lessons during parents' evenings (PO-5).
package struct PublishBusyTimes {
    let school: UUID

    /// Keeps the hours of each parents' evening, and answers with the lessons at those hours.
    package static let hearing: Hearing = Hearing(
        queue: "journal.evenings", [.each(EveningAnnounced.self) { try react(to: $0, at: Date(), in: $1, $2) }.kept(in: "evening")])

    static func react(to heard: Received<EveningAnnounced>, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let evening: EveningAnnounced = heard.event
        try tx.execute(
            """
            insert into evening as known (id, school_id, starts_at, ends_at, version)
            values (\(evening.eveningID), \(evening.schoolID), \(evening.startsAt), \(evening.endsAt), \(heard.version))
            on conflict (id) do update set version = excluded.version where excluded.version > known.version
            """)
        if evening.endsAt > now { try PublishBusyTimes(school: evening.schoolID).run(at: now, in: tx, outbox: outbox) }
    }

    /// Publishes only if something has changed.
    func run(at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        try AnnounceClassDays.lock(school, in: tx)
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let today: Day = zone.day(of: now)
        // An evening is announced at most a year ahead.
        let absences: [AbsentTeacher] = try AbsentTeacher.of(school: school, from: today, to: today + 367, in: tx)
        let away: [BusyTime] = absences.map {
            BusyTime(teacherID: $0.person, startsAt: zone.start(of: $0.from), endsAt: zone.start(of: $0.until + 1), isAbsence: true)
        }
        let times: [BusyTime] = try Set(away + lessons(from: today, without: absences, zone, in: tx))
            .sorted { ($0.startsAt, $0.endsAt, $0.teacherID) < ($1.startsAt, $1.endsAt, $1.teacherID) }
        let known: BusyTimesChanged? = try tx.record(
            "select school_id, version, times from busy_times where school_id = \(school)", Self.event)
        guard known?.times ?? [] != times else { return }
        let changed: BusyTimesChanged = BusyTimesChanged(schoolID: school, version: (known?.version ?? 0) + 1, times: times)
        try tx.execute(
            """
            insert into busy_times (school_id, version, times) values (\(school), \(changed.version), \(JSON(times)))
            on conflict (school_id) do update set version = excluded.version, times = excluded.times
            """)
        try outbox.publish(changed, in: tx)
    }

    /// Returns the lessons and groups' meetings that are held during evenings. An absent teacher holds none.
    private func lessons(
        from today: Day, without absences: [AbsentTeacher], _ zone: SchoolZone, in tx: borrowing Transaction
    ) throws -> [BusyTime] {
        let evenings: [(Date, Date)] = try tx.rows(
            "select distinct starts_at, ends_at from evening where school_id = \(school) and ends_at > \(zone.start(of: today))",
            as: Date.self, Date.self)
        guard !evenings.isEmpty else { return [] }
        let timetable: SchoolTimetable = try TimetableSnapshot.of(school: school, in: tx).timetable()
        let learners: [UUID] = try Directory.classes(ofSchool: school, in: tx).map(\.id) + timetable.clubs.groups.map(\.id)
        var times: [BusyTime] = []
        for day in Set(evenings.map { start, _ in zone.day(of: start) }) {
            let absent: Set<UUID> = Set(absences.filter { $0.from <= day && day <= $0.until }.map(\.person))
            for meeting in timetable.meetings(on: day, order: learners) where meeting.slot.isHeld {
                guard let first = meeting.slot.part?.classIDs.first ?? meeting.classes.first,
                    let bell = timetable.bell(meeting.slot.number, of: first, on: day)
                else { continue }
                let starts: Date = zone.date(day, bell.starts)
                let ends: Date = zone.date(day, bell.ends)
                guard evenings.contains(where: { start, end in start < ends && starts < end }) else { continue }
                for teacher in meeting.slot.teachers where !absent.contains(teacher) {
                    times.append(BusyTime(teacherID: teacher, startsAt: starts, endsAt: ends, isAbsence: false))
                }
            }
        }
        return times
    }

    /// Returns a page of what was published last, for republishing.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [BusyTimesChanged] {
        try tx.records("select school_id, version, times from busy_times where \(page.rows(by: "school_id"))", event)
    }

    private static func event(_ row: DatabaseRow) throws -> BusyTimesChanged {
        try BusyTimesChanged(schoolID: row["school_id"], version: row["version"], times: row["times", as: JSON<[BusyTime]>.self].value)
    }
}
