import Directory
import Events
import Paper
import Postgres
import Web

/// The routes that print the journals of classes and groups, and report cards.
package enum PaperRoutes {
    package static func add(to book: inout RouteBook, _ database: Database) {
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        let period = PeriodSwitch.input
        book.report("/journal/classes/{class}/papers", .seeMarks, about: schoolClass, inputs: period) {
            try await ClassPapersPage(for: $0, database)
        }
        book.file("/journal/classes/{class}/book.pdf", .seeMarks, about: schoolClass, holding: .names(.classBook), inputs: period) {
            visit in
            let found = try await database.read { tx -> (stored: Answer?, computed: Paper?) in
                let shown = try ClassPeriod(visit, in: tx)
                if let volume = try StoredVolume.newestBook(of: shown, in: tx) { return (try volume.answer(visit, in: tx), nil) }
                return (nil, try ClassBook.whole(shown, visit, in: tx))
            }
            guard let answer = try await found.computed?.answer(.pdf, visit) ?? found.stored else { throw Problem.notFound }
            return answer
        }
        book.file("/journal/classes/{class}/report-cards.pdf", .seeMarks, about: schoolClass, holding: .names(.reportCard), inputs: period)
        { visit in
            try await database.read { try ReportCards.ofClass(visit, in: $0) }.answer(visit)
        }
        book.file(
            "/journal/children/{child}/results.pdf", .seeMarks, about: .child(parameter: "child"), holding: .names(.reportCard),
            inputs: period
        ) { visit in
            try await database.read { try ReportCards.ofChild(visit, in: $0) }.answer(visit)
        }
        book.file(
            "/journal/classes/{class}/register.pdf", .enterLessons, about: schoolClass, holding: .names(.subjectPages),
            inputs: RegisterPage.query
        ) { visit in
            try await database.read { try ClassBook.register(visit, in: $0) }.answer(.pdf, visit)
        }
        book.file(
            "/journal/groups/{group}/register.pdf", .enterLessons, about: .group(parameter: "group"), holding: .names(.subjectPages),
            inputs: RegisterPage.query
        ) {
            visit in
            try await database.read { try ClassBook.register(visit, in: $0) }.answer(.pdf, visit)
        }
        for file in Paper.File.allCases { addJournals(as: file, to: &book, database) }
    }

    /// Adds the journals that are kept beside the class journal.
    private static func addJournals(as file: Paper.File, to book: inout RouteBook, _ database: Database) {
        func add(
            _ path: String, _ permission: Permission, about subject: RouteSubject,
            paper: @escaping @Sendable (Visit, borrowing Transaction) throws -> Paper
        ) {
            book.file("\(path).\(file.rawValue)", permission, about: subject, holding: .names(.subjectPages), inputs: PeriodSwitch.input) {
                visit in
                try await database.read { try paper(visit, $0) }.answer(file, visit)
            }
        }
        add("/journal/groups/{group}/journal", .enterLessons, about: .group(parameter: "group")) {
            try GroupBook.paper(GroupPeriod.asked($0, in: $1), $0, in: $1)
        }
        add("/journal/schools/{school}/groups/{group}/journal", .closePeriods, about: .school(parameter: "school")) {
            try GroupBook.paper(GroupPeriod.asked($0, in: $1), $0, in: $1)
        }
        add("/journal/classes/{class}/extracurricular", .seeMarks, about: .schoolClass(parameter: "class")) {
            try ClassBook.extracurricular(ClassPeriod($0, in: $1), $0, in: $1)
        }
        add("/journal/classes/{class}/pupils/{pupil}/journal", .seeMarks, about: .schoolClass(parameter: "class")) {
            try HomeJournal.paper($0, in: $1)
        }
    }
}
