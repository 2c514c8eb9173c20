import Directory
import Events
import Files
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Saves the form of a lesson. If one cell is invalid, nothing is saved and the form is shown again as typed.
package struct GradebookForm: Sendable {
    package static let inputs = LessonInputs()
    let database: Database
    let outbox: Outbox

    package init(database: Database, outbox: Outbox) {
        self.database = database
        self.outbox = outbox
    }

    static let notHeld = Problem(.conflict, "This lesson is not held: it was cancelled or moved")

    /// The result of trying to save the form.
    private enum Outcome: Sendable {
        /// Saved; carries the address of the lesson's page.
        case saved(String)
        /// Not saved; carries the names of the fields that somebody else has changed meanwhile.
        case undecided(Set<String>)
        /// Not saved because of validation errors, or a question that the teacher must answer first.
        case refused(FieldErrors)
    }

    /// Declares the form's route for one way of naming a lesson.
    package func add(to book: inout RouteBook, _ path: String, about subject: RouteSubject) {
        book.form(
            path, .enterLessons, about: subject, most: AttachedFile.mostOfForm, inputs: Self.inputs.and(LessonLock.correction.conditional),
            again: { try await refused($0, $1, at: nil) }
        ) { visit in
            try await UnsavedPage.answering(.lesson, visit, database) { try await save(visit, at: nil, leadingTo: nil) { $0 } }
        }
    }

    /// Returns the page of a form that was too large, or whose transaction was rolled back.
    private func refused(_ visit: Visit, _ errors: FieldErrors, at given: (day: Day, number: Int)?) async throws -> GradebookPage {
        let named: NamedLesson? = try await NamedLesson(visit.formReader())
        let place: (day: Day, number: Int) = try await database.read { try given ?? Learners(visit, in: $0).place(of: named, visit) }
        return try await GradebookPage(for: visit, database, at: place, typed: visit.formReader().form, errors: errors)
    }

    /// - Parameters:
    ///   - given: the lesson, where the path does not name it.
    ///   - next: where a saved form leads; nil for the lesson's page.
    ///   - shown: makes the page on which a refused form comes back.
    func save(
        _ visit: Visit, at given: (day: Day, number: Int)?, leadingTo next: String?, shown: (GradebookPage) async throws -> some Page
    ) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let uploads: Uploads = await Uploads(Self.inputs.task.files, in: reader)
        let place: (day: Day, number: Int)
        let outcome: Outcome
        do {
            (place, outcome) = try await database.transaction { tx -> ((day: Day, number: Int), Outcome) in
                var learners: Learners = try Learners(visit, in: tx)
                let place: (day: Day, number: Int) = try given ?? learners.place(of: NamedLesson(reader), visit)
                if given != nil { learners.open(place.number, on: place.day) }
                return (place, try write(reader, uploads, learners, at: place, in: tx))
            }
        } catch let errors as FieldErrors {
            return .page(try await shown(refused(visit, errors, at: given)), .unprocessableContent)
        }
        switch outcome {
        case .saved(let address): return .seeOther(next ?? address)
        case .refused(let errors):
            let page: GradebookPage = try await GradebookPage(for: visit, database, at: place, typed: reader.form, errors: errors)
            return .page(try await shown(page), .unprocessableContent)
        case .undecided(let fields):
            let page: GradebookPage = try await GradebookPage(for: visit, database, at: place, typed: reader.form, undecided: fields)
            return .page(try await shown(page), .conflict)
        }
    }

    private func write(
        _ reader: FormReader, _ uploads: Uploads, _ learners: Learners, at place: (day: Day, number: Int), in tx: borrowing Transaction
    ) throws -> Outcome {
        let inputs = Self.inputs
        let visit = reader.visit
        let form = reader.form
        let timetable = learners.timetable
        let (day, number) = place
        let named: NamedLesson? = try NamedLesson(reader)
        let slot: SchoolTimetable.Slot = try learners.heldSlot(at: place, named: named)
        let key = slot.key(in: learners.classID, on: day)
        let lock = try LessonLock(visit, learners, day, in: tx)
        if inputs.task.sharing.isPressed(in: reader) { try ShareLesson.lock(learners.school, in: tx) }
        try key.lockHeld(named: named, in: tx)
        let written = try WrittenLesson.find(key.lessonID, in: tx)
        let known = try LessonCells.of(key.lessonID, in: tx)
        let listed: Learners = try learners.at(key, subject: slot.subject, cells: known, in: tx)
        let pupils = listed.pupils
        var typed = LessonEntries(whole: reader, on: day, by: try AssessmentRules.of(school: learners.school, in: tx))
        typed.check(by: try LessonMarking(listed, slot.subject, on: day, in: tx), known: known, visit)
        typed.checkLateness(known: known, visit)
        guard typed.errors.messages.isEmpty else { return .refused(typed.errors) }
        if let errors = lock.refusal(form, visit) { return .refused(errors) }
        let begins = visit.zone.date(day, timetable.bell(number, of: learners.classID, on: day)?.starts ?? .midnight)
        if begins > visit.now, let question = EarlyMarks.question(reader, typed, known: known, when: EarlyMarks.when(begins, visit)) {
            return .refused(question)
        }
        if let errors = try lock.refusal(form, changing: typed.cells, known, of: key.lessonID, in: tx) { return .refused(errors) }
        var merge = LessonMerge(reader)
        let offer = TakenOffer(reader)
        let topic = merge.value(of: inputs.topic, now: written?.topic) ?? offer?.topic
        let own = merge.value(of: inputs.homework, now: written?.homework)
        let denial: String? = reader[inputs.nothingSet] == true ? HomeworkText.nothingSet : nil
        let homework = own ?? offer?.homework ?? LessonTaskForm.textOfFiles(in: reader) ?? denial
        let minutes = merge.value(of: inputs.minutes, now: written?.minutes) ?? (own == nil ? offer?.minutes : nil)
        let due = merge.value(of: inputs.due, now: written?.due)
        var works = merge.works(of: written)
        if let offer { works = offer.naming(works, hasMarks: known.values.contains { $0.marks[LessonWork.first] != nil }) }
        var cells: [Int: [UUID: CellEntry]] = [:]
        for (place, entries) in typed.cells {
            // Cells of people who were not in the class that day are ignored.
            for pupil in pupils.map(\.id) {
                guard let entry = entries[pupil] else { continue }
                let stored: CellEntry? = known[pupil]?.entry(of: place)
                let now = stored?.text ?? ""
                if entry != .empty, entry.text != now, try learners.learnsElsewhere(pupil, on: day, replacing: stored ?? .empty, in: tx) {
                    return .refused(FieldErrors(inputs.cells.cell(pupil, place: place), Learners.onlyErased(visit)))
                }
                if merge.isWanted(inputs.cells.cell(pupil, place: place).name, now: now) { cells[place, default: [:]][pupil] = entry }
            }
        }
        guard merge.undecided.isEmpty else { return .undecided(merge.undecided) }
        let notes: NotesOfLesson? = try cells[LessonWork.first].map { _ in try NotesOfLesson(key, pupils, timetable, in: tx) }
        cells[LessonWork.first] = notes?.explain(cells[LessonWork.first] ?? [:])
        if let errors = Self.nameless(works, cells, known, visit) { return .refused(errors) }
        let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
        try RecordLesson(
            slot: key, school: learners.school, subject: slot.subject, topic: topic, homework: homework, due: due,
            works: Dictionary(uniqueKeysWithValues: works.map { ($0, .init(work: $1, cells: cells[$0] ?? [:])) }),
            teacher: visit.viewer.personID, teacherName: name, reason: lock.reason(form), hasBegun: begins <= visit.now
        ).run(at: visit.now, in: tx, outbox: outbox)
        if minutes != written?.minutes { try tx.execute("update lesson set homework_minutes = \(minutes) where id = \(key.lessonID)") }
        try PointsColumn.save(reader, of: key.lessonID, in: tx)
        try LessonTaskForm(key: key, subject: slot.subject, learners: listed, reader: reader, uploads: uploads)
            .save(after: written, in: tx, outbox: outbox)
        if begins <= visit.now {
            let hasAbsence: Bool = RegisterCall.hasNewAbsence(cells[LessonWork.first] ?? [:], over: known, offered: notes?.byPupil ?? [:])
            try noteWhoIsThere(key, slot, listed, hasAbsence: hasAbsence, reader, in: tx)
        }
        if reader[inputs.fromKeypad] == true {
            let query: TeacherAddress.Query = NamedLesson(key, subject: slot.subject).keypadQuery(isSaved: true)
            return .saved(learners.keypadAddress(day, number, query: query, fragment: "plan"))
        }
        return .saved(
            learners.only == nil
                ? TeacherAddress.gradebook(key.classID, slot.subject, day, number, group: key.addressedGroup, isSaved: true)
                : learners.address(day, number, isSaved: true))
    }

    /// Stores what the form of a lesson that has begun says about the class and its teacher.
    ///
    /// - Parameter hasAbsence: whether the teacher has typed an absence.
    private func noteWhoIsThere(
        _ key: LessonKey, _ slot: SchoolTimetable.Slot, _ learners: Learners, hasAbsence: Bool, _ reader: FormReader,
        in tx: borrowing Transaction
    ) throws {
        let visit: Visit = reader.visit
        let call: RegisterCall = RegisterCall(key, learners, visit)
        try RollCall.record(key, at: visit.now, in: tx, outbox: outbox)
        if hasAbsence { try call.call(at: visit.now, in: tx) }
        if reader[Self.inputs.allPresent] == true {
            let named: [UUID] = try DaysAtLesson.notGoneOut(reader[Self.inputs.away] ?? [], key, learners, visit, in: tx)
            try call.confirmAll(at: visit.now, in: tx)
            try call.see(named, shown: KeypadInputs.shown(in: reader), at: visit.now, in: tx)
        }
        let home: LessonAtHome = try LessonAtHome(key, slot, learners.pupils, learners.timetable, in: tx)
        try call.see(teacher: visit.viewer.personID, with: home.days.values, at: visit.now, in: tx)
    }

    /// Returns an error for each additional work that has marks but no title; nil if there is none.
    private static func nameless(
        _ works: [Int: LessonWork], _ cells: [Int: [UUID: CellEntry]], _ known: [UUID: LessonCells], _ visit: Visit
    ) -> FieldErrors? {
        var errors = FieldErrors()
        for work in inputs.works where work.place != LessonWork.first && works[work.place]?.title == nil {
            let typed = cells[work.place] ?? [:]
            let left = known.filter { typed[$0.key] == nil }.map { $0.value.entry(of: work.place) } + typed.values
            if left.contains(where: { $0 != .empty }) {
                errors[work.title] = visit.tr("There are marks for this work: say what they are for, or take them away first.")
            }
        }
        return errors.messages.isEmpty ? nil : errors
    }
}
