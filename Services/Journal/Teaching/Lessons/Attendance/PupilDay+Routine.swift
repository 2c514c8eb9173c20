import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The day of a pupil whose class has no timetable (BS-3).
extension PupilDay {
    /// Whether he learns on this day although no timetable lists his lessons.
    package var hasUnlistedLessons: Bool { lessons.isEmpty && learning?.routine != nil && learning?.hasLessons == true }

    /// Whether he has lessons, listed or not.
    package var isTaught: Bool { !lessons.isEmpty || hasUnlistedLessons }

    /// When his unlisted lessons begin; nil if the school has not said, and then he is never missing.
    var usualStart: TimeOfDay? { hasUnlistedLessons ? learning?.routine?.start : nil }

    /// The hours within which his unlisted lessons lie, up to the last bell of his shift; nil if the bells do not say.
    var unlistedHours: SchoolTimetable.Bell? {
        guard hasUnlistedLessons, let starts = usualStart ?? classBells.values.map(\.starts).min(),
            let ends = classBells.values.map(\.ends).max(), starts < ends
        else { return nil }
        return SchoolTimetable.Bell(starts: starts, ends: ends)
    }

    /// When his lessons end; nil if he has none. Unlisted ones last until his shift's last bell, or else as long as they possibly can.
    package var lessonsEndAt: TimeOfDay? {
        hasUnlistedLessons ? unlistedHours?.ends ?? learning?.routine?.latestEnd : lessons.map(\.ends).max()
    }

    /// Whether a note covers the lesson that is on at a time or comes next. Without bells, a note from the morning counts.
    func isExcusedFromUnlistedLesson(at time: TimeOfDay) -> Bool {
        let begun: TimeOfDay = max(time, usualStart ?? time)
        let number: Int? = classBells.filter { begun < $0.value.ends }.keys.min() ?? classBells.keys.max()
        return notes.contains { note in number.map { note.term.takesIn($0, on: day) } ?? (note.term.firstLesson ?? 1 <= 1) }
    }

    /// Returns where he is when nothing has seen him.
    func unseenPlaceWithoutTimetable(at time: TimeOfDay) -> Place {
        if isExcusedFromUnlistedLesson(at: time) { return .excused }
        return usualStart.map { gatesWouldTell(dueAt: $0, at: time) } == true ? .missing : .unknown
    }
}

extension AbsenceNote {
    /// Returns the confirmed notes for whole days that reach into some days, each with only the days that hold.
    package static func confirmedWholeDays(of pupils: [UUID], within days: ClosedRange<Day>, in tx: borrowing Transaction) throws
        -> [AbsenceNote]
    {
        try standingOrRestricted(of: pupils, from: days.lowerBound, to: days.upperBound, in: tx).compactMap(\.held)
            .filter { $0.state == .confirmed && $0.term.isWholeDays }
    }
}
