import Foundation
import Kernel
import Web

/// Merges the form of a lesson with what is stored now, for others may have written there since the page was made.
struct LessonMerge {
    private let inputs = GradebookForm.inputs
    private let reader: FormReader
    /// The conflicting fields for which the teacher has not chosen a version.
    private(set) var undecided: Set<String> = []

    /// - Parameter reader: a form that ``LessonEntries`` has validated without errors.
    init(_ reader: FormReader) { self.reader = reader }

    /// Whether a field's typed value should replace the stored one, `now`. A conflict is added to ``undecided``.
    mutating func isWanted(_ field: String, now: String) -> Bool {
        switch reader.form.edit(of: field, was: inputs.cells.was(field).name, choice: inputs.choice.row(field).name, now: now) {
        case .nothing: return false
        case .write: return true
        case .conflict:
            undecided.insert(field)
            return false
        }
    }

    /// Returns the value to store for a field: the typed one if it is to be written, otherwise `now`.
    mutating func value<Value: Equatable>(of input: Input<Value?>, now: Value?) -> Value? {
        let typed: Value? = reader[input]
        return typed != now && isWanted(input.name, now: input.text(of: now, for: reader.visit)) ? typed : now
    }

    /// Returns the lesson's works after the merge, by position.
    ///
    /// A work that gets its first title takes the usual weight of its kind, unless the teacher typed another (MK-5).
    mutating func works(of lesson: WrittenLesson?) -> [Int: LessonWork] {
        var works: [Int: LessonWork] = [:]
        for input in inputs.works {
            let old = input.stored(in: lesson)
            let title = value(of: input.title, now: old?.title)
            let tenths = value(of: input.weight, now: old?.tenths)
            guard title != nil || old != nil else { continue }
            var work = LessonWork(title: title)
            let usual = work.kind?.tenths ?? 10
            let isUntouched = reader.has(input.weight) && !inputs.cells.isChanged(input.weight, in: reader)
            let isNamedNow = old?.title == nil && title != nil
            work.tenths = isNamedNow && isUntouched ? usual : tenths ?? usual
            works[input.place] = work
        }
        return works
    }
}
