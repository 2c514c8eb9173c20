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
    }
}
