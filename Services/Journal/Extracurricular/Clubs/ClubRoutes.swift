import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The routes for writing and reading the journals of clubs.
package enum ClubRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let group = RouteSubject.group(parameter: "group")
        let query: any Inputs = GradebookPage.query.and(OpenMeeting.otherDay, ClubJournalPage.chosenDay)
        book.page("/journal/groups/{group}/journal", .enterLessons, about: group, inputs: query) { visit in
            // A program that names no day means today, and a teacher her nearest meeting.
            let named: Day? = visit.query(OpenMeeting.otherDay) ?? visit.query(ClubJournalPage.chosenDay)
            let day: Day? = named ?? (visit.wantsJSON ? visit.today : nil)
            return try await ClubJournalPage(GradebookPage(for: visit, database, on: day), visit, database)
        }
        let lesson: any Inputs = GradebookForm.inputs.and(LessonLock.correction.conditional)
        book.post("/journal/groups/{group}/journal/{day}", .enterLessons, about: group, inputs: lesson) { visit in
            guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
            let saved: String = Routes.address("/journal/groups/{group}/journal", try visit.uuid("group"), query: ["day": day, "saved": 1])
            return try await GradebookForm(database: database, outbox: outbox)
                .save(visit, at: (day, ClubLessons.number), leadingTo: saved) { try await ClubJournalPage($0, visit, database) }
        }
        book.page("/journal/children/{child}/clubs", .seeMarks, about: .child(parameter: "child")) {
            try await ClubsOfChildPage(for: $0, database)
        }
        ClubsOfNewYearRoutes.add(to: &book, database, outbox)
    }
}
