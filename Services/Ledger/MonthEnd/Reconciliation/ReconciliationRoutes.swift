import Directory
import Paper
import Postgres
import Web

/// The routes of a school's reconciliation statement with its supplier (EX-9).
struct ReconciliationRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let statement: String = "/ledger/schools/{school}/supplier/statement"
        book.report(statement, .seeMealMonth, about: school, inputs: SupplierStatement.query) {
            try await SupplierStatementPage(SupplierStatement.of($0, database), $0)
        }
        for file in Paper.File.allCases {
            book.file("\(statement).\(file.rawValue)", .seeMealMonth, about: school, holding: .noNames, inputs: SupplierStatement.query) {
                try await SupplierStatement.of($0, database).paper($0).answer(file, $0)
            }
        }
    }
}
