import Directory
import Files
import Messaging
import Postgres
import Web

/// The routes by which parents report a child's absence.
package enum AbsenceRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages) {
        let forms = AbsenceForms(database: database, outbox: outbox)
        let child = RouteSubject.child(parameter: "child")
        book.get("/journal/absence", .seeAbsenceNotes, about: .oneself, inputs: OwnChild.query) {
            try await OwnChild.answer($0, .seeAbsenceNotes, database) { Routes.address("/journal/children/{child}/absence", $0, query: $1) }
        }
        book.page("/journal/children/{child}/absence", .seeAbsenceNotes, about: child, inputs: AbsencePage.query) {
            try await AbsencePage(for: $0, database)
        }
        book.get("/journal/children/{child}/absence-in-short", .seeAbsenceNotes, about: child, inputs: NotesInShort.query) {
            try await NotesInShort.answer($0, database, pages)
        }
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await AbsencePage(for: visit, database, errors: errors) }
        let most = AttachedFile.mostOfForm
        let inputs = AbsenceForms.inputs
        let files = AbsenceInputs.files
        book.form("/journal/children/{child}/absence", .sendAbsenceNotes, about: child, most: most, inputs: inputs.and(files), again: again)
        {
            try await forms.send($0)
        }
        book.form(
            "/journal/children/{child}/absence/{note}", .sendAbsenceNotes, about: child, inputs: inputs.and(inputs.days.conditional),
            again: again
        ) { try await forms.correct($0) }
        book.post("/journal/children/{child}/absence/{note}/withdrawal", .sendAbsenceNotes, about: child) { try await forms.withdraw($0) }
        book.form(
            "/journal/children/{child}/absence/{note}/files", .sendAbsenceNotes, about: child, most: most, inputs: files, again: again
        ) {
            try await forms.attach($0)
        }
        book.get("/journal/children/{child}/absence/{note}/files/{file}", .seeAbsenceFiles, about: child) { try await forms.file($0) }
    }
}
