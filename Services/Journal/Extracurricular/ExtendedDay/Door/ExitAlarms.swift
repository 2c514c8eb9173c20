import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes the exits of which an extended-day group's teachers must know at once, and their ends (AF-8).
package enum ExitAlarms {
    /// Looks at today's meetings of the extended-day groups whose children have just passed a gate.
    package static func react(toPassagesOf people: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !people.isEmpty else { return }
        let groups: [UUID] = try tx.rows(
            """
            select id from study_group where purpose = \(GroupPurpose.extendedDay.rawValue) and not ended and id = any(array(
                select group_id from study_group_member
                where person_id = any(\(people)) and (until_on is null or until_on >= \(SchoolZone.moscow.day(of: now) - 2))))
                and kind = any(\(ClubLessons.kinds.map(\.rawValue)))
            order by id
            """, as: UUID.self)
        for id in groups {
            let (group, clubs) = try DoorMeeting.group(id, in: tx)
            let zone: SchoolZone = try Directory.zone(of: group.schoolID, in: tx)
            for meeting in DoorMeeting.all(of: group, clubs, on: zone.day(of: now)) where !meeting.isCancelled {
                // The morning's crowd costs no reading of the list.
                let hasBegun: Bool = meeting.planned.map { $0.time.starts <= zone.timeOfDay(of: now) } ?? false
                guard try hasBegun || WrittenLesson.find(meeting.key.lessonID, in: tx) != nil else { continue }
                try meeting.key.lock(in: tx)
                try follow(DoorList(meeting, at: now, in: tx), in: tx, outbox)
            }
        }
    }

    /// Makes the stored alarms those of the list, and publishes what has changed. The caller holds the lesson's lock.
    static func follow(_ list: DoorList, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let meeting: DoorMeeting = list.meeting
        let lesson: UUID = meeting.key.lessonID
        let open: [(id: UUID, child: UUID, at: Date)] = list.children.compactMap { child in
            child.alarm.map { (.derived(from: $0.id, lesson.text), child.record.id, $0.at) }
        }
        var changed: [UUID] = try tx.rows(
            """
            update exit_alarm set ended = not ended, version = version + 1
            where lesson_id = \(lesson) and ended = (id = any(\(open.map(\.id)))) returning id
            """, as: UUID.self)
        if !open.isEmpty {
            changed += try tx.rows(
                """
                insert into exit_alarm (id, person_id, passed_at, school_id, group_id, lesson_id, day, teacher_ids)
                select *, \(meeting.group.schoolID), \(meeting.group.id), \(lesson), \(meeting.key.day), \(try alerted(list, in: tx))
                from unnest(\(open.map(\.id)), \(open.map(\.child)), \(open.map(\.at))) on conflict do nothing returning id
                """, as: UUID.self)
        }
        if !changed.isEmpty { try outbox.publish(events("id = any(\(changed)) order by id", in: tx), in: tx) }
    }

    /// Returns the meeting's teachers who are at work, or the heads of the school while it has none.
    private static func alerted(_ list: DoorList, in tx: borrowing Transaction) throws -> [UUID] {
        let school: UUID = list.meeting.group.schoolID
        let working: [UUID] = try tx.rows(
            """
            select distinct person_id from \(Directory.rolesHeld) r
            where person_id = any(\(list.meeting.teachers)) and school_id = \(school) and not exists (
                select from absent_teacher a
                where a.person_id = r.person_id and a.school_id = r.school_id and \(list.meeting.key.day) between a.from_on and a.until_on)
            order by person_id
            """, as: UUID.self)
        return try working.isEmpty ? Directory.staff(ofSchool: school, roles: [.deputyHead, .director], in: tx).map(\.id) : working
    }

    private static func events(_ condition: SQL, in tx: borrowing Transaction) throws -> [ExitAlarmChanged] {
        try tx.records(
            "select id, version, person_id, school_id, group_id, day, passed_at, teacher_ids, ended from exit_alarm where \(condition)"
        ) { row in
            try ExitAlarmChanged(
                alarmID: row["id"], version: row["version"], personID: row["person_id"], schoolID: row["school_id"],
                groupID: row["group_id"], day: row["day"], passedAt: row["passed_at"], teacherIDs: row["teacher_ids"], ended: row["ended"])
        }
    }

    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [ExitAlarmChanged] {
        try events(page.rows(by: "id"), in: tx)
    }

    package static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().delete(
            from: "exit_alarm", where: "day < \(SchoolZone.moscow.day(of: now) - WhenSomebodyPasses.kept)", orderedBy: "day", in: database)
    }
}
