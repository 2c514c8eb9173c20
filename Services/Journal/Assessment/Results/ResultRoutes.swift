import Directory
import Events
import Messaging
import Postgres
import Web

/// The routes of report cards, period marks, control works and debts.
package enum ResultRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, reports: [any SchoolReport.Type]) {
        let child = RouteSubject.child(parameter: "child")
        let period = PeriodSwitch.input
        book.get("/journal/results", .seeMarks, about: .oneself, inputs: OwnChild.query) {
            try await OwnChild.answer($0, .seeMarks, database) { Routes.address("/journal/children/{child}/results", $0, query: $1) }
        }
        book.page(
            "/journal/children/{child}/results", .seeMarks, about: child, inputs: period.and(ReportCardPage.open)
        ) {
            try await ReportCardPage(for: $0, database)
        }
        book.file("/journal/children/{child}/results.xlsx", .seeMarks, about: child, holding: .names(.reportCard), inputs: period) {
            try await ReportCardSheet.answer($0, database)
        }
        book.page("/journal/children/{child}/results/homework", .seeMarks, about: child, inputs: period) {
            try await HomeworkPage(for: $0, database)
        }
        book.page("/journal/children/{child}/results/missed", .seeAttendance, about: child, inputs: period) {
            try await MissedLessonsPage(for: $0, database)
        }
        book.page("/journal/children/{child}/results/control-works", .seeMarks, about: child, inputs: period) {
            try await ControlWorksPage(for: $0, database)
        }
        book.page("/journal/children/{child}/results/all-years", .seeMarks, about: child) {
            try await AllYearsPage(for: $0, database)
        }
        book.page("/journal/children/{child}/results/words", .seeDiary, about: child, inputs: period) {
            try await TeachersWordsPage(for: $0, database)
        }
        book.page("/journal/children/{child}/results/remarks", .seeRemarks, about: child, inputs: period) {
            try await TeachersWordsPage(for: $0, database, tab: .remarks)
        }
        book.page("/journal/children/{child}/marks", .seeMarks, about: child, inputs: MarkHistoryPage.query) {
            try await MarkHistoryPage(for: $0, database)
        }
        book.page("/journal/children/{child}/written-marks", .enterLessons, about: child, inputs: MarkHistoryPage.query) {
            try await MarkHistoryPage(for: $0, database, isTeacher: true)
        }
        let earlier = EarlierMarksForm(database: database)
        let corrected = EarlierMarksForm.inputs.subject.and(EarlierMarksForm.inputs.day)
        book.page("/journal/children/{child}/earlier-marks", .enterLessons, about: child, inputs: corrected.and(Input.saved)) {
            try await EarlierMarksPage(for: $0, database)
        }
        book.form(
            "/journal/children/{child}/earlier-marks", .enterLessons, about: child, inputs: EarlierMarksForm.inputs,
            again: { try await EarlierMarksPage(for: $0, database, errors: $1) }
        ) { try await earlier.save($0) }
        addControlWorks(to: &book, database, outbox)
        addPeriodMarks(to: &book, database, outbox, reports)
        addDebts(to: &book, database, outbox)
        ReleaseForms.add(to: &book, database)
        SubjectSettingForm.add(to: &book, database)
    }

    private static func addControlWorks(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let plans = ControlWorkForms(database: database, outbox: outbox)
        let query = ControlWorkForms.inputs.subject.and(PeriodSwitch.input).and(Input.saved)
        book.page("/journal/classes/{class}/control-works", .enterLessons, about: .schoolClass(parameter: "class"), inputs: query) {
            try await ClassControlWorksPage(for: $0, database)
        }
        book.form(
            "/journal/classes/{class}/control-works", .enterLessons, about: .schoolClass(parameter: "class"),
            inputs: ControlWorkForms.inputs,
            again: { try await ClassControlWorksPage(for: $0, database, errors: $1) }
        ) { try await plans.plan($0) }
        book.post("/journal/classes/{class}/control-works/{work}/withdrawal", .enterLessons, about: .schoolClass(parameter: "class")) {
            try await plans.withdraw($0)
        }
        // Whoever teaches a part of the class plans for it.
        let group = RouteSubject.group(parameter: "group")
        book.page("/journal/groups/{group}/control-works", .enterLessons, about: group, inputs: query) {
            try await ClassControlWorksPage(for: $0, database)
        }
        book.form(
            "/journal/groups/{group}/control-works", .enterLessons, about: group, inputs: ControlWorkForms.inputs,
            again: { try await ClassControlWorksPage(for: $0, database, errors: $1) }
        ) { try await plans.plan($0) }
        book.post("/journal/groups/{group}/control-works/{work}/withdrawal", .enterLessons, about: group) { try await plans.withdraw($0) }
        let requests = ControlWorkRequestForms(database: database, outbox: outbox)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.form(
            "/journal/classes/{class}/control-works/{work}/answer", .closePeriods, about: schoolClass,
            inputs: ControlWorkRequestForms.inputs,
            again: { try await ClassControlWorksPage(for: $0, database, errors: $1) }
        ) { try await requests.answer($0) }
        book.post("/journal/classes/{class}/control-works/{work}/request-withdrawal", .enterLessons, about: schoolClass) {
            try await requests.withdraw($0)
        }
        book.post("/journal/groups/{group}/control-works/{work}/request-withdrawal", .enterLessons, about: group) {
            try await requests.withdraw($0)
        }
    }

    private static func addPeriodMarks(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ reports: [any SchoolReport.Type])
    {
        let results = SubjectResultForm(database: database, outbox: outbox)
        let query = SubjectResultForm.inputs.choice.and(Input.saved)
        let fields: any Inputs = SubjectResultForm.inputs.and(SubjectResultForm.inputs.choice.conditional)
        book.page("/journal/classes/{class}/results", .enterLessons, about: .schoolClass(parameter: "class"), inputs: query) {
            try await SubjectResultsPage(for: $0, database)
        }
        book.form(
            "/journal/classes/{class}/results", .enterLessons, about: .schoolClass(parameter: "class"), inputs: fields,
            again: { try await SubjectResultsPage(for: $0, database, errors: $1) }
        ) { try await results.save($0) }
        book.page("/journal/groups/{group}/results", .enterLessons, about: .group(parameter: "group"), inputs: query) {
            try await SubjectResultsPage(for: $0, database)
        }
        book.form(
            "/journal/groups/{group}/results", .enterLessons, about: .group(parameter: "group"), inputs: fields,
            again: { try await SubjectResultsPage(for: $0, database, errors: $1) }
        ) { try await results.save($0) }
        let periods = PeriodForms(database: database, copies: KeepReports(kinds: reports, database: database))
        book.page("/journal/periods", .closePeriods, about: .anySchool, inputs: PeriodsPage.query.ofPage) {
            try await PeriodsPage(for: $0, database)
        }
        book.page(
            "/journal/schools/{school}/closed-periods/part", .keepOrders, about: .school(parameter: "school"),
            inputs: ClosedPeriodsPart.query
        ) { try await ClosedPeriodsPart(for: $0, database) }
        let period: any Inputs = PeriodsPage.query.ofForm
        book.post("/journal/schools/{school}/closings", .closePeriods, about: .school(parameter: "school"), inputs: period) {
            try await periods.close($0)
        }
        book.form(
            "/journal/schools/{school}/closings/withdrawal", .closePeriods, about: .school(parameter: "school"),
            inputs: PeriodForms.takingBack.and(period),
            again: { try await PeriodsPage(for: $0, database, school: $0.uuid("school"), errors: $1) }
        ) { try await periods.takeBack($0) }
        book.form(
            "/journal/schools/{school}/openings", .closePeriods, about: .school(parameter: "school"),
            inputs: PeriodForms.opening.and(period),
            again: { try await PeriodsPage(for: $0, database, school: $0.uuid("school"), errors: $1) }
        ) { try await periods.open($0) }
        book.form(
            "/journal/schools/{school}/assessment-rules", .closePeriods, about: .school(parameter: "school"), inputs: PeriodForms.rules,
            again: { try await PeriodsPage(for: $0, database, school: $0.uuid("school"), errors: $1) }
        ) { try await periods.rule($0) }
    }

    private static func addDebts(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let debts = DebtForm(database: database, outbox: outbox)
        book.page("/journal/schools/{school}/debts", .closePeriods, about: .school(parameter: "school"), inputs: Input.saved) {
            try await DebtsPage(for: $0, database)
        }
        book.form(
            "/journal/schools/{school}/debts/{result}", .closePeriods, about: .school(parameter: "school"), inputs: DebtForm.inputs,
            again: { try await DebtsPage(for: $0, database, errors: $1) }
        ) { try await debts.save($0) }
    }
}
