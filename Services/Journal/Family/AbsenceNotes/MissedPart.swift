import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The lessons that a new note proposes when the register shows that a pupil missed only a part of a day (JR-17).
struct MissedPart: Sendable, Equatable {
    let first: LessonPick
    let last: LessonPick

    /// What a new note proposes. Only a note for one day can name lessons, so at most one of the two is set.
    struct Proposal: Sendable, Equatable {
        /// Nil for whole days.
        let part: MissedPart?
        /// The last of several days.
        let until: Day?
        /// The missed lessons of the day that have neither a reason nor a note, in order of time.
        var unexplained: [LessonPick] = []

        /// The unexplained lessons after `part`, which need another note.
        var remaining: [LessonPick] { Array(unexplained.drop { $0 != part?.last }.dropFirst()) }
    }

    /// A row of the register: one of his absences, a lesson that was held, or his release from a subject.
    private struct Entry {
        enum Kind: String {
            case missed, explained, held, released
            /// A lesson of a later day. Its `number` says how many days later it is.
            case missedLater, attendedLater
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

    /// Proposes whole days if he missed nothing, attended nothing, or missed what the form cannot name.
    /// Several days end before a later one on which he was in a lesson. They are not proposed if he came back on the first.
    /// Sends one statement, and a second one if he has an absence on a day with lessons in subgroups.
    ///
    /// - Parameters:
    ///   - day: today or an earlier day.
    ///   - asked: the last day that the address names.
    ///   - lessons: what the form lists for the first day.
    ///   - notes: his notes, whose lessons need no other.
    static func proposal(
        for child: UUID, from day: Day, until asked: Day?, _ lessons: NoteLessons, notes: [AbsenceNote], _ snapshot: TimetableSnapshot,
        _ visit: Visit, in tx: borrowing Transaction
    ) throws -> Proposal {
        var hours: [Hour] = []
        var ids: [UUID] = []
        for pick in lessons.picks {
            let home: UUID = lessons.schoolClass(of: pick)
            let timetable: SchoolTimetable = snapshot.timetable(only: home)
            let slots: [SchoolTimetable.Slot] = timetable.slots(of: home, on: day).filter { $0.number == pick.number }
            hours.append(Hour(pick: pick, home: home, bell: timetable.bell(pick.number, of: home, on: day), slots: slots))
            for slot in slots { ids.append(slot.key(in: home, on: day).lessonID) }
        }
        let entries: [Entry] = try register(of: child, on: day, until: asked ?? day, today: visit.today, lessons: ids, in: tx)
        let until: Day? = lastDay(from: day, until: asked ?? day, entries)
        let wholeDays: Proposal = Proposal(part: nil, until: until)
        let standing: [AbsenceNote] = notes.filter { !$0.isWithdrawn }.compactMap { $0.held }
        for entry in entries where entry.isAbsence {
            let index: Int? = hours.firstIndex { $0.has(entry, on: day) }
            let key: LessonKey = LessonKey(classID: index.map { hours[$0].home } ?? entry.classID, day: day, number: entry.number)
            let isNoted: Bool = standing.contains { (note: AbsenceNote) -> Bool in
                guard index == nil, note.isOfOtherSchool else { return note.takesIn(key, snapshot.timetable()) }
                // An unlisted lesson may be the other school's, whose bells are not at hand.
                return note.classID == entry.classID && note.term.takesIn(entry.number, on: day)
            }
            let needsReason: Bool = entry.kind == .missed && !isNoted
            if let index {
                hours[index].isMissed = true
                if needsReason { hours[index].needsReason = true }
            } else if needsReason {
                return wholeDays
            }
        }
        let missed: [Hour] = hours.filter { $0.isMissed }
        guard !missed.isEmpty else { return wholeDays }
        // Several absences, or one that goes on the next day, suggest that he stayed at home.
        let countsUnrecorded: Bool = day < visit.today && missed.count == 1 && until == nil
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
            hours[index].isAttended = own.contains {
                wasAttended($0, in: hour, on: day, countsUnrecorded: countsUnrecorded, entries, visit)
            }
        }
        // Who falls ill at noon and stays at home needs one note: its reason goes only to the lessons that he missed.
        guard until == nil || hasComeBack(in: hours) else { return wholeDays }
        return Proposal(part: firstRun(in: hours), until: nil, unexplained: hours.filter { $0.needsReason }.map { $0.pick })
    }

    /// Returns the day asked for, or his last absence before a later day on which he was in a lesson; nil if one day is left.
    private static func lastDay(from day: Day, until asked: Day, _ entries: [Entry]) -> Day? {
        let attended: [Int] = entries.filter { $0.kind == .attendedLater }.map { $0.number }
        guard let back = attended.min() else { return asked > day ? asked : nil }
        let missed: [Int] = entries.filter { $0.kind == .missedLater && $0.number < back }.map { $0.number }
        guard let last = missed.max() else { return nil }
        return day + last
    }

    /// Returns whether he attended a lesson after one that needs a reason.
    private static func hasComeBack(in hours: [Hour]) -> Bool {
        guard let start = hours.firstIndex(where: { $0.needsReason }) else { return false }
        return hours[start...].contains { $0.isAttended }
    }

    /// Returns whether he was in one of his lessons that has no absence.
    private static func wasAttended(
        _ slot: SchoolTimetable.Slot, in hour: Hour, on day: Day, countsUnrecorded: Bool, _ entries: [Entry], _ visit: Visit
    ) -> Bool {
        if entries.contains(where: { $0.kind == .released && $0.subject == slot.subject }) { return false }
        if countsUnrecorded { return true }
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

    /// Returns the register's rows for the days after the first. He attended a lesson without an absence if he was late for it,
    /// has a mark in it, or its roll was called for the whole class in which he missed another lesson of that day.
    private static func laterRows(of child: UUID, after day: Day, until last: Day, today: Day) -> SQL {
        guard last > day else { return "" }
        let next: Day = day + 1
        let absences: SQL = PupilEntries.absences(of: [child], from: next, to: last)
        let counts: SQL = PupilEntries.counts(for: "\(child)")
        return """
            union all
            select case when attendance.state = 'late' then 'attendedLater' else 'missedLater' end,
                lesson.id, lesson.class_id, lesson.day - \(day)::date, lesson.subject, null
            from \(absences)
            union all
            select 'attendedLater', lesson.id, lesson.class_id, lesson.day - \(day)::date, lesson.subject, null
            from lesson where lesson.id = any(array(
                select lesson_id from mark where person_id = \(child) and lesson_day between \(next) and \(last) and not ended
                union all
                select other.id from \(absences)
                join lesson other on other.class_id = lesson.class_id and other.day = lesson.day and other.group_id is null
                where (other.all_present_at is not null or other.day < \(today) and other.register_called_at is not null)
                    and not exists (
                        select from lesson_release freed where freed.person_id = \(child) and freed.subject = other.subject
                            and other.day between freed.from_on and freed.until_on)
                    and not exists (
                        select from own_subject apart where apart.person_id = \(child) and apart.subject = other.subject
                            and other.day between apart.from_on and apart.until_on)))
                and \(counts) and not exists (
                    select from attendance his where his.lesson_id = lesson.id and his.person_id = \(child)
                        and his.state in ('absent', 'excused') offset 0)
            """
    }

    private static func register(
        of child: UUID, on day: Day, until last: Day, today: Day, lessons: [UUID], in tx: borrowing Transaction
    ) throws -> [Entry] {
        let later: SQL = laterRows(of: child, after: day, until: min(last, today), today: today)
        let rows: [(String, UUID, UUID, Int, String, Date?)] = try tx.rows(
            """
            select case when attendance.state = 'absent' and attendance.reason is null then 'missed' else 'explained' end,
                lesson.id, lesson.class_id, lesson.number, lesson.subject, null::timestamptz
            from \(PupilEntries.absences(of: [child], from: day, to: day)) where attendance.state in ('absent', 'excused')
            union all
            select 'held', id, class_id, number, subject, greatest(
                all_present_at, register_called_at,
                (select case when state = 'late' then noted_at else seen_at end from attendance
                    where lesson_id = lesson.id and person_id = \(child)),
                (select max(given_at) from mark where lesson_id = lesson.id and person_id = \(child) and not ended))
            from lesson where id = any(\(lessons)) and (
                called_at is not null or exists (select from attendance where lesson_id = lesson.id offset 0)
                or exists (select from mark where lesson_id = lesson.id and not ended offset 0))
            union all
            select 'released', id, person_id, 0, subject, null from lesson_release
            where person_id = \(child) and from_on <= \(day) and until_on >= \(day)
            \(later)
            """, as: String.self, UUID.self, UUID.self, Int.self, String.self, Date?.self)
        var entries: [Entry] = []
        for (name, id, schoolClass, number, subject, seenAt) in rows {
            guard let kind = Entry.Kind(rawValue: name) else { continue }
            entries.append(Entry(kind: kind, id: id, classID: schoolClass, number: number, subject: subject, seenAt: seenAt))
        }
        return entries
    }
}
