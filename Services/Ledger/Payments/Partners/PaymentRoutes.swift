import Directory
import Messaging
import Postgres
import Web

/// The routes by which an accountant settles the payments that wait in registers and statements (EX-9).
struct PaymentRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let forms = PaymentForms(database: database, outbox: outbox)
        let partner: Input<String> = PaymentForms.partner
        BankForm(database: database).add(to: &book)
        book.post("/ledger/schools/{school}/register-credits", .topUpAtDesk, about: school, inputs: HeldPayments.input) {
            try await forms.creditAll($0)
        }
        book.page("/ledger/schools/{school}/registers/{number}", .topUpAtDesk, about: school, inputs: partner) {
            try await UnclearPaymentPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/registers/{number}/assignment", .topUpAtDesk, about: school,
            inputs: partner.and(PaymentForms.account),
            again: { try await UnclearPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.assign($0) }
        book.form(
            "/ledger/schools/{school}/registers/{number}/return", .topUpAtDesk, about: school,
            inputs: partner.and(PaymentForms.paper),
            again: { try await UnclearPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.markReturned($0) }
        book.form(
            "/ledger/schools/{school}/registers/{number}/not-ours", .topUpAtDesk, about: school, inputs: partner,
            again: { try await UnclearPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.decide(.notOurs, $0) }
        book.form(
            "/ledger/schools/{school}/registers/{number}/reopening", .topUpAtDesk, about: school, inputs: partner,
            again: { try await UnclearPaymentPage(for: $0, database, errors: $1) }
        ) { try await forms.decide(.reopen, $0) }
        book.page("/ledger/desk/bank-payments", .topUpAtDesk, about: .anySchool, inputs: CreditedPaymentsPage.query) {
            try await CreditedPaymentsPage(for: $0, database)
        }
        book.page("/ledger/schools/{school}/registers/{number}/allocation", .topUpAtDesk, about: school, inputs: partner) {
            try await AllocationPage(for: $0, database)
        }
        let allocation = AllocationForm(database: database, outbox: outbox)
        book.form(
            "/ledger/schools/{school}/registers/{number}/allocation", .topUpAtDesk, about: school, inputs: AllocationForm.inputs,
            again: { try await AllocationPage(for: $0, database, typed: $0.formReader().form, errors: $1) }
        ) { try await allocation.answer($0) }
    }
}
