import Directory
import Foundation
import Messaging
import Postgres
import Web

/// The routes of a class teacher's pages and forms about attendance.
enum AttendanceRoutes {
    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages) {
        let forms = ClassForms(database: database, outbox: outbox)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.get("/journal/my-class", .seeClassPage, about: .anySchool) { try await MyClassPage.answer($0, database) }
        book.page(
            "/journal/classes/{class}/today", .seeClassPage, about: schoolClass,
            inputs: ClassForms.inputs.pupil.and(ClassForms.Done.input)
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
        book.form(
            "/journal/classes/{class}/reasons", .giveReasons, about: schoolClass, inputs: ClassForms.inputs,
            again: { visit, errors in try await ClassTodayPage(for: visit, database, errors: errors) }
        ) { try await forms.giveReason($0) }
        let days = DayAbsenceForms(database: database, outbox: outbox)
        book.get("/journal/classes/{class}/day-absences", .giveReasons, about: schoolClass, inputs: DayAbsences.query) {
            try await DayAbsences.answer($0, database, pages)
        }
        book.post("/journal/classes/{class}/day-absences", .giveReasons, about: schoolClass, inputs: DayAbsenceForms.inputs) {
            try await days.record($0)
        }
        book.post("/journal/classes/{class}/day-absences/{note}/withdrawal", .giveReasons, about: schoolClass) {
            try await days.withdraw($0)
        }
    }
}
