import Foundation
import Kernel

extension SchoolTimetable {
    /// The last grade of primary school, where one teacher may lead two grades in one room.
    private static let lastPrimaryGrade: Int = 4

    /// Returns when a class has a weekly lesson on the first day, from `first` on, on which that weekday is taught.
    ///
    /// Short days are left out of account.
    package func bell(_ number: Int, of schoolClass: UUID, onEvery weekday: Int, from first: Day) -> Bell? {
        let isDated: Bool = !ringing.daysOfChange(for: [schoolClass]).isEmpty
        let day: Day = isDated ? taughtDay(weekday, from: first) ?? first : first
        return ringing.ordinaryBells(of: schoolClass, on: day, following: weekday)[number]
    }

    /// Whether two weekly lessons overlap by their bells in any week: in two shifts the same number is not the same time.
    ///
    /// - Parameter last: the last day on which both are held; nil for the end of the school year.
    func overlap(
        _ one: (number: Int, classes: [UUID]), _ other: (number: Int, classes: [UUID]), onEvery weekday: Int, from first: Day,
        until last: Day? = nil
    ) -> Bool {
        func overlap(on day: Day) -> Bool {
            let bells: [Bell] = [one, other].compactMap { lesson in
                lesson.classes.first.flatMap { ringing.ordinaryBells(of: $0, on: day, following: weekday)[lesson.number] }
            }
            return bells.count == 2 ? bells[0].overlaps(bells[1]) : one.number == other.number
        }
        let changes: [Day] = ringing.daysOfChange(for: one.classes + other.classes).filter { first < $0 }
        guard !changes.isEmpty else { return overlap(on: first) }
        let end: Day = last ?? calendar.studyYear(with: first).upperBound
        let days: [Day] = ([first] + changes).compactMap { taughtDay(weekday, from: $0) }.filter { $0 <= end }
        return (days.isEmpty ? [first] : days).contains(where: overlap(on:))
    }

    /// Returns the first day of a weekday within the terms, from a day on; nil if none is near.
    func taughtDay(_ weekday: Int, from first: Day) -> Day? {
        let nearest: Day = first + (weekday - first.weekday + 7) % 7
        guard !calendar.terms.isEmpty else { return nearest }
        return (0...Self.farthest / 7).lazy.map { nearest + 7 * $0 }.first { calendar.weekday(followedOn: $0) != nil }
    }

    /// Whether classes can form a класс-комплект: different primary grades that one teacher leads in one room, each in its own subject.
    func mayCombine(_ one: [UUID], _ other: [UUID]) -> Bool {
        let first: [Int] = one.compactMap { grades[$0] }
        let second: [Int] = other.compactMap { grades[$0] }
        return !first.isEmpty && !second.isEmpty && Set(first).isDisjoint(with: second)
            && (first + second).allSatisfy { $0 <= Self.lastPrimaryGrade }
    }

    /// Whether two simultaneous lessons sit together, and so take no teacher or room from each other.
    ///
    /// They do in one room, if they have one subject or are those of a класс-комплект.
    func sitTogether(_ one: LessonChange.Content, of classes: [UUID], _ other: LessonChange.Content, of others: [UUID]) -> Bool {
        guard one.rooms == other.rooms else { return false }
        return one.subject == other.subject || one.teachers.contains(where: other.teachers.contains) && mayCombine(classes, others)
    }
}

extension SchoolTimetable.Bell {
    var minutes: Int { ends.minutes - starts.minutes }

    func overlaps(_ other: SchoolTimetable.Bell) -> Bool { starts < other.ends && other.starts < ends }
}

extension TimetableLine {
    var content: LessonChange.Content { LessonChange.Content(subject: subject, teachers: teachers, rooms: rooms) }
}
