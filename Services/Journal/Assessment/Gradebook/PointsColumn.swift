import Foundation
import Postgres
import Web

/// The field that makes a work's column one of points, as in «из 25».
struct PointsColumn: Encodable, Sendable, Equatable {
    let field: Field
    let wasField: String
    let was: String

    init(place: Int, named isNamed: Bool, _ lesson: WrittenLesson?, _ typed: FormReader?, _ errors: FieldErrors, _ visit: Visit) {
        let input: Input<Int?> = LessonInputs.Work(place: place).points
        let cells: LessonInputs.Cells = GradebookForm.inputs.cells
        let isTyped: Bool = typed.map { cells.isChanged(input, in: $0) } ?? false
        let form: FormRenderer = FormRenderer(for: visit, typed: isTyped ? typed?.form : nil, errors: errors)
        let label: String? = isNamed ? visit.tr("Points out of, work %@", place) : nil
        field = form.field(input, lesson?.maximumPoints[place], label: label)
        wasField = cells.was(input.name).name
        was = input.text(of: lesson?.maximumPoints[place], for: visit)
    }

    /// Stores the most points of a recorded work; nil makes its column one of marks.
    static func store(_ maximum: Int?, place: Int, of lesson: UUID, in tx: borrowing Transaction) throws {
        if place == LessonWork.first {
            try tx.execute("update lesson set maximum_points = \(maximum) where id = \(lesson)")
        } else {
            try tx.execute("update further_work set maximum_points = \(maximum) where lesson_id = \(lesson) and place = \(place)")
        }
    }

    /// Stores the fields that a lesson's form has changed.
    static func save(_ reader: FormReader, of lesson: UUID, in tx: borrowing Transaction) throws {
        let inputs: LessonInputs = GradebookForm.inputs
        for work in inputs.works where inputs.cells.isChanged(work.points, in: reader) {
            try store(reader[work.points], place: work.place, of: lesson, in: tx)
        }
    }
}
