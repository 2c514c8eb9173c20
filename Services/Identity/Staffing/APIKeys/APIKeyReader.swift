import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the user of a request may do with the keys of a school or a municipality.
struct APIKeyReader: Sendable {
    let school: SchoolRecord
    let today: Day
    /// Whether she issues, admits and revokes keys.
    let isIssuer: Bool
    /// The scopes that she may grant.
    let own: [APIScope]

    /// Takes the school of the path, and for the menu's address the school that the user has chosen.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let named: UUID? = try? visit.uuid("school")
        let found: SchoolRecord? = try named.map { try Directory.school($0, in: tx) } ?? visit.school(.grantAPIScopes, in: tx)
        guard let place: SchoolRecord = found else { throw Problem.notFound }
        let roles: [RoleHeld] = try Directory.roles(of: visit.viewer.personID, in: tx)
        school = place
        today = place.zone.day(of: visit.now)
        isIssuer = roles.contains { $0.schoolID == place.id && Permission.issueAPIKeys.roles[$0.role] != nil }
        own = APIKey.scopes(at: place).filter { $0.mayBeGranted(by: roles, at: place.id) }
    }

    /// Whoever may end the whole key may also withdraw a scope that somebody else has granted.
    func mayWithdraw(_ scope: APIScope) -> Bool { isIssuer || own.contains(scope) }

    /// Returns «valid until …», or how the key has ended.
    func term(of key: APIKey, _ visit: Visit) -> String {
        if let revoked: Date = key.revokedAt { return visit.tr("Revoked on %@", visit.fullDate(school.zone.day(of: revoked))) }
        let last: String = visit.fullDate(key.lastDay)
        return key.isAlive(on: today) ? visit.tr("Valid until: %@", last) : visit.tr("The key has expired. Last day: %@", last)
    }
}
