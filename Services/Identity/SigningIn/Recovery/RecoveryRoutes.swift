import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The question for a new password, and whether the letter is on its way.
struct RecoveryPage: Page {
    static let template = "recovery/show"
    let title: String
    let section = ""
    let text: String
    let isAsked: Bool
    let isMailOff: Bool
    let wrong: String?
    let curator: String?
}

/// The page behind the link of the letter.
struct RecoveredPasswordPage: Page {
    static let template = "recovery/password"
    let title: String
    let section = ""
    let action: String
    let login: String
    let isOver: Bool
    let passwordHint: String
    let wrong: String?
    let repeatedWrong: String?
}

/// Access that was lost and comes back by a letter (ID-15, ID-17).
struct RecoveryRoutes: Sendable {
    private static let addressOrLogin = Input.raw("text", cutTo: 254)
    private static let password = Input.raw("password")
    private static let repeated = Input.raw("repeated")

    let cabinet: Cabinet
    /// No answer comes sooner, so that its time does not tell whether a letter was written.
    private static let slowest = Duration.milliseconds(250)

    func add(to book: inout RouteBook) {
        book.open(.get, "/identity/recovery") { .page(try await page($0)) }
        book.open(.post, "/identity/recovery", inputs: Self.addressOrLogin) { try await ask($0) }
        book.open(.get, "/identity/recovery/{token}") { visit in
            let token = try visit.parameter("token")
            return try await form(visit, token, [:])
        }
        book.open(.post, "/identity/recovery/{token}", inputs: Self.password.and(Self.repeated)) { try await choose($0) }
    }

    private func page(_ visit: Visit, text: String = "", isAsked: Bool = false, wrong: String? = nil) async throws -> RecoveryPage {
        let curator = try await cabinet.database.read { try SchoolCurator.theOnlyOne(in: $0) }
        let isMailOff: Bool = try await cabinet.database.read { try MailSetting.isOff(in: $0) }
        return RecoveryPage(
            title: visit.tr("A new password"), text: text, isAsked: isAsked, isMailOff: isMailOff, wrong: wrong,
            curator: curator.map { visit.tr("Curator: %@.", $0.initials) })
    }

    private func ask(_ visit: Visit) async throws -> Answer {
        let text = try await visit.formReader()[Self.addressOrLogin] ?? ""
        guard !text.trimmed.isEmpty else {
            return .page(try await page(visit, wrong: visit.tr("Enter your e-mail address or login.")), .unprocessableContent)
        }
        let until = ContinuousClock.now + Self.slowest
        let command = AskForRecovery(text: text, address: visit.address, now: visit.now)
        let outcome = try await command.run(cabinet.database, cabinet.letters)
        try await Task.sleep(until: until, clock: .continuous)
        switch outcome {
        case .answered: return .page(try await page(visit, text: text, isAsked: true))
        case .wait(let until):
            let wrong = visit.tr("Too many attempts. Try again at %@.", visit.format.time(until.addingTimeInterval(60)))
            return .page(try await page(visit, text: text, wrong: wrong), .tooManyRequests)
                .with(.retryAfter, "\(max(1, Int(until.timeIntervalSince(visit.now))))")
        }
    }

    private func form(_ visit: Visit, _ token: String, _ wrong: [String: String]) async throws -> Answer {
        let now = visit.now
        let found = try await cabinet.database.read { transaction -> (String, Bool)? in
            guard let found = try LetterToken.look(token, .recover, now: now, in: transaction) else { return nil }
            let policy = try PasswordPolicy.of(found.personID, in: transaction)
            return (policy.owner.login, policy.allowsSigns)
        }
        let page = RecoveredPasswordPage(
            title: visit.tr("A new password"), action: found == nil ? "" : Routes.address("/identity/recovery/{token}", token), login: found?.0 ?? "",
            isOver: found == nil, passwordHint: visit.passwordHint(allowsSigns: found?.1 ?? false),
            wrong: wrong["password"].map { visit.tr($0) }, repeatedWrong: wrong["repeated"].map { visit.tr($0) })
        return .page(page, found == nil ? .gone : wrong.isEmpty ? .ok : .unprocessableContent).with(.cacheControl, "no-store")
    }

    private func choose(_ visit: Visit) async throws -> Answer {
        let token = try visit.parameter("token")
        let form = try await visit.formReader()
        let command = ChooseRecoveredPassword(
            token: token, password: form[Self.password] ?? "", repeated: form[Self.repeated] ?? "", now: visit.now)
        do {
            switch try await command.run(cabinet.database, cabinet.letters, cabinet.bench, cabinet.common) {
            case .changed(let login):
                return .seeOther(Routes.address("/identity/sign-in", query: ["why": "recovered", "login": login]))
            case .refused(let wrong): return try await self.form(visit, token, wrong)
            case .over: return try await self.form(visit, token, [:])
            }
        } catch is HashingBusy {
            throw Problem(.serviceUnavailable, "Too many people are signing in. Try again in a minute.")
        }
    }
}
