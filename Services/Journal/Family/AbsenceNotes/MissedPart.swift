import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The lessons that a new note proposes when the register shows that a pupil missed only a part of a day (JR-17).
struct MissedPart: Sendable, Equatable {
    let first: LessonPick
    let last: LessonPick

    /// A row of the register: one of his absences, a lesson that was held, or his release from a subject.
    private struct Entry {
        enum Kind: String {
            case missed, explained, held, released
        }

        let kind: Kind
        let id: UUID
        let classID: UUID
        let number: Int
        let subject: String
        /// For a held lesson, when its teacher last said who is there or wrote about him.
        let seenAt: Date?

        var isAbsence: Bool { kind == .missed || kind == .explained }
    }

    /// A lesson that the form lists, with what the register says about it.
    private struct Hour {
        let pick: LessonPick
        let home: UUID
        let bell: SchoolTimetable.Bell?
        /// The lessons of all the class's groups at this hour.
        let slots: [SchoolTimetable.Slot]
        var isMissed: Bool = false
        var needsReason: Bool = false
        var isAttended: Bool = false

        func has(_ entry: Entry, on day: Day) -> Bool {
            if entry.classID == home, entry.number == pick.number { return true }
            return slots.contains { $0.key(in: home, on: day).lessonID == entry.id }
        }

        func overlaps(_ other: Hour) -> Bool {
            guard let bell, let its = other.bell else { return false }
            return bell.starts < its.ends && its.starts < bell.ends
        }
    }

    /// Returns nil if the whole day is to be proposed: he missed nothing, attended nothing, or missed what the form cannot name.
    /// Sends one statement, and a second one if he has an absence on a day with lessons in subgroups.
    ///
    /// - Parameters:
    ///   - day: today or an earlier day.
    ///   - lessons: what the form lists for that day.
    ///   - notes: his notes, whose lessons need no other.
    static func of(
        _ child: UUID, on day: Day, _ lessons: NoteLessons, notes: [AbsenceNote], _ snapshot: TimetableSnapshot, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws -> MissedPart? {
        var hours: [Hour] = []
        var ids: [UUID] = []
        for pick in lessons.picks {
            let home: UUID = lessons.schoolClass(of: pick)
            let timetable: SchoolTimetable = snapshot.timetable(only: home)
            let slots: [SchoolTimetable.Slot] = timetable.slots(of: home, on: day).filter { $0.number == pick.number }
            hours.append(Hour(pick: pick, home: home, bell: timetable.bell(pick.number, of: home, on: day), slots: slots))
            for slot in slots { ids.append(slot.key(in: home, on: day).lessonID) }
        }
        let entries: [Entry] = try register(of: child, on: day, lessons: ids, in: tx)
        let standing: [AbsenceNote] = notes.filter { !$0.isWithdrawn }.compactMap { $0.held }
        for entry in entries where entry.isAbsence {
            let index: Int? = hours.firstIndex { $0.has(entry, on: day) }
            let key: LessonKey = LessonKey(classID: index.map { hours[$0].home } ?? entry.classID, day: day, number: entry.number)
            let isNoted: Bool = standing.contains { $0.takesIn(key, snapshot.timetable()) }
            let needsReason: Bool = entry.kind == .missed && !isNoted
            if let index {
                hours[index].isMissed = true
                if needsReason { hours[index].needsReason = true }
            } else if needsReason {
                return nil
            }
        }
        let missed: [Hour] = hours.filter { $0.isMissed }
        guard !missed.isEmpty else { return nil }
        let isDivided: Bool = hours.flatMap { $0.slots }.contains { $0.part != nil }
        let groups: OwnGroups = isDivided ? try OwnGroups.of([child], in: tx) : OwnGroups([])
        for index in hours.indices {
            let hour: Hour = hours[index]
            // On the day of a move, the other class's lesson at the time of a missed one does not show that he was there.
            guard !hour.isMissed, !missed.contains(where: { $0.overlaps(hour) }) else { continue }
            // In the former class he keeps the subgroups of the day before.
            let groupsDay: Day = hour.pick.side == .former ? day - 1 : day
            let timetable: SchoolTimetable = snapshot.timetable(only: hour.home)
            let own: [SchoolTimetable.Slot] = groups.own(hour.slots, of: child, in: hour.home, on: groupsDay, by: timetable)
            hours[index].isAttended = own.contains { wasAttended($0, in: hour, on: day, missedCount: missed.count, entries, visit) }
        }
        return firstRun(in: hours)
    }

    /// Returns whether he was in one of his lessons that has no absence.
    /// An unrecorded lesson counts only on an earlier day with a single absence, because several suggest that he stayed at home.
    private static func wasAttended(
        _ slot: SchoolTimetable.Slot, in hour: Hour, on day: Day, missedCount: Int, _ entries: [Entry], _ visit: Visit
    ) -> Bool {
        if entries.contains(where: { $0.kind == .released && $0.subject == slot.subject }) { return false }
        if day < visit.today, missedCount == 1 { return true }
        let id: UUID = slot.key(in: hour.home, on: day).lessonID
        guard let bell = hour.bell, let held = entries.first(where: { $0.kind == .held && $0.id == id }) else { return false }
        // A topic may be saved before the roll is called.
        if let seenAt = held.seenAt, seenAt >= visit.zone.date(day, bell.starts) { return true }
        return visit.zone.date(day, bell.ends) <= visit.now
    }

    /// Returns the earliest missed lessons that need a reason. A note names one stretch of one class, so an attended lesson ends them.
    private static func firstRun(in hours: [Hour]) -> MissedPart? {
        guard hours.contains(where: { $0.isAttended }) else { return nil }
        let unexplained: Int? = hours.firstIndex { $0.needsReason }
        guard let start = unexplained ?? hours.firstIndex(where: { $0.isMissed }) else { return nil }
        let first: LessonPick = hours[start].pick
        var last: LessonPick = first
        for hour in hours[start...] {
            if hour.isAttended { break }
            let isWanted: Bool = unexplained == nil ? hour.isMissed : hour.needsReason
            if isWanted, hour.pick.side == first.side { last = hour.pick }
        }
        return MissedPart(first: first, last: last)
    }

    private static func register(of child: UUID, on day: Day, lessons: [UUID], in tx: borrowing Transaction) throws -> [Entry] {
        let rows: [(String, UUID, UUID, Int, String, Date?)] = try tx.rows(
            """
            select case when attendance.state = 'absent' and attendance.reason is null then 'missed' else 'explained' end,
                lesson.id, lesson.class_id, lesson.number, lesson.subject, null::timestamptz
            from \(PupilEntries.absences(of: [child], from: day, to: day)) where attendance.state in ('absent', 'excused')
            union all
            select 'held', id, class_id, number, subject, greatest(
                all_present_at,
                (select max(noted_at) from attendance where lesson_id = lesson.id
                    and (state in ('absent', 'excused') or state = 'late' and person_id = \(child))),
                (select max(given_at) from mark where lesson_id = lesson.id and person_id = \(child) and not ended))
            from lesson where id = any(\(lessons)) and (
                called_at is not null or exists (select from attendance where lesson_id = lesson.id offset 0)
                or exists (select from mark where lesson_id = lesson.id and not ended offset 0))
            union all
            select 'released', id, person_id, 0, subject, null from lesson_release
            where person_id = \(child) and from_on <= \(day) and until_on >= \(day)
            """, as: String.self, UUID.self, UUID.self, Int.self, String.self, Date?.self)
        var entries: [Entry] = []
        for (name, id, schoolClass, number, subject, seenAt) in rows {
            guard let kind = Entry.Kind(rawValue: name) else { continue }
            entries.append(Entry(kind: kind, id: id, classID: schoolClass, number: number, subject: subject, seenAt: seenAt))
        }
        return entries
    }
}
