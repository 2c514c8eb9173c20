import Directory
import Foundation
import Postgres
import Service
import Web

/// The routes for the guard and the heads: who is inside with the live passages, the log, and the roll call.
struct GuardRoutes {
    let parts: Parts

    func add(to book: inout RouteBook) {
        let database = parts.database
        let pages = parts.pages
        let school = RouteSubject.school(parameter: "school")
        lead("/access/inside", .seeWhoIsInside, in: &book) { Routes.address("/access/schools/{school}/inside", $0) }
        lead("/access/visitor-desk", .watchGate, in: &book) { Routes.address("/access/schools/{school}/visitors", $0) }
        lead("/access/by-hand", .watchGate, in: &book) { Routes.address("/access/schools/{school}/by-hand", $0) }
        lead("/access/wardrobe", .watchGate, in: &book) { Routes.address("/access/schools/{school}/wardrobe", $0) }
        book.page("/access/schools/{school}/inside", .seeWhoIsInside, about: school, inputs: GuardDesk.who) {
            try await InsidePage(for: $0, database)
        }
        book.live("/access/schools/{school}/inside/live", .seeWhoIsInside, about: school, inputs: GuardDesk.who) { visit in
            GateNews.live(visit, "guard/desk", pages, of: try visit.uuid("school")) { try await GuardDesk(for: visit, database) }
        }
        book.page("/access/schools/{school}/log", .seeWhoIsInside, about: school, inputs: GateLogPage.query) {
            try await GateLogPage(for: $0, database)
        }
        RollCallRoutes(database: database).add(to: &book)
    }

    /// Adds a route for a menu entry, which names no school, that redirects to the page of the viewer's school.
    private func lead(_ path: String, _ permission: Permission, in book: inout RouteBook, to page: @escaping @Sendable (UUID) -> String) {
        let database = parts.database
        book.get(path, permission, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(permission, in: $0) }
            return .seeOther(page(school.id))
        }
    }
}
