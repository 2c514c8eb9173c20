import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The term's other lessons that a gradebook shows beside the open one: those recorded or already held, in order.
struct TermLessons: Sendable {
    struct Lesson: Sendable {
        let id: UUID
        let day: Day
        let number: Int
        /// Nil while nobody has written anything about it.
        let written: WrittenLesson?
        /// The positions of the lesson's works; just the first for a lesson that is not recorded.
        let places: [Int]

        init(id: UUID, day: Day, number: Int, written: WrittenLesson?) {
            (self.id, self.day, self.number, self.written) = (id, day, number, written)
            places = written.map { $0.works.keys.sorted() } ?? [LessonWork.first]
        }
    }

    /// The open lesson's record; nil if it is not among the term's recorded lessons.
    let open: WrittenLesson?
    let before: [Lesson]
    let after: [Lesson]

    /// The recorded ones, the open one too.
    var written: [WrittenLesson] { (before.map(\.written) + [open] + after.map(\.written)).compactMap(\.self) }

    static let none = TermLessons(open: nil, before: [], after: [])
}

extension TermLessons {
    /// - Parameter own: whether a lesson of the timetable stands in this gradebook.
    init(
        around open: LessonKey, _ subject: String, _ learners: Learners, _ timetable: SchoolTimetable, _ visit: Visit,
        where own: (SchoolTimetable.Slot) -> Bool, in transaction: borrowing Transaction
    ) throws {
        let term = learners.period(on: open.day, today: visit.today)
        let written = try WrittenLesson.held(
            open.classID, group: open.groupID, subject: subject, from: timetable.calendar.notBeforeHorizon(term.starts), to: term.ends,
            in: transaction
        ).filter { !timetable.isDropped($0.id, of: learners.id, on: $0.day) }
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
