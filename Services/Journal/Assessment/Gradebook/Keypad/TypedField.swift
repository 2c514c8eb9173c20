import Events
import Foundation
import Kernel
import Postgres
import Web

/// A lesson's topic or homework, or a column's most points, which a page sends as a press when the teacher leaves the field.
struct TypedField {
    enum Name: String, CaseIterable, Sendable {
        case topic, homework, points
    }

    let name: Name
    /// The position of the work whose points it sets.
    let place: Int
    /// Nil empties the field.
    let text: String?
    /// Whether the lesson says this already, as it does when the press is repeated.
    let isStored: Bool

    /// Reads and checks the field by the rules of the lesson's form.
    ///
    /// - Throws: ``PressKey/Refusal`` or `FieldErrors`.
    init(_ reader: FormReader, in lesson: KeypadLesson, _ tx: borrowing Transaction) throws {
        let inputs: KeypadInputs = PressKey.inputs
        let form: LessonInputs = GradebookForm.inputs
        let visit: Visit = reader.visit
        guard let name = reader[inputs.field], reader.has(inputs.text) else { throw Problem.badRequest }
        guard case .place(let place) = try reader.read(inputs.work), lesson.works[place] != nil else {
            throw PressKey.Refusal(text: visit.tr("This lesson has no such work. Reload the page."))
        }
        func read<Value>(_ input: Input<Value?>, _ typed: String) throws -> Value? {
            try FormReader(Form(values: [input.name: [typed]]), for: visit).read(input)
        }
        func tidied(_ typed: String) throws -> String? {
            switch name {
            case .topic: try read(form.topic, typed)
            case .homework: try read(form.homework, typed)
            case .points: try read(LessonInputs.Work(place: place).points, typed).map { "\($0)" }
            }
        }
        let stored: String? =
            switch name {
            case .topic: lesson.written?.topic
            case .homework: lesson.written?.homework
            case .points: lesson.written?.maximumPoints[place].map { "\($0)" }
            }
        self.name = name
        self.place = place
        let sent: String = try reader.read(inputs.text)
        text = try tidied(sent)
        isStored = text == stored
        guard !isStored else { return }
        // An imported text may have line breaks, which the page's field drops.
        let known: [String] = [reader[inputs.seen] ?? ""] + (reader[inputs.earlierTexts] ?? [])
        guard known.contains(where: { $0.filter { !$0.isWhitespace } == (stored ?? "").filter { !$0.isWhitespace } }) else {
            let occupied: String? = reader[inputs.isCarried] == true ? stored.map { visit.tr("This lesson has «%@» already.", $0) } : nil
            throw PressKey.Refusal(
                text: occupied ?? stored.map { visit.tr("This lesson was changed meanwhile: the field says «%@» now.", $0) }
                    ?? visit.tr("This lesson was changed meanwhile: the field is empty now."),
                again: (text == nil ? visit.tr("Erase") : visit.tr("Write mine"), [inputs.seen.name: stored ?? ""]), isConflict: true)
        }
        guard name == .homework, text == nil else { return }
        let task: LessonTask = try LessonTask.of(lesson.key.lessonID, at: lesson.learners.school, in: tx)
        if task.hasSubmissions {
            throw PressKey.Refusal(text: visit.tr("Pupils have handed in this homework: it can be edited but not erased."))
        }
        if !task.files.isEmpty {
            throw PressKey.Refusal(text: visit.tr("This homework has files. To erase it with them, save the lesson with its button."))
        }
    }

    /// Writes what ``RecordLesson`` leaves out: the points, and whether homework is to be handed in.
    func finish(in lesson: KeypadLesson, _ tx: borrowing Transaction) throws {
        let id: UUID = lesson.key.lessonID
        if name == .points { try PointsColumn.store(text.flatMap { Int($0) }, place: place, of: id, in: tx) }
        guard name == .homework, HomeworkText.isTask(text) != HomeworkText.isTask(lesson.written?.homework) else { return }
        let task: LessonTask = try LessonTask.of(id, at: lesson.learners.school, in: tx)
        let tick: HandInTick = HandInTick(lesson.key, lesson.slot.subject, due: task.due, lesson.learners)
        let isTicked: Bool = HomeworkText.isTask(text) && (task.schoolTakesWork ? tick.isUsual() : task.needsSubmission)
        if isTicked != task.needsSubmission { try tx.execute("update lesson set needs_submission = \(isTicked) where id = \(id)") }
    }
}
