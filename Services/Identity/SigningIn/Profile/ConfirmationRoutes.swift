import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The page behind the link of a confirmation letter.
struct ConfirmationPage: Page {
    static let template = "confirmation/show"
    let title: String
    let section = ""
    let action: String
    /// Masked: the link may have come into other hands.
    let email: String
    let isDone: Bool
    let isOver: Bool
    /// Asked for an address that the school has changed.
    let password: Field?
    /// The way to sign in and come back, which replaces the form where such an address is of an account without a password.
    let signIn: String?
}

/// What there is to confirm, shown at the first sign-in and from the profile (ID-14, ID-16).
struct OwnAddressPage: Page {
    static let template = "confirmation/own"
    let title: String
    let section = "profile"
    let login: String
    let email: String?
    let waits: Bool
    /// The warning that the waiting address gets no digests or alerts; nil for an address from the school's list, which does.
    let undelivered: String?
    /// Whether a letter with a link that is good has gone there.
    let isSent: Bool
    let isMailOff: Bool
    let next: String
    /// What became of the wish for another letter.
    let notice: String?
    /// Whether a curator can give him a new password. A school's only curator and a municipality's staff have none.
    let hasCurator: Bool
    /// Whether registering has led here.
    let isNew: Bool
    /// Where the form asks for another letter; it keeps the way on.
    let action: String
}

/// Addresses are confirmed: by the link of the letter without signing in, and the letter once more from the profile.
struct ConfirmationRoutes: Sendable {
    /// What is asked besides the link.
    private enum Proof: Sendable {
        case notNeeded, password
        /// The account has no password, and this browser is not signed in to it.
        case signIn
        /// The account has no password, and this browser is signed in to it.
        case session
    }

    private struct Link: Sendable {
        let found: LetterToken.Found
        let proof: Proof
    }

    private static let password = Input.raw("password")

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.open(.get, "/identity/confirmation/{token}") { visit in
            let link: Link? = try await link(visit)
            return answer(visit, try visit.parameter("token"), email: link?.found.email, asking: link?.proof ?? .notNeeded)
        }
        book.open(.post, "/identity/confirmation/{token}", inputs: Self.password.conditional) { try await confirm($0) }
        book.page("/identity/profile/confirmation", .seeOneself, about: .oneself, inputs: SignInRoutes.returnPath) {
            try await own($0, notice: nil)
        }
        book.post("/identity/profile/confirmation", .seeOneself, about: .oneself, inputs: SignInRoutes.returnPath.inQuery) { visit in
            let (person, now, letters) = (visit.viewer.personID, visit.now, cabinet.letters)
            let outcome = try await cabinet.database.transaction {
                try AskToConfirmAgain(personID: person, now: now).run(in: $0, letters)
            }
            switch outcome {
            case .sent, .nothingToConfirm: return .page(try await own(visit, notice: outcome == .nothingToConfirm ? nil : visit.tr("The e-mail is on its way.")))
            case .wait(let until):
                let text = visit.tr("Too many e-mails. Try again at %@.", visit.format.time(until.addingTimeInterval(60)))
                return .page(try await own(visit, notice: text), .tooManyRequests)
                    .with(.retryAfter, "\(max(1, Int(until.timeIntervalSince(now))))")
            }
        }
    }

    private func link(_ visit: Visit) async throws -> Link? {
        let token: String = try visit.parameter("token")
        let session: UUID? = visit.isSignedIn ? visit.viewer.sessionID : nil
        return try await cabinet.database.read { tx -> Link? in
            guard let found = try LetterToken.look(token, .confirm, now: visit.now, in: tx) else { return nil }
            guard try ConfirmAddress.needsProof(found, in: tx) else { return Link(found: found, proof: .notNeeded) }
            let login: Bool? = try tx.first("select true from login where person_id = \(found.personID)", as: Bool.self)
            guard login == nil else { return Link(found: found, proof: .password) }
            let own: Bool? = try tx.first(
                "select true from session where id = \(session)::uuid and person_id = \(found.personID) and ended_at is null",
                as: Bool.self)
            return Link(found: found, proof: own == nil ? .signIn : .session)
        }
    }

    private func confirm(_ visit: Visit) async throws -> Answer {
        let token: String = try visit.parameter("token")
        let link: Link? = try await link(visit)
        let proof: Proof = link?.proof ?? .notNeeded
        guard proof != .signIn else { return answer(visit, token, email: link?.found.email, asking: proof, isRefused: true) }
        if let link, proof == .password {
            let typed: String = try await visit.formReader()[Self.password] ?? ""
            do {
                try await OwnPassword(personID: link.found.personID, password: typed, now: visit.now)
                    .prove(cabinet.database, cabinet.bench, field: Self.password.name)
            } catch let refused as ProfileRefused {
                let wrong: String? = refused.fields[Self.password.name].map(visit.sentence)
                return answer(visit, token, email: link.found.email, asking: proof, isRefused: true, wrong: wrong)
            }
        }
        let command = ConfirmAddress(token: token, now: visit.now, isProved: proof != .notNeeded)
        let email: String? = try await cabinet.database.transaction { [outbox = cabinet.outbox] in try command.run(in: $0, outbox) }
        return answer(visit, token, email: email, isDone: true)
    }

    private func answer(
        _ visit: Visit, _ token: String, email: String?, isDone: Bool = false, asking proof: Proof = .notNeeded, isRefused: Bool = false,
        wrong: String? = nil
    ) -> Answer {
        let action: String = Routes.address("/identity/confirmation/{token}", token)
        let password: Field = .password(
            Self.password.name, visit.tr("Your current password"),
            hint: visit.tr("The school entered this address, so only your password can confirm it."), wrong: wrong)
        return .page(
            ConfirmationPage(
                title: visit.tr("Confirming the address"), action: action,
                email: email.map(EmailAddress.masked) ?? "", isDone: isDone && email != nil, isOver: email == nil,
                password: proof == .password ? password : nil,
                signIn: proof == .signIn ? Routes.address("/identity/sign-in", query: ["to": ReturnPath(action)]) : nil),
            email == nil ? .gone : isRefused ? .unprocessableContent : .ok
        ).with(.cacheControl, "no-store")
    }

    private func own(_ visit: Visit, notice: String?) async throws -> OwnAddressPage {
        let (id, now) = (visit.viewer.personID, visit.now)
        let found = try await cabinet.database.read { transaction -> (OwnProfile, Bool)? in
            guard let profile = try OwnProfile.read(id, now: now, in: transaction) else { return nil }
            let email = profile.newEmail ?? profile.email ?? ""
            return (profile, try LetterToken.isOut(.confirm, for: id, at: email, now: now, in: transaction))
        }
        guard let (profile, isSent) = found else { throw Problem.notFound }
        let isAlone: Bool = try await cabinet.database.read { try OutOfReach.isOfEveryCurator(id, in: $0) }
        let isMailOff: Bool = try await cabinet.database.read { try MailSetting.isOff(in: $0) }
        let next: String? = SignInRoutes.local(visit.query(SignInRoutes.returnPath))
        let waits: Bool = profile.newEmail != nil || (profile.email != nil && !profile.isEmailConfirmed)
        let isListed: Bool = profile.isEmailFromSchool && (profile.newEmail ?? profile.email) == profile.email
        return OwnAddressPage(
            title: visit.tr("Confirm your data"), login: profile.login ?? "", email: profile.newEmail ?? profile.email,
            waits: waits,
            undelivered: waits && !isListed && !isMailOff
                ? visit.tr("Until you confirm this address, the school's e-mails will not come to it.") : nil,
            isSent: isSent && !isMailOff,
            isMailOff: isMailOff,
            next: next ?? "/", notice: isMailOff ? nil : notice,
            hasCurator: !isAlone, isNew: visit.query(SignInRoutes.returnPath) != nil,
            action: Routes.address("/identity/profile/confirmation", query: ["to": next.map(ReturnPath.init)]))
    }
}
