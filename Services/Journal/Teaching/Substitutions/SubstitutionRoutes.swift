import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The routes by which the deputy head changes lessons of single days.
package enum SubstitutionRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = SubstitutionForms(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        book.get("/journal/substitutions", .manageTimetable, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(.manageTimetable, in: $0) }
            return .seeOther(Routes.address("/journal/schools/{school}/substitutions", school.id))
        }
        let dayAgain = { @Sendable (visit: Visit, errors: FieldErrors) in try await SubstitutionsPage(for: visit, database, errors: errors)
        }
        book.page("/journal/schools/{school}/substitutions", .manageTimetable, about: school, inputs: SubstitutionsPage.query) {
            try await SubstitutionsPage(for: $0, database)
        }
        book.form(
            "/journal/schools/{school}/substitutions", .manageTimetable, about: school,
            inputs: SubstitutionForms.added.and(LessonEdit.inputs, Input.askedSubject), again: dayAgain
        ) { try await forms.add($0) }
        book.form(
            "/journal/schools/{school}/absent-teachers", .manageTimetable, about: school, inputs: SubstitutionForms.absence, again: dayAgain
        ) { try await forms.absent($0) }
        let absence = "/journal/schools/{school}/absent-teachers/{absence}"
        let absenceAgain = { @Sendable (visit: Visit, errors: FieldErrors) in
            try await AbsentTeacherPage(for: visit, database, errors: errors)
        }
        let outcome: any Inputs = Input.saved.and(SubstitutionForms.decisions.substitute).and(SubstitutionForms.decisions.withdrawn)
        book.page(absence, .manageTimetable, about: school, inputs: outcome) { try await AbsentTeacherPage(for: $0, database) }
        book.form(absence, .manageTimetable, about: school, inputs: SubstitutionForms.decisions, again: absenceAgain) {
            try await forms.decide($0)
        }
        let firstDayBack: any Inputs = SubstitutionForms.firstDayBack.conditional
        book.form(absence + "/return", .manageTimetable, about: school, inputs: firstDayBack, again: absenceAgain) {
            try await forms.comeBack($0)
        }
        book.form(
            absence + "/reason", .manageTimetable, about: school, inputs: SubstitutionForms.absence.reason,
            again: absenceAgain
        ) {
            try await forms.explain($0)
        }
        book.file(
            "/journal/schools/{school}/substitution-register.pdf", .manageTimetable, about: school,
            holding: .names(.substitutions), inputs: SubstitutionMonth.month
        ) { try await SubstitutionRegister.file($0, database) }
        book.page("/journal/schools/{school}/substitution-hours", .manageTimetable, about: school, inputs: SubstitutionMonth.month) {
            try await SubstitutionHoursPage(for: $0, database)
        }
        book.file(
            "/journal/schools/{school}/substitution-hours.xlsx", .manageTimetable, about: school, holding: .names(.substitutions),
            inputs: SubstitutionMonth.month
        ) {
            try await SubstitutionMonth.sheet($0, database)
        }

        let lesson = "/journal/schools/{school}/substitutions/{day}/{lesson}"
        let lessonAgain = { @Sendable (visit: Visit, errors: FieldErrors) in
            try await LessonChangePage(for: visit, database, errors: errors)
        }
        let query: any Inputs = LessonEdit.inputs.number.and(SubstitutionForms.changed.swap, GridInputs.axis)
        book.page(lesson, .manageTimetable, about: school, inputs: query) { try await LessonChangePage(for: $0, database) }
        let grid: any Inputs = GridInputs.axis.inQuery
        // A group's meeting keeps its subject and its time, so its form needs neither.
        let edit: LessonEdit.Fields = LessonEdit.inputs
        let changed: any Inputs = SubstitutionForms.changed.and(edit.subject.and(edit.day, edit.number).conditional, Input.askedSubject)
        book.form(lesson, .manageTimetable, about: school, inputs: changed.and(grid), again: lessonAgain) {
            try await forms.edit($0)
        }
        book.form(lesson + "/cancellation", .manageTimetable, about: school, inputs: grid, again: lessonAgain) {
            try await forms.cancel($0)
        }
        book.form(lesson + "/return", .manageTimetable, about: school, inputs: grid, again: lessonAgain) { try await forms.restore($0) }
    }
}
