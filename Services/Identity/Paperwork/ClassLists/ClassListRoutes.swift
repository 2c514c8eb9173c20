import Directory
import Events
import Paper
import Postgres
import Web

/// The list of a class, for those who lead it: its class teacher and the heads.
struct ClassListRoutes: Sendable {
    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.page("/identity/classes/{class}/list", .seeClassToday, about: schoolClass) { ClassListPage(try await list($0), $0) }
        book.file("/identity/classes/{class}/list.pdf", .seeClassToday, about: schoolClass, holding: .names(.classList)) {
            try await list($0).paper($0).answer(.pdf, $0)
        }
        book.file("/identity/classes/{class}/list.xlsx", .seeClassToday, about: schoolClass, holding: .names(.classList)) {
            try await list($0).paper($0).answer(.xlsx, $0)
        }
    }

    private func list(_ visit: Visit) async throws -> ClassList {
        try await cabinet.database.read { try ClassList(of: visit.uuid("class"), on: visit.today, in: $0) }
    }
}
