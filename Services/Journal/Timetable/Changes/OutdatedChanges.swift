import Foundation
import Kernel
import Postgres
import Web

/// The changes of single lessons, of today and later, whose lesson a new timetable takes from its hour.
///
/// A change is found by group, day and number, so it would take the place of whatever subject comes to that hour.
struct OutdatedChanges: Sendable {
    /// A teacher whom a changed lesson and a new line need at once.
    struct BusySubstitute: Sendable {
        let teacher: UUID
        let change: LessonChange
        let line: TimetableLine
    }

    private let school: UUID
    private let today: Day
    private let timetable: SchoolTimetable
    private let calendar: SchoolCalendar
    private let lines: [TimetableLine]
    private let coming: [LessonChange]

    init(school: UUID, today: Day, in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        self.school = school
        self.today = today
        timetable = snapshot.timetable()
        calendar = snapshot.calendar
        lines = snapshot.lines
        coming = timetable.changes(heldWithin: today...(today + 800)).filter { today <= $0.home?.day ?? today }
    }

    /// Returns the changes that a replacement of lines would leave without their lesson.
    func caused(by difference: ReplaceLines.Difference) -> [LessonChange] {
        let gone: [TimetableLine] = (difference.ended + difference.outgoing).map { line, first in
            var rest: TimetableLine = line
            rest.from = max(first, line.from ?? first)
            return rest
        }
        let added: [TimetableLine] = difference.addedLines
        return coming.filter { change in
            guard let subject = change.was?.subject else { return false }
            return subjects(at: change, in: gone).contains(subject) && !subjects(at: change, in: added).contains(subject)
        }
    }

    /// Returns what a replacement of lines would displace; nil if nothing.
    ///
    /// - Parameter homes: the classes of the groups that the timetable does not know yet.
    func displaced(
        by difference: ReplaceLines.Difference, homes: [UUID: [UUID]] = [:], heading: String, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> DisplacementView? {
        let ends: [UUID: Day] = Dictionary((difference.ended + difference.outgoing).map { ($0.line.id, $0.from - 1) }) { $1 }
        let added: [TimetableLine] = difference.addedLines
        let kept: [TimetableLine] = lines.map { line in
            var cut: TimetableLine = line
            if let last = ends[line.id] { cut.until = min(last, line.until ?? last) }
            return cut
        }
        let all: [TimetableLine] = kept + added
        let staying: [LessonChange] = timetable.recentChanges(on: today).filter { change in
            guard let was = change.was?.subject, let home = change.home, today <= home.day else { return true }
            // An automatic change stands for the subject that the timetable has at its hour.
            return subjects(at: change, in: all).contains(subjects(at: change, in: lines).contains(was) ? was : change.now.subject)
        }
        let after: SchoolTimetable = timetable.with(lines: all, changes: staying, homes: homes)
        let groups: [UUID] = (difference.ended + difference.outgoing).map(\.line.group) + added.map(\.group)
        let classes: [UUID] = Set(timetable.journals(of: groups) + after.journals(of: groups)).sorted()
        return try DisplacementView.of(heading, from: timetable, to: after, classes: classes, visit, in: tx)
    }

    /// Returns the changes that outlast a replacement of lines, each with a new line that needs its substitute at the same time.
    ///
    /// The teachers of a moved or added lesson count as substitutes.
    ///
    /// - Parameter homes: the classes of the groups that the timetable does not know yet.
    func busySubstitutes(after difference: ReplaceLines.Difference, homes: [UUID: [UUID]]) -> [BusySubstitute] {
        let outdated: Set<UUID> = Set(caused(by: difference).map(\.lesson))
        let staying: [LessonChange] = coming.filter { !outdated.contains($0.lesson) }
        let added: [TimetableLine] = difference.addedLines
        func collides(_ line: TimetableLine, with change: LessonChange) -> Bool {
            let place: LessonChange.Place = LessonChange.Place(day: change.held.day, number: line.number)
            let classes: [UUID] = homes[line.group] ?? timetable.classes(of: line.group)
            guard isTaught(line, on: place.day), !staying.contains(where: { $0.group == line.group && $0.home == place }),
                !timetable.sitTogether(line.content, of: classes, change.now, of: timetable.classes(of: change.group))
            else { return false }
            guard let one = timetable.bell(at: change.held, of: change.group),
                let other = classes.first.flatMap({ timetable.bell(line.number, of: $0, on: place.day) })
            else { return place == change.held }
            return one.overlaps(other)
        }
        return staying.filter { !$0.isCancelled && $0.joined == nil }.flatMap { change -> [BusySubstitute] in
            let usual: [UUID] = change.held == change.home ? change.was?.teachers ?? [] : []
            return change.now.teachers.filter { !usual.contains($0) }.compactMap { teacher in
                added.first { $0.teachers.contains(teacher) && collides($0, with: change) }
                    .map { BusySubstitute(teacher: teacher, change: change, line: $0) }
            }
        }
    }

    /// Withdraws the changes at whose hour the timetable has another subject.
    ///
    /// A change stays if its lesson has marks or absences, or has other records and is today's or was moved.
    ///
    /// - Parameter others: changes that go even if their hour is empty. The editor names none, since its next step may fill the hour.
    func withdraw(with others: [LessonChange] = [], in tx: borrowing Transaction) throws {
        try setWrittenLessonsAside(in: tx)
        guard !coming.isEmpty else { return }
        let automatic: [UUID] = try tx.rows(
            "select lesson_id from lesson_change where lesson_id = any(\(coming.map(\.lesson))) and is_automatic", as: UUID.self)
        let named: Set<UUID> = Set(automatic + others.map(\.lesson))
        let outdated: [LessonChange] = coming.filter { change in
            let present: [String] = subjects(at: change, in: lines)
            return named.contains(change.lesson) || !present.isEmpty && !present.contains { $0 == change.was?.subject }
        }
        for lesson in Set(outdated.flatMap { [$0.lesson, $0.heldID] }).sorted() { try LessonKey.lock(lesson, in: tx) }
        for change in outdated where try !mustStay(change, in: tx) { try withdraw(change, in: tx) }
    }

    /// Stores an automatic change for each unchanged lesson that is written in advance and whose hour has another subject now.
    private func setWrittenLessonsAside(in tx: borrowing Transaction) throws {
        let classes: [UUID] = Set(Set(lines.map(\.group)).flatMap { timetable.classes(of: $0) }).sorted()
        let written: [(UUID, UUID, Day, Int, String)] = try tx.rows(
            """
            select id, coalesce(group_id, class_id), day, number, subject from lesson l
            where class_id = any(\(classes)) and day > \(today) and not exists (select from lesson_change where lesson_id = l.id)
            order by id
            """, as: UUID.self, UUID.self, Day.self, Int.self, String.self)
        for (id, group, day, number, subject) in written {
            let key: LessonKey = LessonKey(classID: group, day: day, number: number)
            let content: LessonChange.Content = LessonChange.Content(subject: subject, teachers: [], rooms: [])
            var change: LessonChange = LessonChange(
                lesson: id, group: group, home: key.dayAndNumber, held: key.dayAndNumber, was: content, now: content)
            let present: [TimetableLine] = lines(at: change, in: lines)
            guard id == key.lessonID, let line = present.first, !present.contains(where: { $0.subject == subject }) else { continue }
            try key.lock(in: tx)
            guard try !mustStay(change, in: tx) else { continue }
            change = Self.holding(line, insteadOf: subject, at: change)
            try change.save(school: school, by: school, at: Date(), in: tx)
            try tx.execute("update lesson_change set is_automatic = true where lesson_id = \(id)")
        }
    }

    private static func holding(_ line: TimetableLine, insteadOf subject: String, at change: LessonChange) -> LessonChange {
        LessonChange(
            lesson: change.lesson, group: change.group, home: change.home, held: change.home ?? change.held,
            was: LessonChange.Content(subject: subject, teachers: line.teachers, rooms: line.rooms), now: line.content)
    }

    private func mustStay(_ change: LessonChange, in tx: borrowing Transaction) throws -> Bool {
        let id: UUID = change.heldID
        let isMoved: Bool = change.held != change.home
        let isRecorded: Bool? = try tx.first(
            """
            select exists (select from mark where lesson_id = \(id) and not ended)
                or exists (select from attendance where lesson_id = \(id) and state <> 'present')
                or \(isMoved || change.held.day == today) and exists (select from lesson where id = \(id))
                or exists (select from homework_task where lesson_id = \(id) and day <> \(change.home?.day))
            """, as: Bool.self)
        return !change.isCancelled && isRecorded == true
    }

    /// Deletes a change, or turns it into the timetable's subject held instead of the one that is written at its hour.
    ///
    /// The written lesson has the hour's identifier. Without a change, the new subject's marks would be stored in it.
    private func withdraw(_ change: LessonChange, in tx: borrowing Transaction) throws {
        let line: TimetableLine? = lines(at: change, in: lines).first
        let written: String? = try tx.first("select subject from lesson where id = \(change.lesson)", as: String.self)
        guard let written, written != line?.subject else {
            try tx.execute("delete from lesson_change where lesson_id = \(change.lesson)")
            return
        }
        // At an empty hour the change is not shown, and waits for the subject that may come.
        guard let line else { return }
        let instead: LessonChange = Self.holding(line, insteadOf: written, at: change)
        guard instead != change else { return }
        try tx.execute(
            """
            update lesson_change set is_automatic = true, held_id = \(instead.heldID), held_on = home_on, held_number = home_number,
                is_cancelled = false, was_subject = \(written), was_teacher_ids = \(line.teachers), was_rooms = \(line.rooms),
                subject = \(line.subject), teacher_ids = \(line.teachers), rooms = \(line.rooms), joined_with = null, remark = null,
                reliefs = null
            where lesson_id = \(change.lesson)
            """)
    }

    private func subjects(at change: LessonChange, in all: [TimetableLine]) -> [String] { lines(at: change, in: all).map(\.subject) }

    /// Returns those of some lines that a change's group has at its original hour.
    private func lines(at change: LessonChange, in all: [TimetableLine]) -> [TimetableLine] {
        guard let home = change.home else { return [] }
        return all.filter { $0.group == change.group && $0.number == home.number && isTaught($0, on: home.day) }
    }

    private func isTaught(_ line: TimetableLine, on day: Day) -> Bool {
        line.weekday == calendar.weekday(followedOn: day) && line.holds(on: day) && line.weeks.holds(inWeek: calendar.cycleWeek(of: day))
    }
}
