import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Records the browser of a sign-in, and e-mails a staff member who has not used that browser before.
///
/// A browser gets a new token whenever another person signs in there. Each earlier token points to the present one, so
/// a staff-room computer stays known to all who have used it.
struct NoteBrowser: Sendable {
    private let visit: Visit
    private let person: SignedInPerson
    private let given: RandomToken

    /// - Parameter given: the token that the browser holds from now on.
    init(_ visit: Visit, _ person: SignedInPerson, given: RandomToken) {
        self.visit = visit
        self.person = person
        self.given = given
    }

    func run(_ database: Database, _ letters: AccessLetters) async throws {
        let shown = visit.cookie(SignInRoutes.deviceCookie).map(RandomToken.hash)
        guard shown != given.hash, shown != nil || !person.roles.isEmpty else { return }
        let about = [BrowserName(visit.head[.userAgent] ?? "").text, visit.address].filter { !$0.isEmpty }.joined(separator: ", ")
        // A program that keeps no cookies causes one letter an hour.
        let occasion = "browser \(about) \(Int(visit.now.timeIntervalSince1970) / 3600)"
        try await database.transaction { transaction in
            let users = try transaction.rows(
                "update device set successor_hash = \(given.hash) where coalesce(successor_hash, token_hash) = \(shown) returning person_id",
                as: UUID.self)
            if users.contains(person.id) {
                try transaction.execute("delete from device where person_id = \(person.id) and successor_hash = \(given.hash)")
            } else if !person.roles.isEmpty {
                let warning = StaffWarning(kind: .newBrowser, occasion: occasion, about: about, link: "/identity/profile", at: visit.now)
                try warning.send(to: [person.id], letters, in: transaction)
            }
        }
    }
}
