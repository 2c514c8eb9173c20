import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The whole text of one cell, which the gradebook's table sends as a press when the teacher leaves the cell.
struct TypedCell {
    let pupil: UUID
    let place: Int
    let entry: CellEntry
    /// What the cell holds before the press.
    let stored: CellEntry
    private let lesson: KeypadLesson
    private let reader: FormReader

    /// Reads the cell by the rules of the lesson's form.
    init(_ reader: FormReader, in lesson: KeypadLesson) throws {
        let visit: Visit = reader.visit
        let day: Day = lesson.key.day
        guard let pupil = reader[PressKey.inputs.pupil] else { throw PressKey.Refusal(text: visit.tr("Choose a pupil first.")) }
        guard lesson.learners.pupils.contains(where: { $0.id == pupil }) else {
            // The table lists the pupils of its open lesson beside all the others.
            guard lesson.learners.roll.pupils(from: day - 366, to: day + 366).contains(pupil) else { throw Problem.notFound }
            throw PressKey.Refusal(text: visit.tr("The pupil is not on the list of this lesson."))
        }
        var typed: LessonEntries = LessonEntries(reader, on: day, by: lesson.rules)
        if reader[PressKey.inputs.isLiteral] == true, let meanings = typed.unclearLateness(of: pupil, known: lesson.cells) {
            let field: String = PressKey.inputs.cells.cell(pupil).name
            throw PressKey.Refusal(
                text: visit.tr("Minutes or a mark?"),
                again: (visit.tr("Late by %@ min", meanings.number), [field: meanings.asMinutes]),
                both: (visit.tr("Late, with the mark %@", meanings.number), [field: meanings.asMark]))
        }
        typed.check(by: lesson.marking, known: lesson.cells, visit)
        guard typed.errors.messages.isEmpty else { throw typed.errors }
        guard case .place(let place) = try reader.read(PressKey.inputs.work), lesson.works[place] != nil,
            let entry = typed.cells[place]?[pupil]
        else { throw PressKey.Refusal(text: visit.tr("This lesson has no such work. Reload the page.")) }
        self.pupil = pupil
        self.place = place
        self.entry = lesson.notes.explain([pupil: entry])[pupil] ?? entry
        self.stored = lesson.cell(of: pupil, place: place)
        self.lesson = lesson
        self.reader = reader
    }

    /// Whether the cell says this already, as it does when the lesson's form has overtaken the press.
    var isStored: Bool { lesson.home.asStored([pupil: entry])[pupil] == stored }

    /// Whether the teacher only goes on typing what her last press began: «5», then «5-» or «5 у доски».
    var isCompletion: Bool {
        guard reader[PressKey.inputs.completes] == true, let last = ownPresses.last else { return false }
        return !last.isUndone && last.became == stored && entry.text.hasPrefix(stored.text)
    }

    private var ownPresses: [LessonPress] { lesson.presses.filter { $0.pupil == pupil && $0.place == place } }

    /// Throws a refusal that lets the teacher choose, unless the cell holds what she saw or what a press queued before this one left.
    /// What she has written from another device meanwhile is a conflict too.
    func checkSeen(in tx: borrowing Transaction) throws {
        let inputs: KeypadInputs = PressKey.inputs
        let visit: Visit = reader.visit
        let earlier: [UUID] = reader[inputs.after] ?? []
        let seen: String = reader[inputs.seen] ?? ""
        guard stored.text != seen, !ownPresses.contains(where: { earlier.contains($0.token) && $0.left == stored }) else { return }
        let name: String = lesson.name(of: pupil)
        if reader[inputs.isCarried] == true, stored != .empty {
            let cell: OccupiedCell = OccupiedCell(stored: stored, wanted: entry)
            let field: String = inputs.cells.cell(pupil, place: place).name
            throw cell.refusal(of: name, seen: inputs.seen.name, keeping: cell.both.map { ($0, [field: $0.text]) }, visit)
        }
        var text: String = OccupiedCell.changed(to: stored, of: name, visit)
        // An absence has no known writer.
        if stored.attendance == .present,
            let writer = try LastWriters.of(lesson.key.lessonID, in: tx).byField[inputs.cells.cell(pupil, place: place).name]
        {
            text += " \(visit.tr("Changed by")) \(writer.name), \(visit.format.moment(writer.at, now: visit.now))."
        }
        let button: String = entry == .empty ? visit.tr("Erase") : visit.tr("Write «%@»", entry.text)
        throw PressKey.Refusal(text: text, again: (button, [inputs.seen.name: stored.text]), isConflict: true)
    }
}
