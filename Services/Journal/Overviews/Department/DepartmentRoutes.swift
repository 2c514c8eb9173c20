import Directory
import Foundation
import Postgres
import Web

/// The first page of a municipality's education officer, and its file.
package enum DepartmentRoutes {
    package static func add(to book: inout RouteBook, _ database: Database) {
        let town: RouteSubject = .school(parameter: "municipality")
        book.get("/journal/department", .seeDepartment, about: .anySchool) { visit in
            .seeOther(DepartmentPage.address(try await database.read { try visit.school(.seeDepartment, in: $0).id }))
        }
        book.page("/journal/municipalities/{municipality}/today", .seeDepartment, about: town) {
            try await DepartmentPage(for: $0, database)
        }
        book.file("/journal/municipalities/{municipality}/today.xlsx", .seeDepartment, about: town, holding: .noNames) { visit in
            try await database.read { try TownAttendance(for: visit, in: $0) }.file(visit)
        }
        SchoolAttendance.add(to: &book)
    }
}
