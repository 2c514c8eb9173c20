import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Saves the form of a lesson. If one cell is invalid, nothing is saved and the form is shown again as typed.
package struct GradebookForm {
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

    package func save(_ visit: Visit) async throws -> Answer {
        let (learners, rules) = try await database.read { tx in
            let learners = try Learners(visit, in: tx)
            return (learners, try AssessmentRules.of(school: learners.school, in: tx))
        }
        let place = try learners.place(visit)
        let inputs = Self.inputs
        let reader = try await visit.formReader()
        let form = reader.form
        var reading = LessonEntries(whole: reader, on: place.day, by: rules)
        if learners.home.name.grade == 1 { reading.refuseMarks(visit) }
        let typed = reading
        guard typed.errors.messages.isEmpty else {
            return .page(try await GradebookPage(for: visit, database, at: place, typed: form, errors: typed.errors), .unprocessableContent)
        }
        let outcome = try await database.transaction { [outbox] tx -> Outcome in
            let timetable = try learners.timetable(in: tx)
            let (day, number) = place
            let there = timetable.plan(of: learners.classID, on: day).filter { $0.number == number && learners.allow($0) }
            guard let slot = there.first(where: \.isHeld) else { throw there.isEmpty ? Problem.notFound : Self.notHeld }
            let key = slot.key(in: learners.classID, on: day)
            let lock = try LessonLock(visit, learners.home, timetable.calendar, day, in: tx)
            if let errors = lock.refusal(form, visit) { return .refused(errors) }
            try key.lock(in: tx)
            // Somebody may have cancelled it while we waited.
            if try LessonChange.find(lesson: key.lessonID, in: tx)?.isCancelled == true { throw Self.notHeld }
            let written = try WrittenLesson.find(key.lessonID, in: tx)
            let known = try LessonCells.of(key.lessonID, in: tx)
            let pupils = try learners.at(key, in: tx).pupils
            let begins = visit.zone.date(day, timetable.bell(number, of: learners.classID, on: day)?.starts ?? .midnight)
            if begins > visit.now, let question = EarlyMarks.question(reader, typed, known: known, when: EarlyMarks.when(begins, visit)) {
                return .refused(question)
            }
            if let errors = try lock.refusal(form, changing: typed.cells, known, of: key.lessonID, in: tx) { return .refused(errors) }
            var merge = LessonMerge(reader)
            let offer = TakenOffer(reader)
            let topic = merge.value(of: inputs.topic, now: written?.topic) ?? offer?.topic
            let own = merge.value(of: inputs.homework, now: written?.homework)
            let homework = own ?? offer?.homework
            let minutes = merge.value(of: inputs.minutes, now: written?.minutes) ?? (own == nil ? offer?.minutes : nil)
            let due = merge.value(of: inputs.due, now: written?.due)
            var works = merge.works(of: written)
            if let offer { works = offer.naming(works, hasMarks: known.values.contains { $0.marks[LessonWork.first] != nil }) }
            var cells: [Int: [UUID: CellEntry]] = [:]
            for (place, entries) in typed.cells {
                // Cells of people who were not in the class that day are ignored.
                for pupil in pupils.map(\.id) {
                    guard let entry = entries[pupil] else { continue }
                    let now = known[pupil]?.entry(of: place).text ?? ""
                    if entry != .empty, entry.text != now, try learners.learnsElsewhere(pupil, on: day, in: tx) {
                        return .refused(FieldErrors(inputs.cells.cell(pupil, place: place), Learners.onlyErased(visit)))
                    }
                    if merge.isWanted(inputs.cells.cell(pupil, place: place).name, now: now) { cells[place, default: [:]][pupil] = entry }
                }
            }
            guard merge.undecided.isEmpty else { return .undecided(merge.undecided) }
            cells[LessonWork.first] = try cells[LessonWork.first].map { try NotesOfLesson(key, pupils, timetable, in: tx).explain($0) }
            if let errors = Self.nameless(works, cells, known, visit) { return .refused(errors) }
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            try RecordLesson(
                slot: key, school: learners.school, subject: slot.subject, topic: topic, homework: homework, due: due,
                works: Dictionary(uniqueKeysWithValues: works.map { ($0, .init(work: $1, cells: cells[$0] ?? [:])) }),
                teacher: visit.viewer.personID, teacherName: name, reason: lock.reason(form)
            ).run(at: visit.now, in: tx, outbox: outbox)
            if minutes != written?.minutes { try tx.execute("update lesson set homework_minutes = \(minutes) where id = \(key.lessonID)") }
            // Whoever writes in it after it has begun knows who is not there.
            if begins <= visit.now { try RollCall.record(key, at: visit.now, in: tx) }
            if reader[inputs.fromKeypad] == true {
                return .saved(learners.keypadAddress(day, number, query: ["saved": 1], fragment: "plan"))
            }
            return .saved(
                learners.only == nil
                    ? TeacherAddress.gradebook(key.classID, slot.subject, day, number, group: key.groupID, isSaved: true)
                    : learners.address(day, number, isSaved: true))
        }
        switch outcome {
        case .saved(let address): return .seeOther(address)
        case .refused(let errors):
            return .page(try await GradebookPage(for: visit, database, at: place, typed: form, errors: errors), .unprocessableContent)
        case .undecided(let fields):
            return .page(try await GradebookPage(for: visit, database, at: place, typed: form, undecided: fields), .conflict)
        }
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
