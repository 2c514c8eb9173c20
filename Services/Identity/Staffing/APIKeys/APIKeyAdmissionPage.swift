import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Asks a director for the number of another school's key, and shows her that key before she lets it read her school.
struct APIKeyAdmissionPage: Page {
    struct Found: Encodable, Sendable {
        let name: String
        let number: String
        let issuer: String
        let term: String
        let scopes: ScopeTicks
    }

    static let template: String = "api-keys/admission"

    let title: String
    let section: String = "api-keys"
    let school: String
    let list: String
    let action: String
    let number: Field
    /// Nil until the number names a key.
    let found: Found?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let inputs: APIKeyInputs = APIKeyInputs()
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let typed: String? = form.reader?[inputs.number] ?? visit.query(inputs.number)
        let (reader, key) = try await database.read { tx -> (APIKeyReader, APIKey?) in
            let reader: APIKeyReader = try APIKeyReader(for: visit, in: tx)
            return (reader, try APIKey.admissible(typed ?? "", at: reader.school, on: reader.today, in: tx))
        }
        let unknown: FieldErrors = FieldErrors(inputs.number, visit.tr("No valid key of a school has this number."))
        title = visit.tr("Admit another school's key")
        school = reader.school.name
        list = Routes.address("/identity/schools/{school}/api-keys", reader.school.id)
        action = Routes.address("/identity/schools/{school}/api-keys/admission", reader.school.id)
        number = FormRenderer(for: visit, typed: nil, errors: key == nil && typed != nil ? unknown : errors).field(inputs.number, typed)
        found = key.map { (key: APIKey) -> Found in
            Found(
                name: key.name, number: key.number, issuer: key.issuerName, term: reader.term(of: key, visit),
                scopes: ScopeTicks(APIKey.scopes(at: reader.school), own: reader.own, prefix: "admit", form))
        }
    }
}
