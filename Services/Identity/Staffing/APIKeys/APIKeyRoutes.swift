import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// A director issues, admits and revokes the keys of programs, and the accountant grants `money`. The authorised body keeps a town's keys.
///
/// Whatever lets a key read more asks for the password, at every school. Whatever narrows a key asks for nothing.
struct APIKeyRoutes: Sendable {
    let cabinet: Cabinet
    private let inputs: APIKeyInputs = APIKeyInputs()

    init(cabinet: Cabinet) { self.cabinet = cabinet }

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        let database: Database = cabinet.database
        book.page("/identity/api-keys", .grantAPIScopes, about: .anySchool) { try await APIKeysPage(for: $0, database) }
        book.page("/identity/schools/{school}/api-keys", .grantAPIScopes, about: school) { try await APIKeysPage(for: $0, database) }
        book.form(
            "/identity/schools/{school}/api-keys", .issueAPIKeys, about: school,
            inputs: inputs.name.and(inputs.scopes, inputs.lastDay, inputs.password),
            again: { try await APIKeysPage(for: $0, database, errors: $1) }
        ) { try await issue($0) }
        book.page("/identity/schools/{school}/api-keys/admission", .issueAPIKeys, about: school, inputs: inputs.number) {
            try await APIKeyAdmissionPage(for: $0, database)
        }
        book.form(
            "/identity/schools/{school}/api-keys/admission", .issueAPIKeys, about: school,
            inputs: inputs.number.and(inputs.scopes, inputs.password),
            again: { try await APIKeyAdmissionPage(for: $0, database, errors: $1) }
        ) { try await admit($0) }
        book.page("/identity/schools/{school}/api-keys/{key}", .grantAPIScopes, about: school) { try await APIKeyPage(for: $0, database) }
        book.form(
            "/identity/schools/{school}/api-keys/{key}", .grantAPIScopes, about: school, inputs: inputs.scopes.and(inputs.password),
            again: { try await APIKeyPage(for: $0, database, errors: $1) }
        ) { try await grant($0) }
        book.post("/identity/schools/{school}/api-keys/{key}/withdrawal", .grantAPIScopes, about: school, inputs: inputs.scope) {
            try await withdraw($0)
        }
        book.post("/identity/schools/{school}/api-keys/{key}/end", .issueAPIKeys, about: school) { visit in
            let key: UUID = try visit.uuid("key")
            try await change(visit) { changes, _, tx in try changes.end(key, in: tx) }
            return .seeOther(Routes.address("/identity/schools/{school}/api-keys", try visit.uuid("school")))
        }
    }

    private func issue(_ visit: Visit) async throws -> Answer {
        let (name, scopes, lastDay, password) = try await visit.formReader().read(
            inputs.name, inputs.scopes, inputs.lastDay, inputs.password)
        try await prove(password, visit)
        let page: IssuedAPIKeyPage = try await change(visit) { changes, reader, tx in
            let key: ChangeAPIKeys.Issued = try changes.issue(name, scopes.granted(by: visit.viewer.personID), lastDay: lastDay, in: tx)
            return IssuedAPIKeyPage(
                title: visit.tr("The key is issued"), name: name, secret: key.secret.text, number: key.number,
                installation: cabinet.publicAddress, schoolID: reader.school.id,
                address: Routes.address("/identity/schools/{school}/api-keys/{key}", reader.school.id, key.id),
                waitsForAccountant: !scopes.allSatisfy(reader.own.contains))
        }
        return Answer.page(page).with(.cacheControl, "no-store")
    }

    private func admit(_ visit: Visit) async throws -> Answer {
        let (number, scopes, password) = try await visit.formReader().read(inputs.number, inputs.scopes, inputs.password)
        try await prove(password, visit)
        let key: UUID = try await change(visit) { changes, _, tx in
            do {
                return try changes.admit(number: number, scopes, grantor: visit.viewer.personID, in: tx)
            } catch ChangeAPIKeys.Refused.noKey {
                throw FieldErrors(inputs.number, visit.tr("No valid key of a school has this number."))
            }
        }
        return try page(of: key, visit)
    }

    private func grant(_ visit: Visit) async throws -> Answer {
        let key: UUID = try visit.uuid("key")
        let (scopes, password) = try await visit.formReader().read(inputs.scopes, inputs.password)
        try await prove(password, visit)
        try await change(visit) { changes, _, tx in try changes.grant(scopes, of: key, grantor: visit.viewer.personID, in: tx) }
        return try page(of: key, visit)
    }

    private func withdraw(_ visit: Visit) async throws -> Answer {
        let key: UUID = try visit.uuid("key")
        guard let scope: APIScope = try await visit.formReader()[inputs.scope] else { throw Problem.badRequest }
        try await change(visit) { changes, reader, tx in
            guard reader.mayWithdraw(scope) else { throw Problem.notFound }
            try changes.withdraw(scope, of: key, in: tx)
        }
        return try page(of: key, visit)
    }

    private func page(of key: UUID, _ visit: Visit) throws -> Answer {
        .seeOther(Routes.address("/identity/schools/{school}/api-keys/{key}", try visit.uuid("school"), key))
    }

    private func prove(_ password: String, _ visit: Visit) async throws {
        do {
            try await OwnPassword(personID: visit.viewer.personID, password: password, now: visit.now)
                .prove(cabinet.database, cabinet.bench, field: inputs.password.name)
        } catch let refused as ProfileRefused {
            throw FieldErrors(refused.fields.mapValues(visit.sentence))
        } catch is HashingBusy {
            throw FieldErrors(inputs.password, visit.tr("Too many people are signing in. Try again in a minute."))
        }
    }

    private func change<Outcome: Sendable>(
        _ visit: Visit, _ work: @escaping @Sendable (ChangeAPIKeys, APIKeyReader, borrowing Transaction) throws -> Outcome
    ) async throws -> Outcome {
        do {
            return try await cabinet.database.transaction { [outbox = cabinet.outbox] tx in
                let reader: APIKeyReader = try APIKeyReader(for: visit, in: tx)
                return try work(ChangeAPIKeys(school: reader.school, by: visit.viewer.personID, now: visit.now, outbox: outbox), reader, tx)
            }
        } catch let refused as ChangeAPIKeys.Refused {
            switch refused {
            case .noKey: throw Problem.notFound
            case .ended: throw FieldErrors(inputs.scopes, visit.tr("This key has ended, and nothing can be granted to it."))
            case .scope: throw FieldErrors(inputs.scopes, visit.tr("You cannot grant this here."))
            case .lastDay: throw FieldErrors(inputs.lastDay, visit.tr("Choose a day within two years from today."))
            }
        }
    }
}
