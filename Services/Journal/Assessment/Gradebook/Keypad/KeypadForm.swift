import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes of a lesson's keypad.
/// A browser is led back to the page; `keypad/queue.js` and other programs get the lesson as it is now.
package struct KeypadForm {
    let database: Database
    let outbox: Outbox

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = KeypadForm(database: database, outbox: outbox)
        let places: [(path: String, about: RouteSubject)] = [
            ("/journal/classes/{class}/lessons/{day}/{number}/keypad", .schoolClass(parameter: "class")),
            ("/journal/groups/{group}/lessons/{day}/{number}/keypad", .group(parameter: "group")),
            ("/journal/lessons/{lesson}/keypad", Learners.substitute),
        ]
        // A batch has no key of its own. A program's single press is answered with the page, which reads its query.
        let inputs: any Inputs = PressKey.inputs.and(
            PressKey.inputs.key.conditional, LessonLock.correction.conditional, KeypadPage.query.cells.inQuery, Input.saved.inQuery)
        for (path, about) in places {
            book.page(path, .enterLessons, about: about, inputs: KeypadPage.query) { try await KeypadPage(for: $0, database) }
            book.post(path, .enterLessons, about: about, inputs: inputs) { visit in
                try await UnsavedPage.answering(.presses, visit, database) { try await form.press(visit) }
            }
        }
    }

    private func press(_ visit: Visit) async throws -> Answer {
        let inputs = PressKey.inputs
        let reader = try await visit.formReader()
        try PressKey.checkTeacher(of: reader)
        if let batch = try PressBatch(reader) { return .json(try await batch.run(database, outbox)) }
        let refusal: PressKey.Refusal
        do {
            let (address, isElsewhere) = try await database.transaction { [outbox] tx -> (String, Bool) in
                if reader[inputs.key] == .move { return (try ColumnMove(reader: reader).run(in: tx, outbox: outbox), true) }
                let lesson = try KeypadLesson(visit, named: NamedLesson(reader), isWriting: true, in: tx)
                let key = try reader.read(inputs.key)
                let pupil = lesson.learners.pupils.map(\.id).first { $0 == reader[inputs.pupil] }
                if key == .remark, let pupil, lesson.hasRemarks(for: pupil, visit) { return (lesson.remarks(of: pupil), true) }
                if let effect = try PressKey(lesson: lesson, reader: reader).effect(of: key, in: tx) {
                    try lesson.record([effect], visit, at: visit.now, in: tx, outbox: outbox)
                }
                if reader[inputs.isFromTable] == true { return (lesson.tableAddress, false) }
                let work = reader[inputs.work].map { inputs.work.text(of: $0, for: visit) }
                let query: TeacherAddress.Query = lesson.named.keypadQuery(pupil: pupil, work: work, isAhead: reader[inputs.ahead] == true)
                return (lesson.address(query: query), false)
            }
            return visit.wantsJSON && !isElsewhere ? .page(try await KeypadPage(for: visit, database, sent: reader)) : .seeOther(address)
        } catch {
            refusal = try PressKey.Refusal.from(error)
        }
        if reader[inputs.key] == .move, !visit.wantsJSON {
            let named: NamedLesson? = try NamedLesson(reader)
            let place: (day: Day, number: Int) = try await database.read { try Learners(visit, in: $0).place(of: named, visit) }
            var table: GradebookPage = try await GradebookPage(for: visit, database, at: place)
            table.moveRefusal = KeypadPage.question(refusal, reader)
            return .page(table, refusal.status)
        }
        let page = try await KeypadPage(for: visit, database, sent: reader, refusal: refusal)
        return .page(page, refusal.status)
    }
}
