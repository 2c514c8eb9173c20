import Directory
import Foundation
import Postgres
import Web

/// The portions and complaints that a municipality and a caterer's office read (CT-2, CT-6).
struct PortionRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        let town: RouteSubject = .school(parameter: "municipality")
        book.page("/canteen/municipalities/{municipality}/today", .seeDepartment, about: town) { visit in
            try await database.read { try DepartmentPortionsPage(for: visit, in: $0) }
        }
        book.page("/canteen/municipalities/{municipality}/today/line", .seeDepartment, about: town) { visit in
            try await database.read { try DepartmentPortionsLine(for: visit, in: $0) }
        }
        book.file("/canteen/municipalities/{municipality}/today.xlsx", .seeDepartment, about: town, holding: .noNames) { visit in
            try await database.read { try DepartmentPortions(for: visit, in: $0) }.xlsx(visit)
        }
        SchoolPortions.add(to: &book)
        let caterer: RouteSubject = .school(parameter: "caterer")
        book.page("/canteen/caterer", .runCatering, about: .anySchool, inputs: CanteenInputs.day) { visit in
            try await database.read { try CatererPortionsPage(of: visit.school(.runCatering, in: $0).id, for: visit, in: $0) }
        }
        book.page("/canteen/caterers/{caterer}/portions", .runCatering, about: caterer, inputs: CanteenInputs.day) { visit in
            try await database.read { try CatererPortionsPage(of: visit.uuid("caterer"), for: visit, in: $0) }
        }
        book.file("/canteen/caterers/{caterer}/portions.xlsx", .runCatering, about: caterer, holding: .noNames, inputs: CanteenInputs.day) {
            visit in
            try await database.read { try CatererPortionsPage(of: visit.uuid("caterer"), for: visit, in: $0) }.xlsx(visit)
        }
        book.page("/canteen/caterer/complaints", .runCatering, about: .anySchool) { visit in
            try await database.read { try CatererComplaintsPage(of: visit.school(.runCatering, in: $0).id, for: visit, in: $0) }
        }
        book.page("/canteen/caterers/{caterer}/complaints", .runCatering, about: caterer) { visit in
            try await database.read { try CatererComplaintsPage(of: visit.uuid("caterer"), for: visit, in: $0) }
        }
    }
}
