import Directory
import Paper
import Postgres
import Web

/// The routes of the education department's month (CT-3).
struct TownMonthRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        let town: RouteSubject = .school(parameter: "municipality")
        let month: any Inputs = TownFigure.monthInputs
        book.get("/ledger/department", .seeDepartment, about: .anySchool) { visit in
            let own: SchoolRecord = try await database.read { try visit.school(.seeDepartment, in: $0) }
            return .seeOther(Routes.address("/ledger/municipalities/{municipality}/month", own.id))
        }
        book.report("/ledger/municipalities/{municipality}/month", .seeDepartment, about: town, inputs: month) {
            try await TownMonthPage(for: $0, database)
        }
        book.report("/ledger/municipalities/{municipality}/month/days", .seeDepartment, about: town, inputs: TownFigure.inputs) { visit in
            try await database.read { try TownDaysPage(for: visit, in: $0) }
        }
        for file in Paper.File.allCases {
            book.file(
                "/ledger/municipalities/{municipality}/month.\(file.rawValue)", .seeDepartment, about: town, holding: .noNames,
                inputs: month
            ) { try await TownMonth.asked(in: $0, database).paper(for: $0).answer(file, $0) }
        }
    }
}
