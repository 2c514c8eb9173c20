import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// Where the timetable is looked at and changed.
package enum TimetableRoutes {
    /// Returns the titles of the closed periods that contain some days, each given with its class.
    package typealias FindClosed = @Sendable ([Day: UUID], Visit, borrowing Transaction) throws -> [String]

    package static func add(
        to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages, closedPeriods: @escaping FindClosed
    ) {
        book.page("/journal/timetable", .seeTimetable, about: .oneself, inputs: TimetablePage.inputs.and(TimetablePage.gridInputs)) {
            try await TimetablePage(for: $0, database)
        }
        book.file(
            "/journal/schools/{school}/timetable.xlsx", .manageTimetable, about: .school(parameter: "school"),
            holding: .names(.timetable),
            inputs: GridInputs.origin.and(GridInputs.day)
        ) { try await GridSheet.file($0, database) }
        addMenuEntries(to: &book, database)
        TimetableImporter(database: database, outbox: outbox).addRoutes(to: &book)
        DraftForms(database: database, outbox: outbox).addRoutes(to: &book, pages)
        addLines(to: &book, database, outbox)
        CheckRoutes.add(to: &book, database)
        addYear(to: &book, database, outbox)
        addHandovers(to: &book, database, outbox)
        SchoolCurriculumRoutes.add(to: &book, database)
        CurriculumForms(database: database, outbox: outbox, closedPeriods: closedPeriods).addRoutes(to: &book)
        HomePeriodForms(database: database, outbox: outbox).addRoutes(to: &book)
    }

    /// Adds the addresses of «All sections», which name no school, and lead to the pages of the chosen one.
    private static func addMenuEntries(to book: inout RouteBook, _ database: Database) {
        func lead(_ path: String, to address: @escaping @Sendable (UUID) -> String) {
            book.get(path, .manageTimetable, about: .anySchool) { visit in
                .seeOther(address(try await database.read { try visit.school(.manageTimetable, in: $0) }.id))
            }
        }
        lead("/journal/home-periods") { HomePeriodsPage.address($0) }
        lead("/journal/school-year") {
            Routes.address("/journal/schools/{school}/school-year", $0, query: ["part": SchoolYearPart.bells.rawValue], fragment: "bells")
        }
        lead("/journal/planning") { PlanningStep.curriculum.address($0) }
    }

    private static func addHandovers(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = HandoverForms(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let handovers = "/journal/schools/{school}/handovers"
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await HandoverPage(for: visit, database, errors: errors) }
        let query: any Inputs = HandoverForms.inputs.teacher.and(Input.saved).and(HandoverPage.undone)
        book.page(handovers, .manageTimetable, about: school, inputs: query) {
            try await HandoverPage(for: $0, database)
        }
        // A preview is the same page, which reads its notices from the query.
        let handover: any Inputs = HandoverForms.inputs.and(Input.saved.inQuery, HandoverPage.undone.inQuery)
        book.form(handovers, .manageTimetable, about: school, inputs: handover, again: again) { try await forms.handOver($0) }
        book.form(handovers + "/{handover}/last-day", .manageTimetable, about: school, inputs: HandoverForms.lastDayInputs, again: again) {
            try await forms.changeLastDay($0)
        }
        book.form(handovers + "/{handover}/undo", .manageTimetable, about: school, inputs: Input.anyway, again: again) {
            try await forms.undo($0)
        }
    }

    private static func addYear(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = SchoolYearForms(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let year = "/journal/schools/{school}/school-year"
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await SchoolYearPage(for: visit, database, errors: errors) }
        book.page(year, .manageTimetable, about: school, inputs: SchoolYearForms.bell.plan.and(Input.saved).and(SchoolYearPart.input)) {
            try await SchoolYearPage(for: $0, database)
        }
        // A preview of terms is the whole page, which reads the query.
        let bells: any Inputs = SchoolYearForms.bell.plan.shift.and(SchoolYearForms.bell.plan.weekday).inQuery
        let terms: any Inputs = SchoolYearForms.term.and(Input.saved.inQuery)
        book.form(year + "/terms", .manageTimetable, about: school, inputs: terms.and(bells), again: again) {
            try await forms.terms($0)
        }
        book.page(year + "/next", .manageTimetable, about: school, inputs: Input.saved) { try await NextTermsPage(for: $0, database) }
        book.form(
            year + "/next", .manageTimetable, about: school, inputs: terms,
            again: { try await NextTermsPage(for: $0, database, errors: $1) }
        ) { try await forms.nextTerms($0) }
        book.form(year + "/days", .manageTimetable, about: school, inputs: SchoolYearForms.unusualDay, again: again) {
            try await forms.addDay($0)
        }
        book.post(year + "/days/{day}/end", .manageTimetable, about: school) { try await forms.endDay($0) }
        book.form(year + "/short-days", .manageTimetable, about: school, inputs: SchoolYearForms.shortDay, again: again) {
            try await forms.addShortDay($0)
        }
        book.post(year + "/short-days/{day}/end", .manageTimetable, about: school) { try await forms.endShortDay($0) }
        book.form(year + "/weeks", .manageTimetable, about: school, inputs: SchoolYearForms.weekCount, again: again) {
            try await forms.countWeeks($0)
        }
        book.form(year + "/bells", .manageTimetable, about: school, inputs: SchoolYearForms.bell, again: again) {
            try await forms.bells($0)
        }
        book.form(year + "/shifts", .manageTimetable, about: school, inputs: SchoolYearForms.shift, again: again) {
            try await forms.shifts($0)
        }
        book.post(year + "/shifts/{day}/end", .manageTimetable, about: school) { try await forms.endShiftChange($0) }
        let hours: String = year + "/class-hours"
        let hoursAgain = { @Sendable (visit: Visit, errors: FieldErrors) in try await ClassHoursPage(for: visit, database, errors: errors) }
        book.page(hours, .manageTimetable, about: school, inputs: Input.saved) { try await ClassHoursPage(for: $0, database) }
        book.form(hours, .manageTimetable, about: school, inputs: SchoolYearForms.classHours, again: hoursAgain) {
            try await forms.addClassHours($0)
        }
        book.form(hours + "/end", .manageTimetable, about: school, inputs: SchoolYearForms.endedHours, again: hoursAgain) {
            try await forms.endClassHours($0)
        }
        let days: String = year + "/class-days"
        book.page(days, .manageTimetable, about: school, inputs: Input.saved) { try await ClassRoutinesPage(for: $0, database) }
        book.form(
            days, .manageTimetable, about: school, inputs: SchoolYearForms.routine,
            again: { try await ClassRoutinesPage(for: $0, database, errors: $1) }
        ) { try await forms.saveRoutines($0) }
        book.post(days + "/{day}/end", .manageTimetable, about: school) { try await forms.endPlannedRoutines($0) }
    }

    private static func addLines(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = LineForms(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let lines = "/journal/schools/{school}/timetable-lines"
        let line = lines + "/{line}"
        let lineAgain = { @Sendable (visit: Visit, errors: FieldErrors) in try await LinePage(for: visit, database, errors: errors) }
        let hour = LineEdit.inputs.weekday.and(LineEdit.inputs.number, LineFields.offeredTeacher)
        let edit: any Inputs = LineEdit.inputs.and(Input.askedSubject, LinePreview.shown)
        book.page(lines, .manageTimetable, about: school, inputs: hour.and(WeekLessonsPage.schoolClass).and(Input.saved)) {
            try await WeekLessonsPage(for: $0, database)
        }
        book.form(
            lines, .manageTimetable, about: school,
            inputs: LineForms.added.and(edit, WeekLessonsPage.schoolClass.inQuery, LineFields.offeredTeacher.inQuery),
            again: { visit, errors in try await WeekLessonsPage(for: visit, database, errors: errors) }
        ) { try await forms.add($0) }
        book.page(line, .manageTimetable, about: school, inputs: hour.and(GridInputs.origin)) { try await LinePage(for: $0, database) }
        book.form(line, .manageTimetable, about: school, inputs: edit.and(GridInputs.origin.inQuery), again: lineAgain) {
            try await forms.change($0)
        }
        book.form(line + "/end", .manageTimetable, about: school, inputs: LineForms.last.and(LinePreview.shown), again: lineAgain) {
            try await forms.end($0)
        }
    }
}
