import Directory
import Events
import Foundation
import Postgres

/// What a phone that is not signed in learns about the session in which it cached a school's roll call.
struct SessionExpiry: Codable, Sendable, Equatable {
    /// When the session expires or has expired, in Unix milliseconds.
    ///
    /// It is nil if the phone must erase the list: the session was ended, or its owner takes no part in that school's roll calls.
    let expiresAt: Int64?
}

extension SessionExpiry {
    init(of session: UUID?, at school: UUID?, in tx: borrowing Transaction) throws {
        let expiry: Date? = try tx.first(
            """
            select s.expires_at from session s join person p on p.id = s.person_id
            where s.id = \(session)::uuid and s.ended_at is null and not p.ended and exists (
                select from role_held r where r.person_id = s.person_id and r.school_id = \(school)::uuid and not r.ended
                    and r.role = any(\(Permission.callRoll.roles.keys.map(\.rawValue).sorted())))
            """, as: Date.self)
        expiresAt = expiry.map { Int64($0.timeIntervalSince1970 * 1000) }
    }
}
