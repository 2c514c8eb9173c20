import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Checks one press on a lesson's keypad by the rules of the gradebook's form. It takes effect once, however often it arrives.
struct PressKey {
    /// Why a press was not recorded.
    struct Refusal: Error, Sendable {
        let text: String
        /// The button that sends the press again, and the fields that it changes; nil where that would not help.
        var again: (title: String, fields: [String: String])?
        /// The button that keeps the stored entry beside the new one, and the fields that it changes.
        var both: (title: String, fields: [String: String])?
        /// The validation errors of the field with the reason for a correction.
        var errors = FieldErrors()
        var isConflict = false

        var status: HTTPResponse.Status { isConflict ? .conflict : .unprocessableContent }

        /// Returns the refusal that an error of a press means, and rethrows any other error.
        static func from(_ error: any Error) throws -> Refusal {
            if let errors = error as? FieldErrors { return Refusal(text: errors.messages.values.sorted().joined(separator: " ")) }
            guard let refusal = error as? Refusal else { throw error }
            return refusal
        }
    }

    static let inputs = KeypadInputs()
    let lesson: KeypadLesson
    let reader: FormReader

    private var inputs: KeypadInputs { Self.inputs }
    private var visit: Visit { reader.visit }

    /// Throws if the press was queued by another user than the one who is signed in.
    static func checkTeacher(of reader: FormReader) throws {
        if let teacher = reader[inputs.teacher], teacher != reader.visit.viewer.personID { throw Problem.notFound }
    }

    static func name(of reader: FormReader) -> LessonPress.Name {
        let token = reader[inputs.token] ?? UUID.v7(at: reader.visit.now)
        // Without scripts a page that comes back by «Back» sends its old token with another key.
        let contents = [
            reader.sentText(of: inputs.key), reader[inputs.pupil]?.text, reader.sentText(of: inputs.work), reader[inputs.comment],
        ]
        return (id: UUID.derived(from: token, contents.map { $0 ?? "" }.joined(separator: "\n")), token: token)
    }

    /// Returns what the press has to write; nil if it has taken effect before.
    ///
    /// - Throws: ``Refusal``.
    func effect(of key: KeypadInputs.Key, in tx: borrowing Transaction) throws -> PressEffect? {
        let name: LessonPress.Name = Self.name(of: reader)
        guard !lesson.presses.contains(where: { $0.id == name.id }) else { return nil }
        guard lesson.lock.mayWrite else { throw Refusal(text: lesson.lock.words(visit) ?? "") }
        var effect: PressEffect
        switch key {
        case .typed:
            effect = try typing(TypedCell(reader, in: lesson), name: name, in: tx)
        case .field:
            let field: TypedField = try TypedField(reader, in: lesson, tx)
            guard !field.isStored else { return nil }
            effect = PressEffect(place: LessonWork.first, cells: [:], field: field)
        case .cell(let key):
            let (pupil, place, work, entry) = try change(by: key)
            try checkSchool(of: pupil, entry, place: place, in: tx)
            effect = PressEffect(place: place, cells: [pupil: entry], work: work, name: name)
            // Erasing a wrong mark must not take a pupil who is there off the fire roll.
            if key == .erase, lesson.isOnlySeen(pupil) { effect.forgotten = [pupil] }
        case .absent:
            effect = PressEffect(place: LessonWork.first, cells: try absences(in: tx), name: name)
        case .present, .here, .back:
            guard lesson.begins <= visit.now else { throw Refusal(text: visit.tr("This lesson has not begun yet")) }
            effect = PressEffect(place: LessonWork.first, cells: [:], name: name, confirmsPresence: key == .present)
            for pupil in try seen(by: key, in: tx) { effect.seen[pupil] = KeypadInputs.shown(in: reader) ?? visit.now }
        case .late:
            effect = PressEffect(place: LessonWork.first, cells: try latenesses(in: tx), name: name)
        case .undo:
            guard let restoring = try undoing() else { return nil }
            effect = restoring
        case .move:
            throw Problem.badRequest
        case .remark:
            throw Refusal(text: visit.tr("Choose a pupil first."))
        }
        if !effect.isStored { try checkReason(for: effect, in: tx) }
        effect.reason = lesson.lock.reason(reader.form)
        return effect
    }

    /// Returns the cell that a key changes and its new content.
    /// `work` is set where the press creates the work or gives it a title.
    private func change(by key: CellKey) throws -> (pupil: UUID, place: Int, work: LessonWork?, entry: CellEntry) {
        guard let pupil = reader[inputs.pupil] else { throw Refusal(text: visit.tr("Choose a pupil first.")) }
        guard lesson.learners.pupils.contains(where: { $0.id == pupil }) else { throw Problem.notFound }
        if let mark = key.mark, !lesson.gives(mark) { throw Refusal(text: visit.tr("This mark is not given in this class.")) }
        let (place, work) = try target(of: key, pupil)
        let now = lesson.cell(of: pupil, place: place)
        let pressed = key == .comment(nil) ? .comment(try reader.read(inputs.comment)) : key
        guard var entry = pressed.applied(to: now) else {
            if let limit = lesson.marking.limits[pupil], limit != .pass { throw Refusal(text: limit.words(visit)) }
            throw Refusal(text: visit.tr("%@ has no mark for this work yet. Give the mark first.", lesson.name(of: pupil)))
        }
        if let limit = lesson.marking.limit(brokenBy: entry, of: pupil, replacing: now) { throw Refusal(text: limit.words(visit)) }
        if case .sign = key { entry = lesson.notes.explain([pupil: entry])[pupil] ?? entry }
        if entry != now { try checkSeen(now, of: pupil, place: place, wanted: entry, key: key) }
        if key.mark != nil, entry.mark != now.mark { try checkBegun() }
        return (pupil, place, work, entry)
    }

    /// Throws a refusal that asks whether a mark is meant for a lesson that has not begun.
    private func checkBegun() throws {
        guard lesson.begins > visit.now, reader[inputs.ahead] != true else { return }
        let question = EarlyMarks.question(when: EarlyMarks.when(lesson.begins, visit), visit)
        throw Refusal(text: question, again: (visit.tr("Yes, save for this lesson"), [inputs.ahead.name: "1"]))
    }

    private func checkSchool(of pupil: UUID, _ entry: CellEntry, place: Int, in tx: borrowing Transaction) throws {
        let stored: CellEntry = lesson.cell(of: pupil, place: place)
        if entry != .empty, try lesson.learners.learnsElsewhere(pupil, on: lesson.key.day, replacing: stored, in: tx) {
            throw Refusal(text: Learners.onlyErased(visit))
        }
    }

    private func target(of key: CellKey, _ pupil: UUID) throws -> (place: Int, work: LessonWork?) {
        let chosen: Int?
        var new: LessonWork?
        switch try reader.read(inputs.work) {
        case .place(let place): chosen = lesson.works[place] == nil ? nil : place
        case .kind(let kind): (chosen, new) = (lesson.place(of: kind), LessonWork(title: kind.title, tenths: kind.tenths))
        }
        switch key {
        case .sign:
            return (LessonWork.first, nil)
        case .comment, .erase, .second, .retake:
            // These are about something that is there: if the chosen work has nothing, about the pupil's first entry.
            let filled = lesson.filledPlaces(of: pupil).filter { key == .erase || lesson.cell(of: pupil, place: $0).mark != nil }
            return (filled.first { $0 == chosen } ?? filled.first ?? LessonWork.first, nil)
        case .mark, .owed:
            if let chosen { return (chosen, lesson.works[chosen]) }
            guard let new, let place = lesson.freePlace else { throw Refusal(text: visit.tr("Choose what the mark is for.")) }
            return (place, new)
        }
    }

    /// Throws a refusal that asks before overwriting what somebody else wrote since the teacher last saw the cell.
    ///
    /// Presses queued offline all carry the cell as it was before the first, so what the teacher's own last press left
    /// there counts as seen, unless this press followed none: then she wrote it in another tab or on another device.
    private func checkSeen(_ now: CellEntry, of pupil: UUID, place: Int, wanted: CellEntry, key: CellKey) throws {
        let was = inputs.cells.was(inputs.cells.cell(pupil, place: place).name)
        let own = lesson.presses.filter { $0.pupil == pupil && $0.place == place }
        guard now != .empty, now.text != reader[was], reader[inputs.isAlone] == true || own.last?.left != now else { return }
        if reader[inputs.isCarried] == true {
            var keeping: (entry: CellEntry, fields: [String: String])?
            if case .mark(let value) = key, CellKey.numbers.contains(value), now.marks?.parts.count == 1,
                now.mark?.first?.isNumber == true, let both = CellKey.second(value).applied(to: now)
            {
                keeping = (both, [inputs.key.name: "/" + value])
            }
            throw OccupiedCell(stored: now, wanted: wanted).refusal(of: lesson.name(of: pupil), seen: was.name, keeping: keeping, visit)
        }
        throw Refusal(
            text: OccupiedCell.changed(to: now, of: lesson.name(of: pupil), visit),
            again: (wanted == .empty ? visit.tr("Erase") : visit.tr("Write «%@»", wanted.text), [was.name: now.text]), isConflict: true)
    }

    /// Returns the absences to record for the pupils in `away` who still have no entry.
    private func absences(in tx: borrowing Transaction) throws -> [UUID: CellEntry] {
        let away = Set(reader[inputs.away] ?? [])
        let pupils = lesson.learners.pupils.map(\.id).filter { away.contains($0) && lesson.filledPlaces(of: $0).isEmpty }
        let days: DaysAtLesson = try DaysAtLesson(lesson.key, lesson.learners, visit, in: tx)
        return Dictionary(uniqueKeysWithValues: pupils.map { ($0, days.absence(of: $0, note: lesson.notes.byPupil[$0])) })
    }

    /// Returns the latenesses to record for the pupils in `came` who still have an «н».
    private func latenesses(in tx: borrowing Transaction) throws -> [UUID: CellEntry] {
        let came: Set<UUID> = Set(reader[inputs.came] ?? [])
        let days: DaysAtLesson = try DaysAtLesson(lesson.key, lesson.learners, visit, in: tx)
        return lesson.learners.pupils.map(\.id).filter(came.contains).reduce(into: [:]) { cells, pupil in
            let cell: CellEntry = lesson.cell(of: pupil, place: LessonWork.first)
            if cell.isPlainAbsence { cells[pupil] = days.lateness(of: pupil, in: cell) }
        }
    }

    /// Returns the pupils of whom a key says that they are in the lesson.
    private func seen(by key: KeypadInputs.Key, in tx: borrowing Transaction) throws -> [UUID] {
        guard key == .back else {
            let named: [UUID] = reader[key == .here ? inputs.unseen : inputs.away] ?? []
            return try DaysAtLesson.notGoneOut(named, lesson.key, lesson.learners, visit, in: tx)
                .filter { !lesson.cell(of: $0, place: LessonWork.first).attendance.isAbsence }
        }
        guard let pupil = reader[inputs.pupil] else { throw Refusal(text: visit.tr("Choose a pupil first.")) }
        guard lesson.learners.pupils.contains(where: { $0.id == pupil }) else { throw Problem.notFound }
        guard !lesson.cell(of: pupil, place: LessonWork.first).attendance.isAbsence else {
            throw Refusal(text: visit.tr("%@ is marked absent. Press «оп», or erase the absence.", lesson.name(of: pupil)))
        }
        return [pupil]
    }

    /// Returns the effect that restores the cells and sightings of a press, except those that were changed again since.
    private func undoing() throws -> PressEffect? {
        let token = reader[inputs.undone]
        let presses = lesson.presses.filter { $0.token == token }.latest
        guard let first = presses.first, !first.isUndone else { return nil }
        let standing = presses.filter { lesson.cell(of: $0.pupil, place: $0.place) == $0.became }
        guard !standing.isEmpty, lesson.works[first.place] != nil else {
            throw Refusal(text: visit.tr("It cannot be undone: this lesson was changed meanwhile."), isConflict: true)
        }
        let cells: [UUID: CellEntry] = standing.filter { $0.was != $0.became }.reduce(into: [:]) { $0[$1.pupil] = $1.was }
        let sightings: [LessonPress] = standing.filter(\.changesSighting)
        return PressEffect(
            place: first.place, cells: cells, undoneStep: first.step, seen: sightings.reduce(into: [:]) { $0[$1.pupil] = $1.wasSeen },
            forgotten: sightings.filter { $0.becameSeen != nil }.map(\.pupil))
    }

    private func typing(_ cell: TypedCell, name: LessonPress.Name, in tx: borrowing Transaction) throws -> PressEffect {
        let entry: CellEntry = cell.entry
        if cell.isStored { return PressEffect(place: cell.place, cells: [cell.pupil: entry], isStored: true, name: name) }
        try checkSchool(of: cell.pupil, entry, place: cell.place, in: tx)
        try cell.checkSeen(in: tx)
        if entry.mark != nil, entry.mark != cell.stored.mark { try checkBegun() }
        let work: LessonWork? = entry.mark != nil || entry.owed != nil ? lesson.works[cell.place] : nil
        return PressEffect(
            place: cell.place, cells: [cell.pupil: entry], work: work, isCompletion: cell.isCompletion, name: name, isTyped: true)
    }

    /// Throws a refusal that asks why marks of a closed period are corrected.
    private func checkReason(for effect: PressEffect, in tx: borrowing Transaction) throws {
        let lock: LessonLock = lesson.lock
        if let errors = try lock.refusal(reader.form, visit)
            ?? lock.refusal(reader.form, changing: [effect.place: effect.cells], lesson.cells, of: lesson.key.lessonID, in: tx)
        {
            throw Refusal(text: errors[LessonLock.correction] ?? "", again: (visit.tr("Write"), [:]), errors: errors)
        }
    }
}
