import Directory
import Postgres
import Web

/// The routes of announcements: everybody reads their own, and the school's heads and class teachers write them.
struct AnnouncementRoutes: Sendable {
    let database: Database
    let catalogue: Catalogue
    let copies: SendCopies
    let whenWithdrawn: WriteAnnouncement.Withdrawn

    func add(to book: inout RouteBook) {
        let database = database
        let catalogue = catalogue
        let writing = WriteAnnouncement(database: database, copies: copies, whenWithdrawn: whenWithdrawn)
        book.page("/notifier/announcements", .readMessages, about: .oneself) { try await AnnouncementsPage(for: $0, database, catalogue) }
        book.page("/notifier/announcements/new", .writeAnnouncements, about: .anySchool, inputs: WriteAnnouncement.inputs.classes) {
            try await WriteAnnouncementPage(for: $0, database)
        }
        book.form(
            "/notifier/announcements", .writeAnnouncements, about: .anySchool, inputs: WriteAnnouncement.inputs,
            again: { try await WriteAnnouncementPage(for: $0, database, errors: $1) }, { try await writing.publish($0) })
        book.page("/notifier/announcements/{announcement}", .readMessages, about: .oneself, inputs: Input<Bool>.done) {
            try await AnnouncementPage(for: $0, database, catalogue)
        }
        book.post("/notifier/announcements/{announcement}/confirmation", .readMessages, about: .oneself) { try await writing.confirm($0) }
        book.page("/notifier/announcements/{announcement}/readers", .writeAnnouncements, about: .anySchool) {
            try await AnnouncementReadersPage(for: $0, database)
        }
        book.post("/notifier/announcements/{announcement}/end", .writeAnnouncements, about: .anySchool) { try await writing.withdraw($0) }
    }
}
