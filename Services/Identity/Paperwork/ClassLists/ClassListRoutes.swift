import Directory
import Events
import Paper
import Postgres
import Web

/// The list of a class, for its class teacher, the heads and the secretary.
struct ClassListRoutes: Sendable {
    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.page("/identity/classes/{class}/list", .seeClassList, about: schoolClass) { visit in
            try await cabinet.database.read { tx -> ClassListPage in
                let list = try ClassList(of: visit.uuid("class"), on: visit.today, in: tx)
                let leads: Bool = try StaffLinks(visit, in: tx).powers.may(.seeClassToday, at: list.schoolID, inClass: list.id)
                return ClassListPage(list, leadsClass: leads, visit)
            }
        }
        book.file("/identity/classes/{class}/list.pdf", .seeClassList, about: schoolClass, holding: .names(.classList)) {
            try await list($0).paper($0).answer(.pdf, $0)
        }
        book.file("/identity/classes/{class}/list.xlsx", .seeClassList, about: schoolClass, holding: .names(.classList)) {
            try await list($0).paper($0).answer(.xlsx, $0)
        }
    }

    private func list(_ visit: Visit) async throws -> ClassList {
        try await cabinet.database.read { try ClassList(of: visit.uuid("class"), on: visit.today, in: $0) }
    }
}
