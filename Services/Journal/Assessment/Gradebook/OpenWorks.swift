import Foundation
import Kernel
import Web

/// The columns and fields for additional graded works, on the page of the open lesson.
struct OpenWorks: Encodable, Sendable, Equatable {
    /// A pupil's cell for one additional work.
    struct Cell: Encodable, Sendable, Equatable {
        let field: String
        let wasField: String
        let was: String
        let value: String
        /// The label for screen readers, which names the pupil and the work.
        let label: String
        let isLong: Bool
        let isWrong: Bool
    }

    struct Cells: Encodable, Sendable, Equatable {
        let cells: [Cell]
    }

    /// What stands above a column.
    struct Head: Encodable, Sendable, Equatable {
        let sign: String
        let title: String
    }

    /// The headings of the open lesson's columns; empty if it has only one.
    let heads: [Head]
    let hasSeveral: Bool
    /// The fields for the title and weight of each additional work.
    let fields: [Field]
    /// The fields for adding a work; empty if the lesson has the maximum.
    let adding: [Field]
    let mayAdd: Bool
    /// Whether a new work was typed into a form that was refused.
    let isAdding: Bool
    /// The usual titles of works, offered as suggestions.
    let kinds: [String]

    /// - Parameter places: the positions of the works that have a column.
    init(_ places: [Int], _ lesson: WrittenLesson?, _ form: FormRenderer) {
        func fields(_ place: Int) -> [Field] { GradebookForm.inputs.works.first { $0.place == place }?.fields(lesson, form) ?? [] }
        heads =
            places.count == 1
            ? []
            : places.map { place in
                let work = lesson?.works[place]
                return Head(sign: work?.kind?.rawValue ?? "\(place)", title: work?.title ?? "")
            }
        hasSeveral = places.count > 1
        kinds = WorkKind.allCases.map(\.title)
        self.fields = places.dropFirst().flatMap(fields)
        adding = LessonWork.places.first { !places.contains($0) }.map(fields) ?? []
        mayAdd = !adding.isEmpty
        isAdding = adding.contains { !$0.value.isEmpty || $0.wrong != nil }
    }

    /// The places of the lesson's stored works and of the works that the form has cells for.
    static func places(of lesson: WrittenLesson?, _ typed: FormReader?) -> [Int] {
        let named = typed.map { GradebookForm.inputs.cells.owners(in: $0).map(\.place) } ?? []
        return Set(named).union(lesson?.works.keys.map(\.self) ?? []).union([LessonWork.first]).sorted()
    }

    /// Whether a field about the lesson stands on the page.
    func shows(_ field: String) -> Bool {
        guard field.contains("-") else { return true }
        return (fields + adding).contains { $0.name == field }
    }
}
