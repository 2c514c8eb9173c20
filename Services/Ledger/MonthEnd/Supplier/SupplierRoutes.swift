import Directory
import Foundation
import HTTPTypes
import Messaging
import Paper
import Postgres
import Service
import Web

/// The routes of the supplier's acts, contracts and payments (SM-11, EX-9).
struct SupplierRoutes {
    let database: Database
    let outbox: Outbox
    /// Is called with the school and the moment once a change of its contracts has committed.
    let contractsChanged: @Sendable (UUID, Date) async throws -> Void

    func add(to book: inout RouteBook) {
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let ofAct = MealMonthForms.month.and(MealContract.input)
        book.report("/ledger/schools/{school}/act", .seeMealMonth, about: school, inputs: ofAct) {
            try await ActPage(ActPaper.of($0, database), $0)
        }
        for file in Paper.File.allCases {
            book.file(
                "/ledger/schools/{school}/act.\(file.rawValue)", .seeMealMonth, about: school, holding: .noNames,
                inputs: ofAct
            ) {
                try await ActPaper.of($0, database).paper($0).answer(file, $0)
            }
        }
        book.page("/ledger/schools/{school}/act/lines", .seeMealMonth, about: school, inputs: ActLines.query) {
            try await ActLinesPage.days(for: $0, database)
        }
        let ofDay = ActLines.query.and(ActLines.day).and(LatestRows.page)
        book.page("/ledger/schools/{school}/act/movements", .closeMealMonth, about: school, inputs: ofDay) {
            try await ActLinesPage.movements(for: $0, database)
        }
        addSupplierPayments(to: &book)
        addContracts(to: &book)
    }

    private func afterChange(_ visit: Visit, _ answer: Answer) async throws -> Answer {
        try await contractsChanged(visit.uuid("school"), visit.now)
        return answer
    }

    private func addContracts(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let contracts: String = "/ledger/schools/{school}/supplier/contracts"
        let offer: any Inputs = PartyForm.inputs.caterer.and(PartyForm.inputs.startsOn)
        book.page(contracts, .closeMealMonth, about: school, inputs: MealContract.input.and(Input.saved).and(offer)) {
            try await PartyPage(for: $0, database, isNew: true)
        }
        book.form(
            contracts, .closeMealMonth, about: school, inputs: PartyForm.inputs,
            again: { try await PartyPage(for: $0, database, isNew: true, errors: $1) }
        ) { [self] in try await afterChange($0, PartyForm.save($0, database, outbox, isNew: true)) }
        book.post("\(contracts)/cancellation", .closeMealMonth, about: school, inputs: MealContract.input) { [self] in
            try await afterChange($0, ContractForm.cancel($0, database))
        }
        book.askAgain(before: .post, contracts)
        let disagreements: String = "/ledger/schools/{school}/supplier/disagreements"
        book.page(disagreements, .closeMealMonth, about: school) { try await DisagreementsPage(for: $0, database) }
        book.post(disagreements, .closeMealMonth, about: school, inputs: ActDecisionForm.inputs) {
            try await ActDecisionForm.save($0, database)
        }
    }

    private func addSupplierPayments(to book: inout RouteBook) {
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let form = PaymentForm(database: database)
        book.page("/ledger/schools/{school}/supplier", .closeMealMonth, about: school, inputs: SupplierPage.query) {
            try await SupplierPage(for: $0, database)
        }
        book.page(
            "/ledger/schools/{school}/supplier/details", .closeMealMonth, about: school,
            inputs: PartyForm.inputs.side.and(Input.saved).and(MealContract.input)
        ) {
            try await PartyPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/supplier/details", .closeMealMonth, about: school, inputs: PartyForm.inputs,
            again: { try await PartyPage(for: $0, database, errors: $1) }
        ) { [self] in try await afterChange($0, PartyForm.save($0, database, outbox)) }
        book.form(
            "/ledger/schools/{school}/supplier/payments", .closeMealMonth, about: school, inputs: PaymentForm.fields,
            again: { try await SupplierPage(for: $0, database, errors: $1) }
        ) { try await form.record($0) }
        book.page("/ledger/schools/{school}/supplier/payments/{order}", .closeMealMonth, about: school, inputs: Input.saved) {
            try await SupplierPaymentPage(for: $0, database)
        }
        book.file("/ledger/schools/{school}/supplier/payments/{order}/order.txt", .closeMealMonth, about: school, holding: .noNames) {
            try await form.order($0)
        }
        book.form(
            "/ledger/schools/{school}/supplier/payments/{order}/reversal", .closeMealMonth, about: school, inputs: PaymentForm.reason,
            again: { try await SupplierPaymentPage(for: $0, database, errors: $1) }
        ) { try await form.reverse($0) }
    }
}
