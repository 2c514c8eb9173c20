import Directory
import Events
import Paper
import Postgres
import Web

/// The routes that print the class journal and report cards.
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
    }
}
