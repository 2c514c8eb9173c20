import Directory
import Files
import Foundation
import Postgres
import Web

/// The routes by which work is sent, its files are read, and a school switches it on.
package enum SubmissionRoutes {
    package static func add(to book: inout RouteBook, _ database: Database) {
        let child: RouteSubject = .child(parameter: "child")
        let form: SubmissionForm = SubmissionForm(database: database)
        let inputs: SubmissionForm.Fields = SubmissionForm.inputs
        book.page("/journal/children/{child}/assignments/{assignment}", .seeDiary, about: child, inputs: Input.saved) {
            try await SubmissionPage(for: $0, database)
        }
        book.form(
            "/journal/children/{child}/assignments/{assignment}", .seeDiary, about: child, most: AttachedFile.mostOfForm, inputs: inputs,
            again: { try await SubmissionPage(for: $0, database, errors: $1) }
        ) { try await form.send($0) }
        book.form(
            "/journal/children/{child}/assignments/{assignment}/files", .seeDiary, about: child, most: AttachedFile.mostOfForm,
            inputs: inputs.files.and(inputs.token), again: { try await SubmissionPage(for: $0, database, errors: $1) }
        ) { try await form.upload($0) }
        // Only a few uploads are in memory at once. The pictures, which are declared after this, do not wait behind them.
        book.markHeavy(from: "/journal/children/{child}/assignments/{assignment}")
        book.get("/journal/children/{child}/assignments/{assignment}/files/{upload}", .seeDiary, about: child) {
            try await file(of: $0.uuid("child"), $0, database)
        }
        book.get("/journal/assignments/{assignment}/files/{upload}", .enterLessons, about: Assignment.teachers) {
            try await file(of: nil, $0, database)
        }
        let school: RouteSubject = .school(parameter: "school")
        book.page("/journal/schools/{school}/submissions", .closePeriods, about: school, inputs: Input.saved) {
            try await SubmissionSettingsPage(for: $0, database)
        }
        book.form(
            "/journal/schools/{school}/submissions", .closePeriods, about: school, inputs: SubmissionSettingsForm.inputs,
            again: { try await SubmissionSettingsPage(for: $0, database, errors: $1) }
        ) { try await SubmissionSettingsForm(database: database).save($0) }
    }

    private static func file(of pupil: UUID?, _ visit: Visit, _ database: Database) async throws -> Answer {
        let task: UUID = try visit.uuid("assignment")
        return try await database.read { tx in
            if let pupil {
                guard let child = try Directory.child(pupil, in: tx), let set = try Assignment.find(task, in: tx) else {
                    throw Problem.notFound
                }
                try PupilAssignment.checkReader(of: set, by: child, visit, in: tx)
            }
            return try SubmittedFile.answer(visit.uuid("upload"), task: task, pupil: pupil, in: tx)
        }
    }
}
