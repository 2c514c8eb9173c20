import Directory
import HTTPTypes
import Paper
import Postgres
import Web

/// The routes by which a director links contracts to caterers, and a caterer's office reads their acts and debts (CT-6, CT-10).
struct CatererActRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let links: String = "/ledger/schools/{school}/supplier/caterers"
        book.page(links, .admitCaterers, about: school, inputs: Input.saved) { try await ContractLinksPage(for: $0, database) }
        book.form(
            links, .admitCaterers, about: school, inputs: ContractLinkForm.inputs,
            again: { try await ContractLinksPage(for: $0, database, errors: $1) }
        ) { try await ContractLinkForm.save($0, database) }

        let caterer: RouteSubject = .school(parameter: "caterer")
        let ofAct: any Inputs = MealMonthForms.month.and(MealContract.input)
        book.get("/ledger/caterer", .seeCatererActs, about: .anySchool) { visit in
            let own: SchoolRecord = try await database.read { try visit.school(.seeCatererActs, in: $0) }
            return .seeOther(Routes.address("/ledger/caterers/{caterer}/acts", own.id))
        }
        book.page("/ledger/caterers/{caterer}/acts", .seeCatererActs, about: caterer) { try await CatererDebtsPage(for: $0, database) }
        book.report("/ledger/caterers/{caterer}/contract", .seeCatererActs, about: caterer, inputs: MealContract.input) {
            try await CatererContractPage(for: $0, database)
        }
        book.report("/ledger/caterers/{caterer}/act", .seeCatererActs, about: caterer, inputs: ofAct) {
            try await CatererActPage(LinkedContract.act(for: $0, database), $0)
        }
        for file in Paper.File.allCases {
            book.file("/ledger/caterers/{caterer}/act.\(file.rawValue)", .seeCatererActs, about: caterer, holding: .noNames, inputs: ofAct)
            {
                try await LinkedContract.act(for: $0, database).paper($0).answer(file, $0)
            }
        }
        addAccountantsPapers(to: &book)
    }

    private func addAccountantsPapers(to book: inout RouteBook) {
        let database: Database = database
        let caterer: RouteSubject = .school(parameter: "caterer")
        let balances: String = "/ledger/caterers/{caterer}/balances"
        book.page(balances, .keepCatererBank, about: caterer, inputs: HeldAccountsPage.query) { visit in
            try HeldAccountsPage(await database.read { try HeldAccounts(for: visit, in: $0) }, visit)
        }
        book.file("\(balances).xlsx", .keepCatererBank, about: caterer, holding: .noNames, inputs: MealContract.input) { visit in
            try await database.read { try HeldAccounts(for: visit, in: $0) }.xlsx(visit)
        }
        let statement: String = "/ledger/caterers/{caterer}/statement"
        let query: any Inputs = SupplierStatement.query
        let read: @Sendable (Visit) async throws -> SupplierStatement = { visit in
            try await database.read { tx in
                try SupplierStatement.of(LinkedContract(for: visit, in: tx).school, caterer: visit.uuid("caterer"), visit, in: tx)
            }
        }
        book.report(statement, .keepCatererBank, about: caterer, inputs: query) { try await SupplierStatementPage(read($0), $0) }
        for file in Paper.File.allCases {
            book.file("\(statement).\(file.rawValue)", .keepCatererBank, about: caterer, holding: .noNames, inputs: query) {
                try await read($0).paper($0).answer(file, $0)
            }
        }
    }
}
