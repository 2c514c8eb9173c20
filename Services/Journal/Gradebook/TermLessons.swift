import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What stands in a gradebook beside the open lesson: all lessons of its term that are written down or have been, in their order.
struct TermLessons: Sendable {
    struct Lesson: Sendable {
        let id: UUID
        let day: Day
        let number: Int
        /// Nil while nobody has written anything about it.
        let written: WrittenLesson?
        /// Of its works; a lesson that is not written down has room for the first.
        let places: [Int]

        init(id: UUID, day: Day, number: Int, written: WrittenLesson?) {
            (self.id, self.day, self.number, self.written) = (id, day, number, written)
            places = written.map { $0.works.keys.sorted() } ?? [LessonWork.first]
        }
    }

    /// The open lesson, where it is written down among those of the term.
    let open: WrittenLesson?
    let before: [Lesson]
    let after: [Lesson]

    var all: [Lesson] { before + after }

    static let none = TermLessons(open: nil, before: [], after: [])
}

extension TermLessons {
    /// - Parameter own: whether a lesson of the timetable stands in this gradebook.
    init(
        around open: LessonKey, _ subject: String, _ learners: Learners, _ timetable: SchoolTimetable, _ visit: Visit,
        where own: (SchoolTimetable.Slot) -> Bool, in transaction: borrowing Transaction
    ) throws {
        let term = StudyPeriods(timetable.calendar, grade: learners.home.name.grade, today: visit.today).period(on: open.day)
        let written = try WrittenLesson.held(
            open.classID, group: open.groupID, subject: subject, from: timetable.calendar.notBeforeHorizon(term.starts), to: term.ends,
            in: transaction)
        var lessons = written.map { Lesson(id: $0.id, day: $0.day, number: $0.number, written: $0) }
        let known = Set(written.map(\.id))
        let last = min(term.ends, visit.today)
        for day in term.firstDay <= last ? Array(term.firstDay...last) : [] {
            for slot in timetable.slots(of: open.classID, on: day) where own(slot) {
                let id = slot.key(in: open.classID, on: day).lessonID
                if !known.contains(id) { lessons.append(Lesson(id: id, day: day, number: slot.number, written: nil)) }
            }
        }
        let openID = open.lessonID
        self.open = written.first { $0.id == openID }
        lessons.removeAll { $0.id == openID }
        lessons.sort { ($0.day, $0.number) < ($1.day, $1.number) }
        before = lessons.filter { ($0.day, $0.number) < (open.day, open.number) }
        after = lessons.filter { ($0.day, $0.number) >= (open.day, open.number) }
    }
}
