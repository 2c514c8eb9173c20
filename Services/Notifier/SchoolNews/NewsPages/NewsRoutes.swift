import Directory
import Postgres
import Web

/// SE-22: news and events, which whoever is signed in may read; an organisation's heads write, and the operator for the authorities.
struct NewsRoutes: Sendable {
    let database: Database

    func add(to book: inout RouteBook) {
        let database = database
        let news = PublishStory(database: database)
        let events = HoldEvent(database: database)
        book.page("/notifier/news", .readMessages, about: .oneself, inputs: NewsPage.query) { try await NewsPage(for: $0, database) }
        book.page("/notifier/news/new", .publishNews, about: .anySchool) { try await WriteStoryPage(for: $0, database) }
        book.form(
            "/notifier/news", .publishNews, about: .anySchool, inputs: PublishStory.inputs,
            again: { try await WriteStoryPage(for: $0, database, errors: $1) }
        ) { try await news.publish($0) }
        book.page("/notifier/news/{news}", .readMessages, about: .oneself, inputs: Input<Bool>.done) {
            try await StoryPage(for: $0, database)
        }
        book.post("/notifier/news/{news}/end", .publishNews, about: .anySchool) { try await news.withdraw($0) }

        book.page("/notifier/events", .readMessages, about: .oneself, inputs: EventsPage.school) { try await EventsPage(for: $0, database) }
        book.page("/notifier/events/new", .publishNews, about: .anySchool) { try await WriteEventPage(for: $0, database) }
        book.form(
            "/notifier/events", .publishNews, about: .anySchool, inputs: HoldEvent.inputs.and(HoldEvent.school),
            again: { try await WriteEventPage(for: $0, database, errors: $1) }
        ) { try await events.hold($0) }
        book.page("/notifier/events/{event}", .readMessages, about: .oneself, inputs: Input<Bool>.done) {
            try await EventPage(for: $0, database)
        }
        book.get("/notifier/events/{event}/calendar.ics", .readMessages, about: .oneself) { try await EventPage.calendar($0, database) }
        book.page("/notifier/events/{event}/change", .publishNews, about: .anySchool) {
            try await WriteEventPage(for: $0, database, changing: $0.uuid("event"))
        }
        book.form(
            "/notifier/events/{event}/change", .publishNews, about: .anySchool, inputs: HoldEvent.inputs,
            again: { try await WriteEventPage(for: $0, database, changing: $0.uuid("event"), errors: $1) }
        ) { try await events.change($0) }
        book.post("/notifier/events/{event}/end", .publishNews, about: .anySchool) { try await events.cancel($0) }
    }
}
