import Foundation
import Kernel
import Web

/// The fields of the form in which a lesson is written down.
package struct LessonInputs: Inputs {
    /// The pupils' cells, which the journal of a club has too.
    struct Cells: Inputs {
        /// The field of one cell, whose text ``CellEntry`` parses.
        /// It is named `cell-<pupil>`, or with the position of an additional work, `cell-2-<pupil>`.
        private let cell = Input.line("cell-{row}", maximumLength: CellEntry.longestComment + 100)
            .explained(.tr("The comment is too long.")).or("")
        private let was = Input.text("was-{row}", maximumLength: 500).optional

        func cell(_ pupil: UUID, place: Int = LessonWork.first) -> Input<String> {
            cell.row(place == LessonWork.first ? pupil.text : "\(place)-\(pupil.text)")
        }

        /// The hidden field with what a cell or another field said when the page was made.
        func was(_ field: String) -> Input<String?> { was.row(field.hasPrefix("cell-") ? String(field.dropFirst(5)) : field) }

        /// Returns the pupil and the work's position of every cell in a submitted form.
        func owners(in reader: FormReader) -> [(pupil: UUID, place: Int)] {
            reader.rows(of: cell).compactMap { row in
                if let pupil = UUID(uuidString: row) { return (pupil, LessonWork.first) }
                guard let place = Int(row.prefix(1)), LessonWork.places.contains(place), row.dropFirst().hasPrefix("-"),
                    let pupil = UUID(uuidString: String(row.dropFirst(2)))
                else { return nil }
                return (pupil, place)
            }
        }

        /// Whether a field's submitted value differs from what the page showed.
        /// An untouched field is not saved: somebody else may have written there.
        func isChanged<Value>(_ input: Input<Value>, in reader: FormReader) -> Bool {
            reader.sentText(of: input).map { $0 != reader.sentText(of: was(input.name)) } ?? false
        }
    }

    /// One work of the lesson; the fields of the first have the plain names.
    struct Work: Inputs {
        let place: Int
        let title: Input<String?>
        /// The work's weight, in tenths.
        let weight: Input<Int?>
        /// The most points. A form that has them means points by a number in this work's cells.
        let points: Input<Int?>

        init(place: Int) {
            let ending = place == LessonWork.first ? "" : "-\(place)"
            let error = Phrase.tr("From 0 to 10, such as 1.5.")
            self.place = place
            title = Input.line("work\(ending)", .tr("What the marks are for"), maximumLength: 200).assisted(suggestions: "kinds").optional
            weight =
                Input.line("weight\(ending)", .tr("Weight"), maximumLength: 4).assisted(inputMode: "decimal").explained(error)
                .converted(error, read: { LessonWork.tenths($0) }, written: { LessonWork(tenths: $0).weightText }).optional
            points = Input.whole("points\(ending)", .tr("Points out of"), in: 2...999).optional
        }

        /// Returns this work as stored in a lesson. The first work exists even before the lesson is recorded.
        func stored(in lesson: WrittenLesson?) -> LessonWork? { lesson?.works[place] ?? (place == LessonWork.first ? LessonWork() : nil) }

        func fields(_ lesson: WrittenLesson?, _ form: FormRenderer) -> [Field] {
            let work = stored(in: lesson)
            guard place != LessonWork.first else { return [form.field(title, work?.title), form.field(weight, work?.tenths)] }
            return [
                form.field(title, work?.title, label: form.visit.tr("What work %@ is", place)),
                form.field(weight, work?.tenths, label: form.visit.tr("Weight %@", place)),
            ]
        }
    }

    static let dueError = Phrase.tr("A day after the lesson, or nothing: then it is due in the next one.")

    /// The gradebook's subject, needed to show the page again after a refused form.
    let subject = Input.storedName("subject").optional
    let lesson: NamedLesson.Fields = NamedLesson.inputs
    let topic = Input.line("topic", .tr("Topic"), maximumLength: 500).optional
    let homework = Input.line("homework", .tr("Homework"), maximumLength: 500).optional
    /// «Не задано»: the teacher says that there is no homework. It fills only an empty field, so it never replaces a task.
    let nothingSet: Input<Bool> = Input.yesWhenSent("nothing-set", value: "1")
    let due = Input.day("due", .tr("Due on")).explained(dueError).optional
    let minutes = HomeworkMinutes.input
    let task: LessonTaskForm.Fields = LessonTaskForm.inputs
    let offer = PlanOffer.inputs
    let works = LessonWork.places.map { Work(place: $0) }
    let cells = Cells()
    /// Sent by the table's script, which writes points out, so that a bare number in a cell is a mark.
    let isSpelled: Input<Bool> = Input.yesWhenSent("spelled", value: "1")
    /// Sent with entries that were typed for another lesson, which is not held.
    let isCarried: Input<Bool> = Input.yesWhenSent("carried", value: "1")
    let early = EarlyMarks.inputs
    /// «Все были»: the teacher says that every pupil without an absence is in the lesson.
    let allPresent = Input.yesWhenSent("all-present", value: "1")
    /// With «Все были»: the pupils whom the page named as absent, and when it was read.
    let away: Input<[UUID]> = KeypadInputs.away
    let shown: Input<Int?> = KeypadInputs.shown
    /// Leads back to the lesson's keypad instead of the gradebook.
    let fromKeypad = Input.yesWhenSent("keypad", value: "1")
    /// The teacher's choice in an edit conflict: his own value or the other person's. `{row}` is the field's name.
    let choice = Input.choice("take-{row}", among: [("mine", true, nil), ("theirs", false, nil)]).many

    /// The names of the fields about the lesson as a whole and about its works.
    var names: [String] { [topic.name, homework.name, due.name] + works.flatMap { [$0.title.name, $0.weight.name] } }

    /// Returns the raw submitted text of the lesson's fields, works and cells, by field name.
    func sentTexts(_ reader: FormReader) -> [String: String] {
        var texts: [String: String] = [:]
        func add<Value>(_ input: Input<Value>) { texts[input.name] = reader.sentText(of: input) }
        add(topic)
        add(homework)
        add(due)
        add(minutes)
        for work in works {
            add(work.title)
            add(work.weight)
        }
        for (pupil, place) in cells.owners(in: reader) { add(cells.cell(pupil, place: place)) }
        return texts
    }

    /// Returns the fields for topic, homework and due day, then those of the works at `places`.
    func fields(_ lesson: WrittenLesson?, works places: ClosedRange<Int>, _ form: FormRenderer) -> [Field] {
        [form.field(topic, lesson?.topic), form.field(homework, lesson?.homework), form.field(due, lesson?.due)]
            + works.filter { places.contains($0.place) }.flatMap { $0.fields(lesson, form) }
    }
}
