import Directory
import Events
import Lists
import Paper
import Postgres
import Service
import Web

/// The alphabetical book. Every handler looks for a pupil at `{school}` only.
struct BookRoutes: Sendable {
    let cabinet: Cabinet
    let pages: Pages

    func add(to book: inout RouteBook) {
        let database = cabinet.database
        let school = RouteSubject.school(parameter: "school")
        book.page("/identity/schools/{school}/alphabetical-book", .keepOrders, about: school, inputs: BookPage.search.and(BookPage.letter))
        {
            try await cabinet.read(BookPage.self, $0)
        }
        book.file("/identity/schools/{school}/alphabetical-book.pdf", .keepOrders, about: school, holding: .names(.alphabeticalBook)) {
            visit in
            try await database.read { try BookEntry.paper(visit, in: $0) }.answer(.pdf, visit)
        }
        book.file("/identity/schools/{school}/alphabetical-book.xlsx", .keepOrders, about: school, holding: .names(.alphabeticalBook)) {
            visit in
            try await database.read { try BookEntry.paper(visit, in: $0) }.answer(.xlsx, visit)
        }
        let entry = "/identity/schools/{school}/alphabetical-book/{person}"
        book.page(entry, .keepOrders, about: school, inputs: Input.saved) { try await cabinet.read(BookEntryPage.self, $0) }
        book.form(
            entry, .keepOrders, about: school, inputs: CorrectEntry.inputs, again: { try await cabinet.read(BookEntryPage.self, $0, $1) }
        ) {
            try await CorrectEntry.answer($0, OrderForms(cabinet: cabinet))
        }
        BookList.door.add(to: &book, database, cabinet.outbox, pages)
    }
}

extension BookPage: FormPage {}
extension BookEntryPage: FormPage {}
