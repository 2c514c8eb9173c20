import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The long session that a member of staff gets on her own phone, so that the roll call's list is there at an alarm.
enum OwnPhone {
    /// How long it lasts after the sign-in. Using it does not prolong it.
    static let life: TimeInterval = 30 * 86_400

    /// Whether a person may have such a session, by her roles and the rules of all her schools.
    private enum Verdict {
        case allowed
        /// She holds a privileged role, or one of her schools forbids it.
        case forbidden
        /// None of her roles takes part in a roll call.
        case withoutRole

        init(of person: UUID, in tx: borrowing Transaction) throws {
            let held: [(role: String, isAllowed: Bool)] = try tx.rows(
                """
                select r.role, s.allows_own_phones from role_held r join school s on s.id = r.school_id
                where r.person_id = \(person) and not r.ended
                """, as: String.self, Bool.self)
            let roles: [Role] = held.compactMap { Role(rawValue: $0.role) }
            guard roles.contains(where: { Permission.callRoll.roles[$0] != nil }) else {
                self = .withoutRole
                return
            }
            self = held.allSatisfy(\.isAllowed) && !roles.contains(where: SecondStepRule.whole.roles.contains) ? .allowed : .forbidden
        }
    }

    /// Makes a session that has just been opened a long one, if its owner may have one. Returns the session as it is then.
    static func lengthen(_ session: OpenedSession, now: Date, in tx: borrowing Transaction) throws -> OpenedSession {
        guard try Verdict(of: session.personID, in: tx) == .allowed else { return session }
        let until: Date = now + life
        try tx.execute("update session set own_phone_until = \(until), expires_at = \(until) where id = \(session.id)")
        return OpenedSession(
            id: session.id, personID: session.personID, renewal: session.renewal, expiresAt: until, provedUntil: session.provedUntil)
    }

    /// Applies people's present roles to their long sessions.
    static func review(of people: Set<UUID>, now: Date = Date(), in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !people.isEmpty else { return }
        try review("person_id = any(\(Array(people)))", now: now, in: tx, outbox)
    }

    /// Applies a school's present rules to the long sessions of its staff.
    static func review(at school: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try review("person_id in (select person_id from role_held where school_id = \(school) and not ended)", now: now, in: tx, outbox)
    }

    /// Applies its owner's present roles and rules to one session, and returns whether that has changed it.
    static func review(session: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        try review("id = \(session)", now: now, in: tx, outbox) > 0
    }

    /// Ends the long sessions whose role has gone, and makes ordinary ones of those that are forbidden. Returns how many it has changed.
    @discardableResult
    private static func review(_ which: SQL, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let sessions: [(id: UUID, person: UUID)] = try tx.rows(
            "select id, person_id from session where \(which) and ended_at is null and own_phone_until is not null order by id",
            as: UUID.self, UUID.self)
        var changed: Int = 0
        for (id, person) in sessions {
            switch try Verdict(of: person, in: tx) {
            case .allowed: continue
            case .withoutRole: try EndSessions.one(id, of: person, because: "left", now: now, in: tx, outbox)
            case .forbidden:
                let since: SQL = try StaffDemands(of: person, in: tx).signsInDaily ? "started_at" : "last_seen_at"
                // A session that is too old for an ordinary one expires now, because a phone keeps its list for days from that moment.
                try tx.execute(
                    """
                    update session set own_phone_until = null, expires_at = least(
                        expires_at, greatest(\(now - 1), \(since) + \(Int(SessionLife.staff)) * interval '1 second'))
                    where id = \(id)
                    """)
            }
            changed += 1
        }
        return changed
    }
}
