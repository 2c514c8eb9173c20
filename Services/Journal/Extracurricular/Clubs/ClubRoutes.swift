import Directory
import Messaging
import Postgres
import Web

/// The routes for writing and reading the journals of clubs.
package enum ClubRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let group = RouteSubject.group(parameter: "group")
        book.page("/journal/groups/{group}/journal", .enterLessons, about: group, inputs: ClubJournalPage.openDay.and(Input.saved)) {
            try await ClubJournalPage(for: $0, database)
        }
        book.post("/journal/groups/{group}/journal/{day}", .enterLessons, about: group, inputs: ClubJournalForm.inputs) {
            try await ClubJournalForm(database: database, outbox: outbox).save($0)
        }
        book.page("/journal/children/{child}/clubs", .seeMarks, about: .child(parameter: "child")) {
            try await ClubsOfChildPage(for: $0, database)
        }
        ClubsOfNewYearRoutes.add(to: &book, database, outbox)
    }
}
