import Directory
import Lists
import Web

/// The routes that import lists of people, and their example files.
struct ListRoutes: Sendable {
    let cabinet: Cabinet
    let pages: Pages

    func add(to book: inout RouteBook) {
        let importer = PeopleImporter(database: cabinet.database, outbox: cabinet.outbox)
        // Before the importer's own routes, which mark these as heavy with them.
        book.post(
            "/identity/schools/{school}/lists/{upload}/posts", .administer, about: .school(parameter: "school"),
            inputs: UnknownPosts.role
        ) { try await importer.choosePosts($0) }
        book.post(
            "/identity/schools/{school}/lists/{upload}/names", .managePeople, about: .school(parameter: "school"),
            inputs: UnclearNames.order
        ) { try await importer.orderNames($0) }
        book.form(
            "/identity/schools/{school}/lists/{upload}/missing", .managePeople, about: .school(parameter: "school"),
            inputs: MissingCells.fields,
            again: { try await importer.preview(of: importer.upload(namedBy: $0), $0, errors: $1) }
        ) { try await importer.complete($0) }
        importer.addRoutes(to: &book, pages)
        for kind in ExampleList.kinds {
            book.file(
                "/identity/schools/{school}/list-examples/\(kind.rawValue)", .managePeople,
                about: .school(parameter: "school"), holding: .noNames
            ) { try .importSheet(ExampleList.sheet(kind, $0), named: kind.rawValue) }
        }
    }
}
