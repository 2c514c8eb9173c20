import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves a school's Regulation of certificates.
struct RegulationForm {
    struct Fields: Inputs {
        let excerpt = Input.text(
            "excerpt", .tr("Excerpt of the municipal Regulation"), maximumLength: Regulation.maximumLength,
            hint: .tr("Families read it behind the question mark beside what a certificate can pay.")
        ).or("")
        let contact = Input.text(
            "contact", .tr("Whom families ask about certificates"), maximumLength: Regulation.maximumLength,
            hint: .tr("The organisation that keeps their register, or the authorised body: name, telephone, hours.")
        ).or("")
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (excerpt, contact) = try await visit.formReader().read(Self.inputs.excerpt, Self.inputs.contact)
        let regulation = Regulation(excerpt: excerpt, contact: contact)
        try await database.transaction { try regulation.save(for: school, by: visit.viewer.personID, at: visit.now, in: $0) }
        return .seeOther(Routes.address("/ledger/schools/{school}/certificate-regulation", school, query: ["saved": 1]))
    }
}
