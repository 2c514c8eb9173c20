import Directory
import Postgres
import Web

/// Where families see who is in a class.
package enum PeopleRoutes {
    package static func add(to book: inout RouteBook, _ database: Database) {
        book.get("/journal/people", .seePeopleOfClass, about: .oneself, inputs: OwnChild.query) {
            try await OwnChild.answer($0, .seePeopleOfClass, database) { Routes.address("/journal/children/{child}/people", $0, query: $1) }
        }
        book.page("/journal/children/{child}/people", .seePeopleOfClass, about: .child(parameter: "child")) {
            try await ClassPeoplePage(for: $0, database)
        }
    }
}
