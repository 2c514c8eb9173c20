import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes the changed days of a school's clubs, courses and programmes, for the last and the next seven days.
///
/// A group's day is a `ClassDayChanged` with the group in place of the class. It names no pupils: consumers know the members.
package struct AnnounceClubDays {
    let school: UUID

    package init(school: UUID) { self.school = school }

    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        // Taken before reading, so that two runs never give out the same version.
        try transaction.execute("select pg_advisory_xact_lock(hashtext('class_day'), hashtext(\(school.uuidString)))")
        // Every change of lessons or of groups' hours comes through here.
        try PublishBusyTimes(school: school).run(at: now, in: transaction, outbox: outbox)
        let timetable = try ClubTimetable.of(school: school, in: transaction)
        let groups = timetable.groups.filter { !$0.isClosed }.map(\.id)
        guard !groups.isEmpty else { return }
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        let from = today - 6
        let to = today + 7
        let rows = try transaction.rows(
            "select id, version, lessons from class_day where class_id = any(\(groups)) and day between \(from) and \(to)",
            as: UUID.self, Int64.self, JSON<[LessonSlot]>.self)
        let known = Dictionary(rows.map { id, version, lessons in (id, (version: version, lessons: lessons.value)) }) { $1 }
        var changed: [ClassDayChanged] = []
        for day in from...to {
            let meetings = Dictionary(grouping: timetable.plan(on: day) { !$0.isClosed }, by: \.group.id)
            for group in groups {
                let id = UUID.derived(from: group, "day \(day)")
                let lessons = try (meetings[group] ?? []).map { try Self.slot($0, in: transaction) }
                guard lessons != known[id]?.lessons ?? [] else { continue }
                let version = (known[id]?.version ?? 0) + 1
                changed.append(
                    ClassDayChanged(classDayID: id, classID: group, schoolID: school, day: day, version: version, lessons: lessons))
            }
        }
        try AnnounceClassDays.store(changed, in: transaction)
        try outbox.publish(changed, in: transaction)
    }

    private static func slot(_ meeting: ClubTimetable.Meeting, in transaction: borrowing Transaction) throws -> LessonSlot {
        let substitutes: [UUID: PersonRecord] =
            meeting.change?.kind == .replaced ? try Directory.people(meeting.teachers, in: transaction) : [:]
        let names: TeacherNames = try TeacherNames(substitutes).tellingNamesakesApart(at: meeting.group.schoolID, in: transaction)
        let teacher: String? = substitutes.isEmpty ? nil : Array(names.byID.values).sortedByName().joined(separator: ", ")
        return LessonSlot(
            lessonID: meeting.id, number: meeting.number, startsAt: meeting.time.starts, endsAt: meeting.time.ends,
            subject: meeting.group.title, room: meeting.room, teacher: teacher,
            teacherIDs: teacher == nil ? nil : substitutes.keys.sorted(),
            isCancelled: meeting.isCancelled, isClub: true, groupID: meeting.group.id)
    }
}
