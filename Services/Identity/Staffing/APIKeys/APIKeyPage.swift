import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One key at one school: who grants each scope, and the forms that grant, withdraw and end.
struct APIKeyPage: Page {
    struct Scope: Encodable, Sendable {
        let scope: String
        let title: String
        let state: String
        let used: String?
        let mayWithdraw: Bool
    }

    static let template: String = "api-keys/show"

    let title: String
    let section: String = "api-keys"
    let list: String
    let term: String
    let number: String
    let issuer: String
    /// The identifier of this school or municipality, which the API's paths need.
    let schoolID: UUID
    /// Whether the page explains how further schools admit the key.
    let isShareable: Bool
    let scopes: [Scope]
    /// Names the accountants while `money` waits for one of them; nil otherwise.
    let asking: String?
    let action: String
    let withdrawal: String
    /// The scopes that the reader can grant now; nil if there are none.
    let granting: ScopeTicks?
    let ending: Confirmation?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id: UUID = try visit.uuid("key")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (reader, key, accountants) = try await database.read { tx -> (APIKeyReader, APIKey, [String]?) in
            let reader: APIKeyReader = try APIKeyReader(for: visit, in: tx)
            guard let key: APIKey = try APIKey.one(id, at: reader.school.id, in: tx) else { throw Problem.notFound }
            let waits: Bool = key.isAlive(on: reader.today) && key.scopes.contains { $0.scope == .money && !$0.isInForce }
            guard waits, !reader.own.contains(.money) else { return (reader, key, nil) }
            return (reader, key, try Self.accountants(of: reader.school.id, in: tx))
        }
        let school: UUID = reader.school.id
        let isAlive: Bool = key.isAlive(on: reader.today)
        title = key.name
        list = Routes.address("/identity/schools/{school}/api-keys", school)
        term = reader.term(of: key, visit)
        number = key.number
        issuer = key.issuerName
        schoolID = school
        isShareable = isAlive && reader.isIssuer && key.issuerID == school && !reader.school.isMunicipality
        scopes = key.scopes.map { one in
            Scope(
                scope: one.scope.rawValue, title: visit.tr(one.scope.title), state: Self.state(of: one, visit),
                used: one.usedOn.map { visit.tr("Last read: %@", visit.fullDate($0)) },
                mayWithdraw: isAlive && one.isInForce && reader.mayWithdraw(one.scope))
        }
        asking = accountants.map {
            $0.isEmpty ? visit.tr("Nobody has the accountant's role yet.") : visit.tr("Whom to ask: %@.", $0.joined(separator: ", "))
        }
        action = Routes.address("/identity/schools/{school}/api-keys/{key}", school, id)
        withdrawal = Routes.address("/identity/schools/{school}/api-keys/{key}/withdrawal", school, id)
        let open: [APIScope] = reader.own.filter { scope in isAlive && !key.scopes.contains { $0.scope == scope && $0.isInForce } }
        granting = open.isEmpty && errors == nil ? nil : ScopeTicks(open, own: open, prefix: "grant", form)
        ending = isAlive && reader.isIssuer ? Self.ending(of: key, at: school, visit) : nil
    }

    private static func accountants(of school: UUID, in tx: borrowing Transaction) throws -> [String] {
        try tx.records(
            """
            select surname, given_name, patronymic from person p
            where id in (select person_id from role_held where school_id = \(school) and role = \(Role.accountant.rawValue) and not ended)
            order by \(SQL.nameOrder(of: "p")), id
            """
        ) { try $0.optionalName()?.full ?? "" }
    }

    private static func state(of scope: APIKey.Scope, _ visit: Visit) -> String {
        guard let grantor: String = scope.grantor?.full else {
            return scope.scope == .money ? visit.tr("Opens once the accountant grants it.") : visit.tr("Nobody grants it.")
        }
        return scope.isInForce
            ? visit.tr("Granted by: %@", grantor)
            : visit.tr("Ended with the role of its grantor: %@. Whoever has that role now can grant it again.", grantor)
    }

    private static func ending(of key: APIKey, at school: UUID, _ visit: Visit) -> Confirmation {
        let isOwn: Bool = key.issuerID == school
        let act: String = isOwn ? visit.tr("Revoke the key") : visit.tr("End the key's admission")
        let sentence: String =
            isOwn
            ? visit.tr("The key stops working for good, also at the schools that have admitted it.")
            : visit.tr("The key stops reading your school, and goes on working at the others.")
        return Confirmation(
            id: "end", button: act, heading: key.name, sentence: sentence,
            action: Routes.address("/identity/schools/{school}/api-keys/{key}/end", school, key.id), decision: act)
    }
}
