import Directory
import Lists
import Messaging
import Postgres
import Web

/// The routes by which a caterer's accountant loads his bank statements and settles their payments.
struct CatererBankRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook, _ pages: Pages) {
        let database: Database = database
        let caterer: RouteSubject = .school(parameter: "caterer")
        let forms = CatererPaymentForms(database: database, outbox: outbox)
        let partner: Input<String> = PaymentForms.partner
        ListDoor.catererStatements.add(to: &book, database, outbox, pages)
        let query: any Inputs = PaymentForms.credited.and(LatestRows.page).and(CatererStatementsPage.number)
        book.page("/ledger/caterer/statements", .keepCatererBank, about: .anySchool, inputs: query) {
            try await CatererStatementsPage(for: $0, database)
        }
        book.post("/ledger/caterers/{caterer}/statement-credits", .keepCatererBank, about: caterer, inputs: HeldPayments.input) {
            try await forms.creditAll($0)
        }
        book.page(
            "/ledger/caterers/{caterer}/bank-payments/{number}", .keepCatererBank, about: caterer,
            inputs: partner.and(CatererPaymentForms.account)
        ) { try await CatererPaymentPage(for: $0, database) }
        book.form(
            "/ledger/caterers/{caterer}/bank-payments/{number}/assignment", .keepCatererBank, about: caterer,
            inputs: partner.and(CatererPaymentForms.account), again: { try await CatererPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.assign($0) }
        book.form(
            "/ledger/caterers/{caterer}/bank-payments/{number}/handover", .keepCatererBank, about: caterer,
            inputs: partner.and(CatererPaymentForms.recipient), again: { try await CatererPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.hand($0) }
        book.form(
            "/ledger/caterers/{caterer}/bank-payments/{number}/return", .keepCatererBank, about: caterer,
            inputs: partner.and(PaymentForms.paper), again: { try await CatererPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.markReturned($0) }
        book.form(
            "/ledger/caterers/{caterer}/bank-payments/{number}/not-ours", .keepCatererBank, about: caterer, inputs: partner,
            again: { try await CatererPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.decide(.notOurs, $0) }
        book.form(
            "/ledger/caterers/{caterer}/bank-payments/{number}/reopening", .keepCatererBank, about: caterer, inputs: partner,
            again: { try await CatererPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.decide(.reopen, $0) }
    }
}
