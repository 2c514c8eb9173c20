import Directory
import Foundation
import HTTPTypes
import Postgres
import Web

/// The route that re-authenticates a user before a sensitive action in any service, and renews the session token.
struct ProofRoutes: Sendable {
    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.form(
            "/identity/session/proof", .seeOneself, about: .oneself, inputs: ProofPage.fields,
            again: { visit, errors in
                let reader = try await visit.formReader()
                let fields = ProofPage.fields
                return ProofPage(
                    visit, to: reader[fields.to] ?? "", back: reader[fields.back] ?? "", waiting: reader[fields.waiting] ?? "",
                    errors: errors)
            }
        ) { try await prove($0) }
    }

    private func prove(_ visit: Visit) async throws -> Answer {
        let fields = ProofPage.fields
        let viewer = visit.viewer
        let now = visit.now
        let (typed, to, back, waiting) = try await visit.formReader().read(fields.proof, fields.to, fields.back, fields.waiting)
        do {
            try await ProveAgain(personID: viewer.personID, sessionID: viewer.sessionID, typed: typed, address: visit.address, now: now)
                .run(cabinet.database, cabinet.box, cabinet.bench)
        } catch let refused as ProfileRefused {
            throw FieldErrors(refused.fields.mapValues(visit.sentence))
        } catch is HashingBusy {
            throw FieldErrors(fields.proof, visit.tr("Too many people are signing in. Try again in a minute."))
        }
        let renewal = RenewSession(token: visit.cookie(SessionToken.renewalCookie) ?? "", now: now)
        let renewed = try await cabinet.database.transaction { transaction -> (OpenedSession, SignedInPerson)? in
            guard case .renewed(let session) = try renewal.run(in: transaction, cabinet.outbox) else { return nil }
            return try SignedInPerson.read(session.personID, in: transaction).map { (session, $0) }
        }
        let signIn = SignInRoutes(cabinet: cabinet)
        guard let (session, person) = renewed else { return signIn.cleared(.seeOther("/identity/sign-in?why=ended")) }
        return try await signIn.cookies(.page(ProvedPage(visit, to: to, back: back, waiting: waiting)), person, session, now)
    }
}
