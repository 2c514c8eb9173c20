import Foundation
import Kernel
import Postgres

/// The changes of single lessons, of today and later, whose lesson a new timetable takes from its hour.
///
/// A change is found by group, day and number, so it would take the place of whatever subject comes to that hour.
struct OutdatedChanges {
    private let calendar: SchoolCalendar
    private let lines: [TimetableLine]
    private let coming: [LessonChange]

    init(school: UUID, today: Day, in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        calendar = snapshot.calendar
        lines = snapshot.lines
        coming = snapshot.timetable().changes(heldWithin: today...(today + 800)).filter { today <= $0.home?.day ?? today }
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

    /// Deletes the changes at whose hour the timetable has another subject, unless their lesson has records that depend on them.
    ///
    /// - Parameter others: changes that go even if their hour is empty. The editor names none, since its next step may fill the hour.
    func withdraw(with others: [LessonChange] = [], in tx: borrowing Transaction) throws {
        let displaced: [LessonChange] = coming.filter { change in
            let present: [String] = subjects(at: change, in: lines)
            return !present.isEmpty && !present.contains { $0 == change.was?.subject }
        }
        let lessons: [UUID] = Set((displaced + others).map(\.lesson)).sorted()
        guard !lessons.isEmpty else { return }
        for lesson in lessons { try LessonKey.lock(lesson, in: tx) }
        try tx.execute(
            """
            delete from lesson_change c
            where c.lesson_id = any(\(lessons)) and (c.is_cancelled or not exists (select from lesson where id = c.held_id))
                and not exists (select from homework_task t where t.lesson_id = c.held_id and t.day <> c.home_on)
            """)
    }

    /// Returns the subjects that some lines give a change's group at its original hour.
    private func subjects(at change: LessonChange, in lines: [TimetableLine]) -> [String] {
        guard let home = change.home, let weekday = calendar.weekday(followedOn: home.day) else { return [] }
        let week: Int = calendar.cycleWeek(of: home.day)
        let own: [TimetableLine] = lines.filter { $0.group == change.group && $0.weekday == weekday && $0.number == home.number }
        return own.filter { $0.holds(on: home.day) && $0.weeks.holds(inWeek: week) }.map(\.subject)
    }
}
