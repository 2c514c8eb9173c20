import Directory
import Events
import Foundation
import HTTPTypes
import JournalCore
import JournalCourses
import JournalPortfolio
import JournalQuizzes
import JournalSupplementary
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// Every address of Journal and who may use it.
struct JournalRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages
    /// `https://cabinet.example`.
    let publicAddress: String

    var book: RouteBook {
        let database = database
        let gradebook = GradebookForm(database: database, outbox: outbox)
        let remarks = RemarkForm(database: database, outbox: outbox)
        var book = RouteBook(service: "/journal", logFile: { [outbox] in try outbox.publish($0, in: $1) })
        book.installedStart(at: "/journal/installed", leadingTo: "/journal/gradebook")
        book.get("/journal/diary", .seeDiary, about: .oneself, inputs: OwnChild.query) {
            try await OwnChild.answer($0, .seeDiary, database) { Routes.address("/journal/children/{child}/diary", $0, query: $1) }
        }
        book.page("/journal/children/{child}/diary", .seeDiary, about: .child(parameter: "child"), inputs: DiaryPage.week) {
            try await DiaryPage(for: $0, database)
        }
        HomeworkInShort.add(to: &book, database, pages)
        FamilyInShort.add(to: &book, database, pages)
        SubmissionRoutes.add(to: &book, database)
        let homework = TickHomework(database: database)
        book.post(
            "/journal/children/{child}/homework/{lesson}", .seeDiary, about: .child(parameter: "child"), inputs: TickHomework.inputs
        ) {
            try await homework.answer($0)
        }
        book.page("/journal/gradebook", .enterLessons, about: .anySchool, inputs: LessonsPage.query) {
            try await LessonsPage(for: $0, database)
        }
        book.page(
            "/journal/classes/{class}/gradebook", .enterLessons, about: .schoolClass(parameter: "class"), inputs: GradebookPage.query
        ) {
            try await GradebookPage(for: $0, database)
        }
        book.get("/journal/classes/{class}/people", .enterLessons, about: .schoolClass(parameter: "class")) {
            try await PeopleOfClass.answer($0, database)
        }
        gradebook.add(to: &book, "/journal/classes/{class}/lessons/{day}/{number}", about: .schoolClass(parameter: "class"))
        book.page("/journal/children/{child}/overview", .seePupilPage, about: .child(parameter: "child")) { visit in
            try await database.read { try PupilAtLessons(for: visit, in: $0) }
        }
        book.page("/journal/children/{child}/remarks", .enterLessons, about: .child(parameter: "child"), inputs: RemarkPage.query) {
            try await RemarkPage(for: $0, database)
        }
        book.post("/journal/children/{child}/remarks", .enterLessons, about: .child(parameter: "child"), inputs: RemarkForm.inputs) {
            try await remarks.write($0)
        }
        book.post(
            "/journal/children/{child}/remarks/{remark}", .enterLessons, about: .child(parameter: "child"),
            inputs: RemarkForm.inputs.text.and(RemarkForm.inputs.lesson)
        ) {
            try await remarks.correct($0)
        }
        book.post(
            "/journal/children/{child}/remarks/{remark}/withdrawal", .enterLessons, about: .child(parameter: "child"),
            inputs: RemarkForm.inputs.lesson.inQuery
        ) {
            try await remarks.withdraw($0)
        }
        GroupRoutes.add(to: &book, database, outbox)
        PlacementRoutes(database: database, outbox: outbox, pages: pages).add(to: &book)
        book.page("/journal/groups/{group}/gradebook", .enterLessons, about: .group(parameter: "group"), inputs: GradebookPage.query) {
            try await GradebookPage(for: $0, database)
        }
        gradebook.add(to: &book, "/journal/groups/{group}/lessons/{day}/{number}", about: .group(parameter: "group"))
        book.page("/journal/lessons/{lesson}", .enterLessons, about: Learners.substitute, inputs: GradebookPage.query) {
            try await GradebookPage(for: $0, database)
        }
        gradebook.add(to: &book, "/journal/lessons/{lesson}", about: Learners.substitute)
        HomeworkForms.add(to: &book, database, outbox)
        PlanRoutes.add(to: &book, database)
        RollCall.add(to: &book, database, outbox)
        LessonLinkForm.add(to: &book, database)
        KeypadForm.add(to: &book, database, outbox)
        ReviewForm.add(to: &book, database, outbox)
        book.page("/journal/classes/{class}/register", .enterLessons, about: .schoolClass(parameter: "class"), inputs: RegisterPage.query) {
            try await RegisterPage(for: $0, database)
        }
        book.page("/journal/groups/{group}/register", .enterLessons, about: .group(parameter: "group"), inputs: RegisterPage.query) {
            try await RegisterPage(for: $0, database)
        }
        TimetableRoutes.add(to: &book, database, outbox, pages) { try ClosedPeriodTitles.of($0, $1, in: $2) }
        NewYearRoutes.add(to: &book, database, outbox)
        SubstitutionRoutes.add(to: &book, database, outbox)
        for door in ListDoor.ofYear { door.add(to: &book, database, outbox, pages) }
        YearTemplate.endpoint.add(to: &book, database, outbox)
        TownYearRoutes.add(to: &book, database, outbox)
        MarkRoutes.add(to: &book, database, outbox)
        CurriculumList.door.add(to: &book, database, outbox, pages)
        ListDoor.groups.add(to: &book, database, outbox, pages)
        ExportRoutes(database: database, pages: pages).add(to: &book)
        ResultRoutes.add(to: &book, database, outbox, reports: JournalReports.all)
        ReportRoutes(kinds: JournalReports.all, database: database).add(to: &book)
        PaperRoutes.add(to: &book, database)
        LeaverRoutes(database: database).add(to: &book)
        ArchiveRoutes.add(to: &book, database, pages)
        AbsenceRoutes.add(to: &book, database, outbox, pages)
        AttendanceRoutes.add(to: &book, database, outbox, pages)
        SchoolTodayRoutes.add(to: &book, database)
        DepartmentRoutes.add(to: &book, database)
        JournalAPI.add(to: &book)
        RemindTeachers.add(to: &book, database, outbox)
        StatisticsRoutes.add(to: &book, database, pages)
        ClubRoutes.add(to: &book, database, outbox)
        ExtendedDayRoutes.add(to: &book, database, outbox)
        PortfolioRoutes.add(to: &book, database)
        PeopleRoutes.add(to: &book, database)
        ContractRoutes.add(to: &book, database, outbox)
        CertificateRoutes.add(to: &book, database, outbox)
        QuizRoutes.add(to: &book, database, outbox)
        ProgrammeRoutes.add(to: &book, database, outbox)
        CourseRoutes.add(to: &book, database, outbox)
        CalendarRoutes.add(to: &book, database, publicAddress: publicAddress)
        book.kiosk("/journal/kiosk") { try await KioskTodayPage(for: $0, $1, database) }
        OutsideMarksGuard.apply(to: &book, database)
        book.kept(WhatIsKept.book, of: "journal", in: database)
        book.askAgain(
            before: .get, "/journal/schools/{school}/export/oneroster.zip", "/journal/schools/{school}/export/tables.zip",
            "/journal/schools/{school}/archive/year.zip")
        book.askAgain(before: .post, "/journal/schools/{school}/archive/removal")
        book.promise(.post, ["/journal/children/{child}/absence": "Sends a parent's note about a child's absence."])
        return book
    }
}
