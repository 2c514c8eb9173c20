import Directory
import HTTPTypes
import Postgres
import Web

/// The routes of schools' public pages, and of the form that edits them.
enum SchoolRoutes {
    static func add(to book: inout RouteBook, _ database: Database, _ catalogue: Catalogue) {
        book.open(.get, "/notifier/schools") { .page(try await PublicSchoolsPage(for: $0, database)) }
        book.open(.get, "/notifier/schools/{school}") { .page(try await PublicSchoolPage(for: $0, database, catalogue)) }
        let edit = "/notifier/schools/{school}/page"
        let school = RouteSubject.school(parameter: "school")
        book.page(edit, .publishNews, about: school, inputs: Input<Bool>.saved) { try await EditSchoolPage(for: $0, database) }
        book.form(
            edit, .publishNews, about: school, inputs: EditSchoolForm.inputs,
            again: { try await EditSchoolPage(for: $0, database, errors: $1) }
        ) { try await EditSchoolForm(database: database).save($0) }
    }
}
