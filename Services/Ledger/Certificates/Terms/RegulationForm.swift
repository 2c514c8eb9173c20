import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Saves a register's Regulation of certificates.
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
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        .seeOther(Routes.address("/ledger/schools/{school}/certificate-regulation", try await store(visit), query: ["saved": 1]))
    }

    /// Saves the submitted Regulation, publishes the register's terms, and returns the register's ID.
    func store(_ visit: Visit) async throws -> UUID {
        let register = try visit.uuid("school")
        let (excerpt, contact) = try await visit.formReader().read(Self.inputs.excerpt, Self.inputs.contact)
        let regulation = Regulation(excerpt: excerpt, contact: contact)
        try await database.transaction { [outbox] tx in
            try tx.requireRegister(register)
            try regulation.save(for: register, by: visit.viewer.personID, at: visit.now, in: tx)
            try RegisterTerms.tell(register, changesNominals: false, in: tx, outbox)
        }
        return register
    }
}
