import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The second step in the profile.
struct SecondFactorRoutes: Sendable {
    private static let password = Input.raw("password", cutTo: 1000)
    private static let code = Input.raw("code", cutTo: 40)
    private static let outcome = Input.line("done", maximumLength: 20)

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.page("/identity/profile/second-factor", .seeOneself, about: .oneself, inputs: Self.outcome) { visit in
            try await page(visit, done: visit.query(Self.outcome).flatMap { Self.done[$0] }.map { visit.tr($0) })
        }
        book.post("/identity/profile/second-factor", .seeOneself, about: .oneself, inputs: Self.password) { try await begin($0) }
        book.post("/identity/profile/second-factor/confirmation", .seeOneself, about: .oneself, inputs: Self.code) { try await confirm($0) }
        book.post("/identity/profile/second-factor/codes", .seeOneself, about: .oneself, inputs: Self.password) { visit in
            let form = try await visit.formReader()
            return try await refusing(visit) {
                let codes = try await RenewRecoveryCodes(
                    personID: visit.viewer.personID, password: form[Self.password] ?? "", now: visit.now
                ).run(cabinet.database, cabinet.box, cabinet.bench)
                return sheet(visit, codes)
            }
        }
        book.post("/identity/profile/second-factor/end", .seeOneself, about: .oneself, inputs: Self.password) { visit in
            let form = try await visit.formReader()
            return try await refusing(visit) {
                try await EndSecondFactor(
                    personID: visit.viewer.personID, password: form[Self.password] ?? "", now: visit.now
                ).run(cabinet.database, cabinet.letters, cabinet.bench)
                return .seeOther("/identity/profile/second-factor?done=off")
            }
        }
    }

    private static let done = ["off": "The second step is switched off."]

    private func begin(_ visit: Visit) async throws -> Answer {
        let form = try await visit.formReader()
        let (person, now, box) = (visit.viewer.personID, visit.now, cabinet.box)
        return try await refusing(visit) {
            try await OwnPassword(personID: person, password: form[Self.password] ?? "", now: now)
                .prove(cabinet.database, cabinet.bench, field: "begin-password")
            _ = try await cabinet.database.transaction { try SetUpSecondFactor(personID: person, now: now).begin(box, in: $0) }
            return .seeOther("/identity/profile/second-factor")
        }
    }

    private func confirm(_ visit: Visit) async throws -> Answer {
        let typed = try await visit.formReader()[Self.code] ?? ""
        let (viewer, now, box, letters) = (visit.viewer, visit.now, cabinet.box, cabinet.letters)
        return try await refusing(visit) {
            let codes = try await cabinet.database.transaction { transaction in
                try SetUpSecondFactor(personID: viewer.personID, now: now)
                    .confirm(typed, keeping: viewer.sessionID, box, letters, in: transaction)
            }
            guard let codes else {
                throw ProfileRefused(fields: ["code": "Incorrect code. Check the app and your phone's clock."])
            }
            return sheet(visit, codes)
        }
    }

    private func sheet(_ visit: Visit, _ codes: [RecoveryCode]) -> Answer {
        .page(RecoveryCodesPage(title: visit.tr("Recovery codes"), codes: codes.map(\.text))).with(.cacheControl, "no-store")
    }

    private func refusing(_ visit: Visit, _ act: () async throws -> Answer) async throws -> Answer {
        do {
            return try await act()
        } catch let refused as ProfileRefused {
            return .page(try await page(visit, wrong: refused.fields), .unprocessableContent).with(.cacheControl, "no-store")
        } catch is HashingBusy {
            throw Problem(.serviceUnavailable, "Too many people are signing in. Try again in a minute.")
        }
    }

    private func page(_ visit: Visit, done: String? = nil, wrong: [String: FieldMessage] = [:]) async throws -> SecondFactorPage {
        let (person, now, box) = (visit.viewer.personID, visit.now, cabinet.box)
        let (factor, waiting, login) = try await cabinet.database.read { transaction -> (SecondFactor, TimeCode?, String) in
            let factor = try SecondFactor.read(of: person, in: transaction)
            let waiting = factor.isOn ? nil : try SetUpSecondFactor(personID: person, now: now).waiting(box, in: transaction)
            let login = try transaction.first("select name from login where person_id = \(person)", as: String.self)
            return (factor, waiting, login ?? "")
        }
        return SecondFactorPage(
            visit, factor, waiting: try waiting.map { try NewTimeCode($0, account: login, publicAddress: cabinet.publicAddress) },
            done: done, wrong: wrong)
    }
}
