import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The changes of keys at one school or municipality. Each writes to the school's log and publishes the key.
struct ChangeAPIKeys: Sendable {
    enum Refused: Error, Equatable {
        /// The school has no such key, or the number names none that it could admit.
        case noKey
        /// The key is revoked or past its last day.
        case ended
        /// The scope does not exist at this kind of place, or is not the author's to grant or withdraw.
        case scope
        /// The last day is past, or over ``APIKey/maximumDays`` away.
        case lastDay
    }

    struct Issued: Sendable {
        let id: UUID
        let number: String
        /// Only its hash is stored.
        let secret: APISecret
    }

    let school: SchoolRecord
    /// Nil for the operator at the command line, and for an act that a restore applies again.
    let by: UUID?
    let now: Date
    let outbox: Outbox
    var isByOperator: Bool = false

    private var today: Day { school.zone.day(of: now) }
    /// What the log keeps about an author who is no user.
    private var author: [String: String] { isByOperator ? [Audit.authorKey: "the operator of the system"] : [:] }

    /// Issues a key with some scopes, each with its grantor. A scope that she may not grant waits for somebody who may.
    func issue(_ name: String, _ scopes: [APIScope: UUID], lastDay: Day, in tx: borrowing Transaction) throws -> Issued {
        guard (today...today + APIKey.maximumDays).contains(lastDay) else { throw Refused.lastDay }
        let granted: [APIScope: UUID] = try permitted(scopes, in: tx)
        let key: Issued = Issued(id: .v7(at: now), number: SetupCode.spaced(SetupCode.random()), secret: APISecret())
        try tx.execute(
            """
            insert into api_key (id, school_id, number, name, secret_hash, last_day, issued_at)
            values (\(key.id), \(school.id), \(key.number), \(name), \(key.secret.hash), \(lastDay), \(now))
            """)
        try note(.apiKeyIssued, key.id, ["valid until": lastDay.iso], in: tx)
        try store(Array(scopes.keys), granted, of: key.id, in: tx)
        return key
    }

    /// Admits the key of another school by its number, and returns its identifier. A repetition changes nothing.
    func admit(number: String, _ scopes: [APIScope], grantor: UUID, in tx: borrowing Transaction) throws -> UUID {
        let granted: [APIScope: UUID] = try permitted(scopes.granted(by: grantor), in: tx)
        try tx.execute("select from api_key where number = \(APIKey.number(typed: number)) for no key update")
        guard let id: UUID = try APIKey.admissible(number, at: school, on: today, in: tx)?.id else { throw Refused.noKey }
        let known: APIKey? = try APIKey.one(id, at: school.id, in: tx)
        if known == nil { try note(.apiKeyAdmitted, id, in: tx) }
        try store(scopes.filter { !Self.isInForce($0, of: known) }, granted, of: id, in: tx)
        return id
    }

    /// Grants scopes of a key that the school has. A scope that is in force keeps its grantor.
    func grant(_ scopes: [APIScope], of id: UUID, grantor: UUID, in tx: borrowing Transaction) throws {
        let granted: [APIScope: UUID] = try permitted(scopes.granted(by: grantor), in: tx)
        let key: APIKey = try locked(id, in: tx)
        guard key.isAlive(on: today) else { throw Refused.ended }
        guard scopes.allSatisfy({ granted[$0] != nil }) else { throw Refused.scope }
        try store(scopes.filter { !Self.isInForce($0, of: key) }, granted, of: id, in: tx)
    }

    func withdraw(_ scope: APIScope, of id: UUID, in tx: borrowing Transaction) throws {
        _ = try locked(id, in: tx)
        let withdrawn: Int = try tx.execute(
            """
            update api_key_scope set granted_by = null, lapsed = false
            where key_id = \(id) and school_id = \(school.id) and scope = \(scope.rawValue) and granted_by is not null and not lapsed
            """)
        guard withdrawn > 0 else { return }
        try note(.apiScopeWithdrawn, id, ["reads": scope.title], in: tx)
        try APIKeyFacts.publish([id], to: outbox, in: tx)
    }

    /// Revokes a key that the school has issued, and ends the admission of any other.
    func end(_ id: UUID, in tx: borrowing Transaction) throws {
        let key: APIKey = try locked(id, in: tx)
        if key.issuerID != school.id {
            try tx.execute("delete from api_key_scope where key_id = \(id) and school_id = \(school.id)")
            try note(.apiAdmissionEnded, id, in: tx)
        } else if !key.isRevoked {
            try tx.execute("update api_key set revoked_at = \(now) where id = \(id)")
            try note(.apiKeyRevoked, id, in: tx)
            // The further schools learn no name of the issuer's staff.
            let detail: [String: String] = isByOperator ? author : [Audit.authorKey: "the school that issued the key"]
            for admitting in try tx.rows("select distinct school_id from api_key_scope where key_id = \(id)", as: UUID.self)
            where admitting != school.id {
                try Audit.note(.apiKeyRevoked, aboutKey: id, by: nil, school: admitting, detail: detail, at: now, in: tx)
            }
        }
        try APIKeyFacts.publish([id], to: outbox, in: tx)
    }

    private static func isInForce(_ scope: APIScope, of key: APIKey?) -> Bool {
        key?.scopes.contains { $0.scope == scope && $0.isInForce } ?? false
    }

    /// Returns the scopes whose grantors may grant them. It locks these people before any key, as the end of a role does.
    private func permitted(_ scopes: [APIScope: UUID], in tx: borrowing Transaction) throws -> [APIScope: UUID] {
        guard !scopes.isEmpty, scopes.keys.allSatisfy(APIKey.scopes(at: school).contains) else { throw Refused.scope }
        try tx.execute("select from person where id = any(\(Array(scopes.values))) order by id for share")
        let roles: [UUID: [RoleHeld]] = try Directory.roles(of: Set(scopes.values), in: tx)
        return scopes.filter { $0.key.mayBeGranted(by: roles[$0.value] ?? [], at: school.id) }
    }

    private func locked(_ id: UUID, in tx: borrowing Transaction) throws -> APIKey {
        try tx.execute("select from api_key where id = \(id) for no key update")
        guard let key: APIKey = try APIKey.one(id, at: school.id, in: tx) else { throw Refused.noKey }
        return key
    }

    private func store(_ scopes: [APIScope], _ granted: [APIScope: UUID], of key: UUID, in tx: borrowing Transaction) throws {
        for (place, scope) in APIScope.allCases.enumerated() where scopes.contains(scope) {
            try tx.execute(
                """
                insert into api_key_scope (key_id, school_id, scope, granted_by)
                values (\(key), \(school.id), \(scope.rawValue), \(granted[scope]))
                on conflict (key_id, school_id, scope) do update set granted_by = excluded.granted_by, lapsed = false
                where excluded.granted_by is not null
                """)
            guard let grantor: UUID = granted[scope] else { continue }
            // The log orders the lines of one moment by identifier, and these follow the line that issues or admits the key.
            try Audit.note(
                isByOperator ? .apiScopeGrantedByOperator : .apiScopeGranted, aboutKey: key, by: by, about: grantor, school: school.id,
                detail: author.merging(["reads": scope.title]) { $1 }, at: now, id: .v7(at: now + Double(place + 1) / 1000), in: tx)
        }
        try APIKeyFacts.publish([key], to: outbox, in: tx)
    }

    private func note(_ action: AuditAction, _ key: UUID, _ detail: [String: String] = [:], in tx: borrowing Transaction) throws {
        try Audit.note(action, aboutKey: key, by: by, school: school.id, detail: author.merging(detail) { $1 }, at: now, in: tx)
    }
}

extension [APIScope] {
    func granted(by person: UUID) -> [APIScope: UUID] { reduce(into: [:]) { $0[$1] = person } }
}
