import Events
import Foundation
import Kernel
import Web

/// The parsed cells of a lesson's form, with a validation error for each field that cannot be parsed.
struct LessonEntries {
    /// The cells that were changed, by the work's place and pupil.
    private(set) var cells: [Int: [UUID: CellEntry]] = [:]
    private(set) var errors = FieldErrors()
    /// The cells that hold neither a mark nor a sign.
    private var unread: [(pupil: UUID, place: Int)] = []
    /// The cells whose number after «оп» may be minutes or a mark, by pupil.
    private var lateness: [UUID: TypedLateness.Meanings] = [:]

    /// Parses the cells that were changed.
    ///
    /// - Parameters:
    ///   - day: the lesson's day.
    ///   - rules: the assessment rules of the lesson's school.
    ///   - points: the most points of the columns in which a number means points, by the work's place.
    init(_ reader: FormReader, on day: Day, by rules: AssessmentRules, points: [Int: Int] = [:]) {
        let inputs = GradebookForm.inputs.cells
        let visit = reader.visit
        for (pupil, place) in inputs.owners(in: reader) {
            let cell = inputs.cell(pupil, place: place)
            guard inputs.isChanged(cell, in: reader), let typed = reader.read(cell, noting: &errors) else { continue }
            let text: String = points[place].map { WorkPoints.spelled(typed, outOf: $0) } ?? typed
            do throws(CellEntry.Refused) {
                let entry = try CellEntry(text, on: day, by: rules)
                if place != LessonWork.first, entry.attendance != .present {
                    errors[cell] = visit.tr("Who was not there stands in the first column.")
                } else {
                    cells[place, default: [:]][pupil] = entry
                    if entry.attendance == .late { lateness[pupil] = TypedLateness(CellEntry.words(of: text), by: rules)?.meanings }
                }
            } catch {
                if error != .commentTooLong { unread.append((pupil, place)) }
                errors[cell] =
                    switch error {
                    case .absentWithWords: visit.tr("Behind an absence only a mark can stand, as in «н 4».")
                    case .commentTooLong: visit.tr("The comment is too long.")
                    case .column: visit.tr("Several marks in one cell. Give each pupil his own; two marks for one work are written as 4/3.")
                    case .notUnderstood where text.contains(/^[1-5][,б.][1-5]$/):
                        visit.tr("Two marks for one work are written as 5/4. Points are a whole number.")
                    case .notUnderstood where text.contains(/\d\/(\d\d|\dб)|^\d+[,б.]\d/):
                        visit.tr("Points are a whole number that is not above the maximum, as in 17/20.")
                    case .notUnderstood:
                        rules.givesOnes
                            ? visit.tr("A mark from 1 to 5, н, б, у/п or оп.") : visit.tr("A mark from 2 to 5, н, б, у/п or оп.")
                    }
            }
        }
    }

    /// Parses the changed cells, and also validates the changed fields of the lesson itself, such as the topic.
    init(whole reader: FormReader, on day: Day, by rules: AssessmentRules) {
        let inputs = GradebookForm.inputs
        var points: [Int: Int] = [:]
        for work in inputs.works where reader[inputs.isSpelled] != true { points[work.place] = reader[work.points] }
        self.init(reader, on: day, by: rules, points: points)
        var errors = errors
        @discardableResult func changed<Value>(_ input: Input<Value?>) -> Value? {
            inputs.cells.isChanged(input, in: reader) ? reader.read(input, noting: &errors) : nil
        }
        changed(inputs.topic)
        changed(inputs.homework)
        changed(inputs.minutes)
        if let due = changed(inputs.due), due <= day { errors[inputs.due] = LessonInputs.dueError.text(for: reader.visit) }
        for work in inputs.works {
            changed(work.title)
            changed(work.weight)
            changed(work.points)
        }
        self.errors = errors
    }

    /// Returns the two meanings of a pupil's typed «оп 5»; nil for any other text, and if his cell holds that lateness and mark already.
    func unclearLateness(of pupil: UUID, known: [UUID: LessonCells]) -> TypedLateness.Meanings? {
        let stored: CellEntry? = known[pupil]?.entry(of: LessonWork.first)
        return lateness[pupil].flatMap { stored?.attendance == .late && stored?.mark == "\($0.number)" ? nil : $0 }
    }

    /// Adds an error, which gives both spellings, to every cell whose number may be minutes or a mark.
    mutating func checkLateness(known: [UUID: LessonCells], _ visit: Visit) {
        for pupil in lateness.keys {
            guard let meanings = unclearLateness(of: pupil, known: known) else { continue }
            errors[GradebookForm.inputs.cells.cell(pupil)] = visit.tr(
                "Minutes or a mark? Type «%@» for minutes, or «%@» for a mark.", meanings.asMinutes, meanings.asMark)
        }
    }

    /// Adds an error to every cell with a mark that its pupil cannot get. An error in such a pupil's cell never asks for a mark.
    mutating func check(by marking: LessonMarking, known: [UUID: LessonCells], _ visit: Visit) {
        let inputs = GradebookForm.inputs.cells
        for (pupil, place) in unread {
            if let limit = marking.limits[pupil] { errors[inputs.cell(pupil, place: place)] = limit.words(visit) }
        }
        for (place, entries) in cells {
            for (pupil, entry) in entries {
                let now: CellEntry = known[pupil]?.entry(of: place) ?? .empty
                guard let limit = marking.limit(brokenBy: entry, of: pupil, replacing: now) else { continue }
                errors[inputs.cell(pupil, place: place)] = limit.words(visit)
            }
        }
    }
}
