import Events
import Foundation
import Kernel

/// Decides for which lessons of a class a teacher is expected to set homework. The check of gradebooks and families' lists share it.
struct HomeworkExpectation: Sendable {
    /// A lesson of the timetable with the one before it in its gradebook.
    struct Lesson: Sendable {
        let slot: SchoolTimetable.Slot
        /// Nil if the gradebook has had no lesson in this school year, or none for four weeks.
        let previousDay: Day?
        let isExpected: Bool
    }

    /// From this grade on homework is also set over a weekend (KT-7).
    static let firstGradeWithWeekends: Int = 7
    /// The weight, in tenths, from which a lesson's first work takes the place of its homework.
    static let majorWorkTenths: Int = 20
    /// How many days back the previous lesson is looked for.
    private static let reach: Int = 28

    private let schoolClass: UUID
    private let timetable: SchoolTimetable
    private let subjects: SubjectSettings

    init(of schoolClass: UUID, _ snapshot: TimetableSnapshot) {
        self.schoolClass = schoolClass
        timetable = snapshot.timetable(only: schoolClass)
        subjects = snapshot.subjects
    }

    /// Whether a subject has homework at all.
    static func isExpected(in subject: String, of kind: SubjectKind) -> Bool { kind.hasAverage && SubjectHabits.hasHomework(subject) }

    /// Whether a lesson should set homework for the next one of its subject in the same period.
    /// A weekend excuses only what is due on Monday. After a Monday off, the holiday excuses what is due on the first school day.
    static func isExpected(from given: Day, for due: Day, grade: Int, _ holidays: [SchoolCalendar.Holidays]) -> Bool {
        grade > 1 && (grade >= firstGradeWithWeekends || due.weekday != 1)
            && !holidays.contains { given < $0.last && $0.first < due }
    }

    /// Returns the lessons that the class and its groups hold on a day.
    func lessons(on day: Day) -> [Lesson] {
        let slots: [SchoolTimetable.Slot] = timetable.slots(of: schoolClass, on: day)
        guard !slots.isEmpty else { return [] }
        let calendar: SchoolCalendar = timetable.calendar
        let grade: Int = timetable.grades[schoolClass] ?? 0
        let holidays: [SchoolCalendar.Holidays] = timetable.holidays(of: schoolClass, inYearWith: day)
        let termStarts: Day? = calendar.term(on: day, grade: grade)?.starts
        return zip(slots, previousDays(of: slots, before: day)).map { slot, previous in
            guard let previous else { return Lesson(slot: slot, previousDay: nil, isExpected: false) }
            let isExpected: Bool =
                previous >= termStarts ?? previous && Self.isExpected(from: previous, for: day, grade: grade, holidays)
                && Self.isExpected(in: slot.subject, of: subjects.kind(of: slot.subject, grade: grade, on: day))
            return Lesson(slot: slot, previousDay: previous, isExpected: isExpected)
        }
    }

    /// Returns the lessons of a day that one pupil attends.
    func lessons(of pupil: UUID, on day: Day, _ groups: OwnGroups) -> [Lesson] {
        lessons(on: day).filter { groups.learns(pupil, in: $0.slot.part, $0.slot.subject, of: schoolClass, on: day, by: timetable) }
    }

    private func previousDays(of slots: [SchoolTimetable.Slot], before day: Day) -> [Day?] {
        var found: [Day?] = slots.map { _ in nil }
        for distance in 1...Self.reach {
            let earlier: Day = day - distance
            // Before the change of year the class had other pupils.
            guard found.contains(nil), !timetable.calendar.hasTurned(after: earlier, by: day) else { break }
            let held: [SchoolTimetable.Slot] = timetable.slots(of: schoolClass, on: earlier)
            for (index, slot) in slots.enumerated() where found[index] == nil {
                if held.contains(where: { $0.part?.id == slot.part?.id && $0.subject == slot.subject }) { found[index] = earlier }
            }
        }
        return found
    }
}
