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
        /// Whether it was cancelled after something had been written about it.
        var isCancelled: Bool = false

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
    init(around open: LessonKey, _ subject: String, _ learners: Learners, _ visit: Visit, in transaction: borrowing Transaction) throws {
        let timetable = learners.timetable
        let term = learners.period(on: open.day, today: visit.today)
        let first = timetable.calendar.notBeforeHorizon(term.starts)
        let openID = open.lessonID
        try transaction.prefetch([
            WrittenLesson.heldQuery(open.classID, group: open.groupID, subject: subject, from: first, to: term.ends),
            WrittenLesson.query(openID),
        ])
        let written = try WrittenLesson.held(
            open.classID, group: open.groupID, subject: subject, from: first, to: term.ends, in: transaction
        ).filter { !timetable.isDropped($0.id, of: learners.id, on: $0.day) }
        var lessons = written.map { Lesson(id: $0.id, day: $0.day, number: $0.number, written: $0) }
        let changes: [LessonChange] = first <= term.ends ? timetable.changes(heldWithin: first...term.ends) : []
        let cancelled: Set<UUID> = Set(changes.filter(\.isCancelled).map(\.heldID))
        for index in lessons.indices { lessons[index].isCancelled = cancelled.contains(lessons[index].id) }
        let known = Set(written.map(\.id))
        let last = min(term.ends, visit.today)
        let scheduled: [LessonKey] = term.firstDay <= last ? learners.scheduled(subject, within: term.firstDay...last) : []
        for key in scheduled where key.groupID == learners.part && !known.contains(key.lessonID) {
            lessons.append(Lesson(id: key.lessonID, day: key.day, number: key.number, written: nil))
        }
        self.open = written.first { $0.id == openID }
        lessons.removeAll { $0.id == openID }
        lessons.sort { ($0.day, $0.number) < ($1.day, $1.number) }
        before = lessons.filter { ($0.day, $0.number) < (open.day, open.number) }
        after = lessons.filter { ($0.day, $0.number) >= (open.day, open.number) }
    }
}
