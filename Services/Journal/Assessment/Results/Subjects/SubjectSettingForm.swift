import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Handles the form that says what a subject is in each grade, from a school year on.
struct SubjectSettingForm {
    struct Fields: Inputs {
        let subject: Input<String> = Input.storedName("subject")
        let year: Input<Int> = Input.whole("year", in: 2000...2100)
        /// The kind for every grade whose own field is not changed.
        let all: Input<SubjectKind?> = Input<SubjectKind>.choice("all", .tr("In all grades"), among: SubjectKind.options).optional
        let grade: Input<SubjectKind?> = Input<SubjectKind>.choice("grade-{row}", among: SubjectKind.options).optional
    }

    static let inputs: Fields = Fields()
    let database: Database

    static func add(to book: inout RouteBook, _ database: Database) {
        let form: SubjectSettingForm = SubjectSettingForm(database: database)
        let school: RouteSubject = .school(parameter: "school")
        book.page(
            "/journal/schools/{school}/subjects", .closePeriods, about: school, inputs: inputs.subject.and(inputs.year).and(Input.saved)
        ) { try await SubjectSettingsPage(for: $0, database) }
        book.form(
            "/journal/schools/{school}/subjects", .closePeriods, about: school, inputs: inputs,
            again: { try await SubjectSettingsPage(for: $0, database, errors: $1) }
        ) { try await form.save($0) }
    }

    private func save(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let inputs: Fields = Self.inputs
        let (subject, year, all): (String, Int, SubjectKind?) = try reader.read(inputs.subject, inputs.year, inputs.all)
        try await database.transaction { tx in
            let read: SchoolSubjects = try SchoolSubjects(year: year, visit, in: tx)
            guard let grades = read.grades[subject] else { throw Problem.notFound }
            var errors: FieldErrors = FieldErrors()
            if read.year != year { errors[inputs.year] = visit.tr("Subjects can be changed only for this school year and the next.") }
            var changed: [(grade: Int, kind: SubjectKind)] = []
            for grade in grades.sorted() {
                let now: SubjectKind = read.settings.kind(of: subject, grade: grade, year: year)
                let own: SubjectKind? = reader.read(inputs.grade.row(grade), noting: &errors)
                if let kind = [own, all].compactMap(\.self).first(where: { $0 != now }) { changed.append((grade, kind)) }
            }
            try errors.throwIfAny()
            for (grade, kind) in changed {
                try SubjectSettings.store(kind, of: subject, grade: grade, from: year, at: read.school, in: tx)
            }
            try GradebookReminder.recheck(school: read.school, in: tx)
        }
        return .seeOther(SchoolSubjects.address(try visit.uuid("school"), year: year, subject: subject, isSaved: true))
    }
}
