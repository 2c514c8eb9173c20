import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The keys that read a school or a municipality, with the form that issues one.
struct APIKeysPage: Page {
    struct Row: Encodable, Sendable {
        let name: String
        let number: String
        let address: String
        let term: String
        let reads: String?
        /// Says that a scope has ended with its grantor's role, or that nobody grants it.
        let notice: String?
    }

    struct Issuing: Encodable, Sendable {
        let action: String
        let isOpen: Bool
        let name: Field
        let lastDay: Field
        let scopes: ScopeTicks
    }

    static let template: String = "api-keys/index"

    let title: String
    let section: String = "api-keys"
    let school: String
    let keys: [Row]
    /// Nil for the accountant.
    let issuing: Issuing?
    /// The page that admits another school's key; nil for the accountant, and at a municipality.
    let admission: String?
    /// The log's lines about keys; nil for a reader who has no log.
    let log: String?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (reader, all) = try await database.read { tx -> (APIKeyReader, [APIKey]) in
            let reader: APIKeyReader = try APIKeyReader(for: visit, in: tx)
            return (reader, try APIKey.listed(at: reader.school, now: visit.now, in: tx))
        }
        let place: SchoolRecord = reader.school
        let inputs: APIKeyInputs = APIKeyInputs()
        let isDirector: Bool = reader.isIssuer && !place.isMunicipality
        title = visit.tr("Keys for programs")
        school = place.name
        keys = (all.filter { $0.isAlive(on: reader.today) } + all.filter { !$0.isAlive(on: reader.today) }).map {
            Self.row($0, reader, visit)
        }
        let issuing: Issuing = Issuing(
            action: Routes.address("/identity/schools/{school}/api-keys", place.id), isOpen: errors != nil,
            name: form.field(inputs.name), lastDay: form.field(inputs.lastDay, reader.today + 365),
            scopes: ScopeTicks(APIKey.scopes(at: place), own: reader.own, prefix: "issue", form))
        self.issuing = reader.isIssuer ? issuing : nil
        admission = isDirector ? Routes.address("/identity/schools/{school}/api-keys/admission", place.id) : nil
        log = isDirector ? Routes.address("/identity/audit", query: ["kind": AuditKind.apiKeys.rawValue]) : nil
    }

    private static func row(_ key: APIKey, _ reader: APIKeyReader, _ visit: Visit) -> Row {
        let scopes: [APIKey.Scope] = key.isAlive(on: reader.today) ? key.scopes : []
        func sentence(_ meant: (APIKey.Scope) -> Bool, _ text: (String) -> String) -> String? {
            let titles: [String] = scopes.filter(meant).map { visit.tr($0.scope.title) }
            return titles.isEmpty ? nil : text(titles.joined(separator: "; "))
        }
        return Row(
            name: key.name, number: key.number,
            address: Routes.address("/identity/schools/{school}/api-keys/{key}", reader.school.id, key.id),
            term: reader.term(of: key, visit), reads: sentence({ $0.isInForce }, { $0 }),
            notice: sentence({ !$0.isInForce && $0.grantor != nil }, { visit.tr("Ended with the grantor's role: %@.", $0) })
                ?? sentence({ $0.grantor == nil }, { visit.tr("Not granted: %@.", $0) }))
    }
}

/// The only page that shows a key's secret.
struct IssuedAPIKeyPage: Page {
    static let template: String = "api-keys/issued"

    let title: String
    let section: String = "api-keys"
    let name: String
    let secret: String
    let number: String
    /// The scheme and host of the API.
    let installation: String
    let schoolID: UUID
    /// The key's own page.
    let address: String
    /// Whether a chosen scope waits for the accountant.
    let waitsForAccountant: Bool
}
