import Directory
import Postgres
import Web

/// Saves the convenient address that a guardian types on the certificate's page (SE-10).
/// The navigator's page offers the other ways to set it.
struct SaveConvenientAddress {
    static let typed = ConvenientAddressInputs().typed

    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let guardian = visit.viewer.personID
        let reader = try await visit.formReader()
        let typed = try reader.read(Self.typed)
        try await database.transaction { tx in
            // The same text keeps the place that was chosen for it.
            guard reader.has(Self.typed), try typed != ConvenientAddress.of(guardian, in: tx)?.typed else { return }
            try ConvenientAddress.save(ConvenientAddress.placing(typed, in: tx), of: guardian, in: tx)
        }
        return .seeOther(ChildCertificatePage.address(child, after: .address))
    }
}
