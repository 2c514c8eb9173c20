import Configuration
import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Web

/// Signing in and out, and the renewal of tokens.
struct SignInRoutes: Sendable {
    /// A browser in which somebody has signed in before.
    static let deviceCookie = "__Host-device"
    private static let deviceLife = 365 * 86_400

    /// Where the browser goes afterwards; ``local(_:)`` checks it.
    static let returnPath = Input.raw("to")
    private static let login = Input.raw("login")
    private static let password = Input.raw("password")
    private static let ticket = Input.raw("ticket")
    private static let reason = Input.line("why", maximumLength: 20)
    private static let again = Input.raw("again")
    private static let session: Input<UUID> = .identifier("session")
    private static let school: Input<UUID> = .identifier("school")

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.open(.get, "/identity/sign-in", inputs: Self.returnPath.and(Self.reason, Self.login)) { try await show($0) }
        let proof: any Inputs = Self.login.and(Self.password, Self.returnPath.conditional, OwnPhoneTick.input)
        book.open(.post, "/identity/sign-in", inputs: proof) { try await signIn($0) }
        // Without a valid ticket any form is answered with a redirection, so no field is required.
        let choice: any Inputs = Self.ticket.and(Self.login, Self.password, Self.returnPath).conditional
        book.open(.post, "/identity/sign-in/password", inputs: choice) { try await choosePassword($0) }
        book.open(.post, "/identity/sign-out") { try await signOut($0) }
        book.open(.get, "/identity/session/renewal", inputs: Self.returnPath) { try await renew($0) }
        book.open(.post, "/identity/session/renewal", inputs: Self.returnPath.and(Self.again).inQuery) { try await renew($0) }
        book.open(.get, "/identity/session/expiry", inputs: Self.session.and(Self.school)) { visit in
            let (session, school): (UUID?, UUID?) = (visit.query(Self.session), visit.query(Self.school))
            return try await .json(cabinet.database.read { try SessionExpiry(of: session, at: school, in: $0) })
                .with(.cacheControl, "no-store")
        }
    }

    /// A path of ours to go to; nothing that leads to another site.
    static func local(_ path: String?) -> String? { ReturnPath.local(path) }

    private func show(_ visit: Visit) async throws -> Answer {
        // A browser that slept has lost the short cookie and kept the long one.
        if !visit.isSignedIn, visit.cookie(SessionToken.cookie) == nil, visit.cookie(SessionToken.renewalCookie) != nil {
            let to = Self.local(visit.query(Self.returnPath)) ?? "/"
            return .seeOther(Routes.address("/identity/session/renewal", query: ["to": ReturnPath(to)]))
        }
        var notice: String?
        switch visit.query(Self.reason) {
        case "out": notice = visit.tr("You are signed out.")
        case "ended": notice = visit.tr("Your password was changed on another device, or your session was ended. Sign in again.")
        case "over": notice = visit.tr("Your sign-in on this device is no longer valid. Sign in again.")
        case "unsent":
            notice = visit.tr(
                "A note of absence that was written without a connection has not reached the school. Sign in and write it again.")
        case "installed": notice = visit.tr("The application on the Home Screen needs a sign-in of its own, once. Safari stays signed in.")
        case "recovered": notice = visit.tr("The new password is saved. Sign in with it.")
        case "late": notice = visit.tr("The 15 minutes for choosing a password are up. Sign in again.")
        case "step": notice = visit.tr("The time for the second step is over. Sign in again.")
        default: break
        }
        let login = visit.query(Self.login) ?? ""
        return .page(try await page(visit, to: visit.query(Self.returnPath), login: login, notice: notice))
    }

    private func page(
        _ visit: Visit, to: String?, login: String, wrong: String? = nil, notice: String? = nil, isOwnPhone: Bool = false
    ) async throws -> SignInPage {
        let curator = try await cabinet.database.read { try SchoolCurator.theOnlyOne(in: $0) }
        return SignInPage(
            title: visit.tr("Sign in"), to: Self.local(to) ?? "", login: String(login.prefix(80)), wrong: wrong, notice: notice,
            curator: curator.map { visit.tr("Curator: %@.", $0.initials) },
            portal: cabinet.portal.map { _ in GosuslugiRoutes.link(to: Self.local(to)) },
            offersOwnPhone: OwnPhoneTick.isOffered(to: visit), isOwnPhone: isOwnPhone)
    }

    private func signIn(_ visit: Visit) async throws -> Answer {
        let form = try await visit.formReader()
        let (login, password) = (form[Self.login] ?? "", form[Self.password] ?? "")
        let to = Self.local(form[Self.returnPath])
        let isOwnPhone: Bool = form[OwnPhoneTick.input] == true
        func again(_ text: String, _ status: HTTPResponse.Status) async throws -> Answer {
            .page(try await page(visit, to: to, login: login, wrong: text, isOwnPhone: isOwnPhone), status)
        }
        guard password.utf8.count <= 1000, login.utf8.count <= 400 else {
            return try await again(visit.tr("Incorrect login or password."), .unprocessableContent)
        }
        let command = SignIn(
            login: login, password: password, address: visit.address, agent: visit.head[.userAgent] ?? "",
            device: visit.cookie(Self.deviceCookie), now: visit.now)
        do {
            let outcome = try await command.run(cabinet.database, cabinet.bench)
            switch outcome {
            case .signedIn(let session, let device):
                return try await enter(visit, session, device: device, to: to, isOwnPhone: isOwnPhone)
            case .secondStep, .mustSetUp:
                return OwnPhoneTick.carry(isOwnPhone, in: try await proceed(visit, outcome, to: to), to: visit)
            case .mustChange(let ticket, let name):
                let answer: Answer = .page(try await newPassword(visit, ticket: ticket.text, login: name, to: to ?? "", wrong: nil))
                return OwnPhoneTick.carry(isOwnPhone, in: answer.with(.cacheControl, "no-store"), to: visit)
            case .wrong(let left):
                let hint = left <= 3 ? " " + visit.trn(left, "%d attempt left.", "%d attempts left.") : ""
                return try await again(visit.tr("Incorrect login or password.") + hint, .unprocessableContent)
            case .wait(let until):
                return try await again(
                    visit.tr("Too many attempts. Try again at %@.", visit.format.time(until.addingTimeInterval(60))), .tooManyRequests
                ).with(.retryAfter, "\(max(1, Int(until.timeIntervalSince(visit.now))))")
            }
        } catch is HashingBusy {
            return try await again(
                visit.tr("Too many people are signing in. Try again in a minute."), .serviceUnavailable
            ).with(.retryAfter, "30")
        }
    }

    private func newPassword(
        _ visit: Visit, ticket: String, login: String, to: String, wrong: String?
    ) async throws -> NewPasswordPage {
        let hash = RandomToken.hash(ticket)
        let allowsSigns = try await cabinet.database.read { transaction -> Bool in
            guard let person = try transaction.first(
                "select person_id from password_ticket where token_hash = \(hash)", as: UUID.self)
            else { return false }
            return try PasswordPolicy.of(person, in: transaction).allowsSigns
        }
        return NewPasswordPage(
            title: visit.tr("Choose your password"), ticket: ticket, to: to, login: login,
            passwordHint: visit.passwordHint(allowsSigns: allowsSigns), wrong: wrong)
    }

    private func choosePassword(_ visit: Visit) async throws -> Answer {
        let form = try await visit.formReader()
        let (ticket, login) = (form[Self.ticket] ?? "", form[Self.login] ?? "")
        let to = Self.local(form[Self.returnPath])
        let command = ChooseNewPassword(
            ticket: ticket, password: form[Self.password] ?? "", address: visit.address,
            agent: visit.head[.userAgent] ?? "", now: visit.now)
        switch try await command.run(cabinet.database, cabinet.outbox, cabinet.bench, cabinet.common) {
        case .signedIn(let outcome):
            return try await proceed(visit, outcome, to: to)
        case .refused(let refused):
            return .page(
                try await newPassword(visit, ticket: ticket, login: login, to: to ?? "", wrong: visit.tr(refused.text)),
                .unprocessableContent
            ).with(.cacheControl, "no-store")
        case .over:
            return .seeOther("/identity/sign-in?why=late")
        }
    }

    /// What follows the proof of who somebody is, by whatever door he came: the cabinet, or the second step before it.
    func proceed(_ visit: Visit, _ outcome: SignIn.Outcome, to: String?) async throws -> Answer {
        switch outcome {
        case .signedIn(let session, let device): return try await enter(visit, session, device: device, to: to)
        case .secondStep(let ticket):
            return .page(SecondStepPage(visit, ticket: ticket.text, to: to ?? "", wrong: nil)).with(.cacheControl, "no-store")
        case .mustSetUp(let ticket):
            return try await SecondStepRoutes(cabinet: cabinet).setUp(visit, ticket: ticket.text, to: to ?? "", wrong: nil)
        case .mustChange, .wrong, .wait: return .seeOther("/identity/sign-in?why=late")
        }
    }

    /// Signs in somebody who has just chosen his password (ID-13).
    func enterRegistered(_ visit: Visit, _ personID: UUID) async throws -> Answer {
        let outcome: SignIn.Outcome = try await cabinet.database.transaction { transaction in
            try SignIn.open(
                personID, device: nil, address: visit.address, agent: visit.head[.userAgent] ?? "", now: visit.now,
                in: transaction)
        }
        if case .signedIn(let session, let device) = outcome {
            return try await enter(visit, session, device: device, to: nil, isOwnPhone: false)
        }
        return try await proceed(visit, outcome, to: nil)
    }

    /// The three cookies and the way on.
    ///
    /// - Parameter isOwnPhone: whether «This is my phone» is ticked; nil if an earlier step of the sign-in has said so.
    func enter(_ visit: Visit, _ session: OpenedSession, device: RandomToken, to: String?, isOwnPhone: Bool? = nil) async throws -> Answer {
        try await admit(visit, session, device: device, to: to, isOwnPhone: isOwnPhone) { .seeOther($0) }
    }

    /// The three cookies with a page that has to be seen first; its maker is told where the way goes on.
    func enter<P: Page>(
        _ visit: Visit, _ session: OpenedSession, device: RandomToken, to: String?, by page: (_ next: String) -> P
    ) async throws -> Answer {
        try await admit(visit, session, device: device, to: to, isOwnPhone: nil) { .page(page($0)) }
    }

    private func admit(
        _ visit: Visit, _ opened: OpenedSession, device: RandomToken, to: String?, isOwnPhone: Bool?, answer: (_ next: String) -> Answer
    ) async throws -> Answer {
        var session: OpenedSession = opened
        if isOwnPhone ?? OwnPhoneTick.isCarried(by: visit), OwnPhoneTick.isOffered(to: visit) {
            session = try await cabinet.database.transaction { try OwnPhone.lengthen(opened, now: visit.now, in: $0) }
        }
        let (person, place) = try await way(session.personID, to: to, now: visit.now)
        try await NoteBrowser(visit, person, given: device).run(cabinet.database, cabinet.letters)
        let entered: Answer = try await cookies(answer(place), person, session, visit.now)
            .settingCookie(Self.deviceCookie, device.text, seconds: Self.deviceLife)
        return OwnPhoneTick.carry(false, in: entered, to: visit)
    }

    /// Who has come in, and where he goes.
    private func way(_ personID: UUID, to: String?, now: Date) async throws -> (SignedInPerson, String) {
        let found = try await cabinet.database.read { transaction -> (SignedInPerson, [SchoolRecord])? in
            guard let person = try SignedInPerson.read(personID, in: transaction) else { return nil }
            let schools: [SchoolRecord] = try Directory.schools(SchoolsOf.person(personID, in: transaction), in: transaction)
            guard schools.contains(where: { !$0.keepsMarks }) else { return (person, schools) }
            // A teacher does not begin at the gradebook because her own child's school has one.
            let workplaces: [UUID] = try transaction.rows(
                "select school_id from role_held where person_id = \(personID) and not ended", as: UUID.self)
            return (person, schools.filter { workplaces.contains($0.id) })
        }
        guard let (person, schools) = found else { throw Problem.notFound }
        // The bare address of the site is no wish for the family's home: a parent who works here begins at work.
        let wanted = to == "/" && !person.children.isEmpty ? nil : to
        let isOffered = try await cabinet.database.read { try !RoleOffer.waiting(for: personID, now: now, in: $0).isEmpty }
        let next = isOffered && (to ?? "/") == "/" ? "/identity/profile" : wanted ?? StaffSections.start(of: person, at: schools)
        let outbox = cabinet.outbox
        let place: String = try await cabinet.database.transaction { transaction in
            try ConsentFacts.sayUndecided(of: personID, at: now, to: outbox, in: transaction)
            return try Welcome(next: next).begin(for: person, in: transaction)
        }
        return (person, place)
    }

    func cookies(
        _ answer: Answer, _ person: SignedInPerson, _ session: OpenedSession, _ now: Date
    ) async throws -> Answer {
        let token = try await cabinet.signer.token(for: person, session: session, now: now)
        // The token's cookie outlives the token: a browser that shows an expired one is sent to the renewal.
        let seconds = max(1, Int(session.expiresAt.timeIntervalSince(now)))
        // The proxy takes the token from the first cookie.
        return answer.settingCookie(SessionToken.cookie, token, seconds: seconds)
            .settingCookie(SessionToken.renewalCookie, session.renewal.text, seconds: seconds)
            .with(.cacheControl, "no-store")
    }

    func cleared(_ answer: Answer) -> Answer {
        answer.settingCookie(SessionToken.cookie, "", seconds: 0).settingCookie(SessionToken.renewalCookie, "", seconds: 0)
            .with(.cacheControl, "no-store")
    }

    private func renew(_ visit: Visit) async throws -> Answer {
        let to = Self.local(visit.query(Self.returnPath)) ?? "/"
        // A form whose token ran out comes by here with what was typed and is repeated where it was meant for.
        let isForm = visit.method == .post && visit.query(Self.again) != nil
        let isFetch = visit.method == .post && !isForm
        func signInPage(why: String? = nil) -> Answer { .seeOther(Routes.address("/identity/sign-in", query: ["to": ReturnPath(to), "why": why])) }
        guard let token = visit.cookie(SessionToken.renewalCookie), !token.isEmpty else {
            return isFetch ? Self.unauthorized : signInPage()
        }
        let (outbox, now) = (cabinet.outbox, visit.now)
        let renewed = try await cabinet.database.transaction { transaction -> (RenewSession.Outcome, SignedInPerson?) in
            let outcome = try RenewSession(token: token, now: now).run(in: transaction, outbox)
            guard case .renewed(let session) = outcome else { return (outcome, nil) }
            return (outcome, try SignedInPerson.read(session.personID, in: transaction))
        }
        guard case (.renewed(let session), let person?) = renewed else {
            guard !isFetch else { return cleared(Self.unauthorized) }
            let wasEnded: Bool = try await cabinet.database.read { try RenewSession(token: token, now: now).wasEndedByOwner(in: $0) }
            return cleared(signInPage(why: wasEnded ? "ended" : "over"))
        }
        return try await cookies(isFetch ? .noContent : isForm ? .repeated(at: to) : .seeOther(to), person, session, now)
            .replayedByProxy(of: visit)
    }

    private static let unauthorized = Answer.bytes(
        Data(#"{"title":"Sign in again","status":401}"#.utf8), type: "application/problem+json", status: .unauthorized)

    /// Works with an expired token too: whoever wants out gets out.
    private func signOut(_ visit: Visit) async throws -> Answer {
        let (outbox, now, viewer) = (cabinet.outbox, visit.now, visit.viewer)
        let (isSignedIn, renewal) = (visit.isSignedIn, visit.cookie(SessionToken.renewalCookie))
        try await cabinet.database.transaction { transaction in
            if isSignedIn {
                try EndSessions.one(
                    viewer.sessionID, of: viewer.personID, because: "out", now: now, in: transaction, outbox)
            }
            if let renewal, let (session, person) = try transaction.first(
                """
                select s.id, s.person_id from renewal r join session s on s.id = r.session_id
                where r.token_hash = \(RandomToken.hash(renewal))
                """,
                as: UUID.self, UUID.self)
            {
                try EndSessions.one(session, of: person, because: "out", now: now, in: transaction, outbox)
            }
        }
        return cleared(.seeOther("/identity/sign-in?why=out"))
    }
}

/// Whom somebody without a password asks, where there is only one school to belong to.
enum SchoolCurator {
    static func theOnlyOne(in transaction: borrowing Transaction) throws -> PersonName? {
        try transaction.first(
            """
            select p.surname, p.given_name, p.patronymic from role_held r join person p on p.id = r.person_id
            where r.role = 'curator' and not r.ended and not p.ended
              and (select count(*) from (
                select from school where not ended and not is_municipality and not is_caterer limit 2) some_schools) = 1
            order by r.id limit 1
            """,
            as: String.self, String.self, String?.self
        ).map { PersonName(surname: $0, given: $1, patronymic: $2) }
    }
}
