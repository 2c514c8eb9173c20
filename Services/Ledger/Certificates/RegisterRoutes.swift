import Directory
import Messaging
import Postgres
import Web

/// The routes for a register's terms, and for the decisions of a school that keeps its own (CE-1, CE-3).
struct RegisterRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        let outbox = outbox
        let school = RouteSubject.school(parameter: "school")
        let terms = "/ledger/schools/{school}/certificate-terms"
        book.get("/ledger/certificate-terms", .setCertificateTerms, about: .anySchool) { try await TermsPage.lead($0, database) }
        book.page(terms, .setCertificateTerms, about: school, inputs: TermsPage.year.and(Input.saved)) {
            try await TermsPage(for: $0, database)
        }
        book.form(
            terms, .setCertificateTerms, about: school, inputs: TermsForm.inputs,
            again: { try await TermsPage(for: $0, database, errors: $1) }
        ) { try await TermsForm(database: database, outbox: outbox).save($0) }
        book.form(
            "/ledger/schools/{school}/certificate-terms/regulation", .setCertificateTerms, about: school, inputs: RegulationForm.inputs,
            again: { try await TermsPage(for: $0, database, errors: $1) }
        ) { visit in
            let register = try await RegulationForm(database: database, outbox: outbox).store(visit)
            return .seeOther(Routes.address("/ledger/schools/{school}/certificate-terms", register, query: ["saved": 1]))
        }
        let requests = "/ledger/schools/{school}/certificate-requests"
        book.page(requests, .manageSubsidies, about: school, inputs: RequestsPage.search.and(Input.saved)) {
            try await RequestsPage(for: $0, database)
        }
        book.form(
            requests, .manageSubsidies, about: school, inputs: RequestsForm.inputs,
            again: { try await RequestsPage(for: $0, database, errors: $1) }
        ) { try await RequestsForm(database: database, outbox: outbox).decide($0) }
    }
}
