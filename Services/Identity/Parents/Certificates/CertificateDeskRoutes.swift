import Directory
import Events
import Lists
import Service
import Web

/// The routes of a register keeper.
///
/// `{school}` is the register, and each handler checks that `{child}` and `{member}` belong to it.
struct CertificateDeskRoutes {
    let parts: Parts

    func add(to book: inout RouteBook) {
        let database = parts.database
        let register = RouteSubject.school(parameter: "school")
        let forms = DeskForms(database: database, outbox: parts.outbox)
        book.get("/identity/certificates", .keepCertificates, about: .anySchool) { try await CertificateRegistersPage.answer($0, database) }
        book.page(
            "/identity/schools/{school}/certificates", .keepCertificates, about: register,
            inputs: CertificateDeskPage.search.and(CertificateDeskPage.sent)
        ) { try await CertificateDeskPage.read(for: $0, database) }
        book.file("/identity/schools/{school}/certificates.xlsx", .keepCertificates, about: register, holding: .names(.certificateRegister))
        {
            try await RegisterSheet.answer($0, database)
        }
        book.post("/identity/schools/{school}/certificate-issues/{member}", .keepCertificates, about: register) {
            try await forms.issueToSchool($0)
        }
        RegisterList.door.add(to: &book, database, parts.outbox, parts.pages)

        let again: @Sendable (Visit, FieldErrors) async throws -> RegisteredChildPage = {
            try await RegisteredChildPage(for: $0, database, errors: $1)
        }
        book.page("/identity/schools/{school}/certificates/{child}", .keepCertificates, about: register) {
            try await RegisteredChildPage(for: $0, database)
        }
        book.live("/identity/schools/{school}/certificates/{child}/answer", .keepCertificates, about: register) {
            try await RegisteredChildPage.answer(for: $0, database)
        }
        book.form(
            "/identity/schools/{school}/certificates/{child}/issue", .keepCertificates, about: register, inputs: DeskForms.number,
            again: again
        ) {
            try await forms.issue($0)
        }
        book.form(
            "/identity/schools/{school}/certificates/{child}/activation", .keepCertificates, about: register,
            inputs: DeskForms.number.and(DeskForms.isChecked), again: again
        ) { try await forms.activate($0) }
        book.form(
            "/identity/schools/{school}/certificates/{child}/decline", .keepCertificates, about: register, inputs: DeskForms.reason,
            again: again
        ) {
            try await forms.decline($0)
        }
        book.form(
            "/identity/schools/{school}/certificates/{child}/settlement", .keepCertificates, about: register,
            inputs: DeskForms.stored.and(DeskForms.otherNumber), again: again
        ) { try await forms.settle($0) }
    }
}
