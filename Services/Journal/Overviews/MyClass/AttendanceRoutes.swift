import Directory
import Foundation
import Messaging
import Postgres
import Web

/// The routes of a class's pages and forms about attendance.
enum AttendanceRoutes {
    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages) {
        let forms = ClassForms(database: database, outbox: outbox)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.get("/journal/my-class", .seeClassPage, about: .anySchool) { try await MyClassPage.answer($0, database) }
        book.page(
            "/journal/classes/{class}/today", .seeClassPage, about: schoolClass,
            inputs: StaffAbsenceForms.inputs.pupils.and(ClassForms.Done.input).and(AbsenceOrigin.details)
        ) { try await ClassTodayPage(for: $0, database) }
        book.page("/journal/classes/{class}/missed", .seeAttendance, about: schoolClass, inputs: MissedPage.Span.input) {
            try await MissedPage(for: $0, database)
        }
        book.post("/journal/classes/{class}/absence-notes/confirmation", .giveReasons, about: schoolClass) {
            try await forms.confirm($0, isAll: true)
        }
        book.post("/journal/classes/{class}/absence-notes/{note}/confirmation", .giveReasons, about: schoolClass) {
            try await forms.confirm($0, isAll: false)
        }
        book.post("/journal/classes/{class}/pupils/{pupil}/settlement", .giveReasons, about: schoolClass) { try await forms.settle($0) }
        book.post("/journal/classes/{class}/pupils/{pupil}/sighting", .giveReasons, about: schoolClass) {
            try await forms.recordSighting($0, isSeen: true)
        }
        book.post("/journal/classes/{class}/pupils/{pupil}/sighting/removal", .giveReasons, about: schoolClass) {
            try await forms.recordSighting($0, isSeen: false)
        }
        addAbsences(to: &book, database, outbox, pages)
        addLettingGo(to: &book, database, outbox)
    }

    /// Every teacher holds `enterLessons`, and ``StaffAbsenceForms/keepers`` decides who of them keeps the class's absences.
    private static func addAbsences(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages) {
        let forms: StaffAbsenceForms = StaffAbsenceForms(database: database, outbox: outbox)
        let keepers: RouteSubject = StaffAbsenceForms.keepers
        let origin: any Inputs = AbsenceOrigin.inputs.inQuery
        let again: @Sendable (Visit, FieldErrors) async throws -> AbsencesPage = { try await AbsencesPage(for: $0, database, errors: $1) }
        book.page(
            "/journal/classes/{class}/absences", .enterLessons, about: keepers,
            inputs: StaffAbsenceForms.inputs.pupils.and(ClassForms.Done.input).and(AbsenceOrigin.details)
        ) { try await AbsencesPage(for: $0, database) }
        book.get(
            "/journal/classes/{class}/day-absences", .enterLessons, about: keepers,
            inputs: StaffAbsenceForms.inputs.pupils.and(AbsencesPage.day)
        ) { try await AbsencesPage.fragment($0, database, pages) }
        book.form(
            "/journal/classes/{class}/reasons", .enterLessons, about: keepers, inputs: StaffAbsenceForms.inputs.and(origin), again: again
        ) { try await forms.enter($0) }
        book.form(
            "/journal/classes/{class}/absence-notes/{note}/last-day", .enterLessons, about: keepers,
            inputs: StaffAbsenceForms.lastDay.and(origin), again: again
        ) { try await forms.shorten($0) }
        book.post("/journal/classes/{class}/absence-notes/{note}/withdrawal", .enterLessons, about: keepers, inputs: origin) {
            try await forms.withdraw($0)
        }
        book.post("/journal/classes/{class}/absence-notes/{note}/arrival", .enterLessons, about: keepers, inputs: origin) {
            try await forms.arrive($0)
        }
    }

    private static func addLettingGo(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms: LetGoForms = LetGoForms(database: database, outbox: outbox)
        let schoolClass: RouteSubject = .schoolClass(parameter: "class")
        book.page(
            "/journal/classes/{class}/release", .letPupilsGo, about: schoolClass, inputs: LetGoForms.inputs.pupil.and(ClassForms.Done.input)
        ) { try await LetGoPage(for: $0, database) }
        book.form(
            "/journal/classes/{class}/release", .letPupilsGo, about: schoolClass,
            inputs: LetGoForms.inputs.and(LetGoForms.fromClassPage.inQuery),
            again: { visit, errors in try await LetGoPage(for: visit, database, errors: errors) }
        ) { try await forms.letGo($0) }
        book.post(
            "/journal/classes/{class}/release/{note}/withdrawal", .letPupilsGo, about: schoolClass, inputs: LetGoForms.together.inQuery
        ) { try await forms.withdraw($0) }
    }
}
