import Directory
import Foundation
import Postgres
import Web

/// Routes for what a change of year leaves to the kitchen (MV-13).
struct YearChangeRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database = database
        let ofSchool = RouteSubject.school(parameter: "school")
        book.page("/canteen/schools/{school}/year-change", .editMenu, about: ofSchool) { try await NewYearPage(for: $0, database) }
        book.post("/canteen/schools/{school}/year-change", .editMenu, about: ofSchool) { visit in
            let school = try visit.uuid("school")
            try await database.execute(
                "update year_change set checked_at = \(visit.now) where school_id = \(school) and day is not null and checked_at is null")
            return .seeOther(Routes.address("/canteen/schools/{school}/year-change", school))
        }
        book.page("/canteen/schools/{school}/year-change/line", .changeYear, about: ofSchool) { try await NewYearLine(for: $0, database) }
    }
}
