import Directory
import Foundation
import Kernel
import Web

extension DiaryReading {
    /// Returns the pupil's marks in a lesson, with the links to their history and to the teacher.
    func marks(_ cells: LessonCells?, in lessonID: UUID, _ lesson: WrittenLesson?, id: String, _ visit: Visit) -> [DiaryPage.Mark] {
        guard let cells else { return [] }
        let teacher: String? = lesson.flatMap { MessageToTeacher.address(of: $0.subject, to: child, powers, visit) }
        let history: String = MarkStory.address(of: child.id, lesson: lessonID)
        return DiaryPage.Mark.all(cells, lesson, id: id, history: history, teacher: teacher, visit)
    }
}

extension DiaryPage.Mark {
    /// Returns a pupil's marks in a lesson, one per graded work, with a shared note that says what they are for.
    ///
    /// - Parameters:
    ///   - id: the HTML ID of the note.
    ///   - history: the address of the page with the history of the lesson's marks.
    ///   - teacher: the address of a new message to the lesson's teacher.
    static func all(
        _ cells: LessonCells, _ lesson: WrittenLesson?, id: String, history: String, teacher: String?, _ visit: Visit
    ) -> [DiaryPage.Mark] {
        let given = Set(cells.marks.keys).union(cells.owed.keys).sorted().map {
            place -> (value: String, previous: String?, isGiven: Bool, words: String, hasCorner: Bool) in
            let mark = cells.marks[place]
            let due = cells.owed[place].map { owed in
                owed.words(visit)
            }
            return (
                value: mark?.value ?? cells.owed[place]?.sign ?? "", previous: mark?.previous, isGiven: mark != nil,
                words: [lesson?.works[place]?.title, mark?.comment, mark == nil ? due : nil].compactMap(\.self).joined(separator: ". "),
                hasCorner: mark?.comment != nil || LessonWork.isTelling(lesson?.works[place]?.title)
            )
        }
        let note =
            given.count == 1
            ? given[0].words
            : given.map { [$0.value, $0.words].filter { !$0.isEmpty }.joined(separator: ": ") }.joined(separator: "; ")
        let isOwed: Bool = cells.owed.contains { $0.value.isPoint && cells.marks[$0.key] == nil }
        return given.map { mark in
            DiaryPage.Mark(
                value: MarkValue.plain(mark.value), shown: mark.value, previous: mark.previous.map(MarkValue.plain),
                previousShown: mark.previous, isTwo: MarkValue.hasFailing(mark.value), note: note.isEmpty ? nil : note,
                noteID: id, history: mark.isGiven ? history : nil, hasCorner: mark.hasCorner, teacher: teacher,
                legend: isOwed ? OwedMark.legend(visit) : nil)
        }
    }
}
