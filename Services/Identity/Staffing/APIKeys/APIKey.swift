import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A program's key as one school sees it, with that school's scopes and nothing of any other school that admits it.
struct APIKey: Sendable {
    struct Scope: Sendable {
        let scope: APIScope
        /// Nil while nobody grants the scope.
        let grantor: PersonName?
        /// False without a grantor, and once she has lost her role.
        let isInForce: Bool
        let usedOn: Day?
    }

    let id: UUID
    let number: String
    let name: String
    let issuerID: UUID
    let issuerName: String
    let lastDay: Day
    let revokedAt: Date?
    /// In the order of `APIScope`.
    var scopes: [Scope] = []

    /// How many days after its issue a key's last day may be.
    static let maximumDays: Int = 731
    /// For how many days a list still shows a key that has ended.
    private static let listedDays: Int = 30

    var isRevoked: Bool { revokedAt != nil }

    func isAlive(on day: Day) -> Bool { !isRevoked && day <= lastDay }

    /// Returns the keys that a school has issued or admitted, the newest first, without those that ended long ago.
    static func listed(at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws -> [APIKey] {
        let since: Day = school.zone.day(of: now) - listedDays
        let isRecent: SQL = "k.last_day >= \(since) and coalesce(k.revoked_at, 'infinity') >= \(school.zone.start(of: since))"
        return try all(at: school.id, where: isRecent, in: tx)
    }

    static func one(_ id: UUID, at school: UUID, in tx: borrowing Transaction) throws -> APIKey? {
        try all(at: school, where: "k.id = \(id)", in: tx).first
    }

    /// Returns the valid key of a school that has this typed number, without its scopes. A municipality admits none.
    static func admissible(_ typed: String, at place: SchoolRecord, on day: Day, in tx: borrowing Transaction) throws -> APIKey? {
        guard !place.isMunicipality, let number: String = Self.number(typed: typed) else { return nil }
        return try tx.records(
            """
            select k.id, k.number, k.name, k.school_id, o.name as issuer, k.last_day, k.revoked_at
            from api_key k join school o on o.id = k.school_id
            where k.number = \(number) and k.revoked_at is null and k.last_day >= \(day) and not o.is_municipality
            """
        ) { try APIKey($0) }.first
    }

    /// Returns the scopes that the keys of a school, or of a municipality, can have.
    static func scopes(at place: SchoolRecord) -> [APIScope] {
        APIScope.allCases.filter { ($0 == .town) == place.isMunicipality && ($0 != .journal || place.keepsMarks) }
    }

    /// Returns a typed number as it is stored; nil if it cannot be one.
    static func number(typed: String) -> String? { InvitationCode.signs(of: typed, count: 12).map(SetupCode.spaced) }

    private static func all(at school: UUID, where condition: SQL, in tx: borrowing Transaction) throws -> [APIKey] {
        let rows: [Line] = try tx.records(
            """
            select k.id, k.number, k.name, k.school_id, o.name as issuer, k.last_day, k.revoked_at,
                s.scope, s.granted_by, s.lapsed, s.used_on, p.surname, p.given_name, p.patronymic
            from api_key_scope s join api_key k on k.id = s.key_id join school o on o.id = k.school_id
                left join person p on p.id = s.granted_by
            where s.school_id = \(school) and \(condition)
            order by k.issued_at desc, k.id, array_position(\(APIScope.allCases.map(\.rawValue))::text[], s.scope)
            """
        ) { try Line($0) }
        let roles: [UUID: [RoleHeld]] = try Directory.roles(of: Set(rows.compactMap(\.grantorID)), in: tx)
        var keys: [APIKey] = []
        for row in rows {
            if keys.last?.id != row.key.id { keys.append(row.key) }
            guard let scope: APIScope = row.scope else { continue }
            let isInForce: Bool = !row.hasLapsed && scope.mayBeGranted(by: row.grantorID.flatMap { roles[$0] } ?? [], at: school)
            keys[keys.count - 1].scopes.append(Scope(scope: scope, grantor: row.grantor, isInForce: isInForce, usedOn: row.usedOn))
        }
        return keys
    }

    /// A key with one of its scopes, as it is stored.
    private struct Line {
        let key: APIKey
        let scope: APIScope?
        let grantorID: UUID?
        let grantor: PersonName?
        let hasLapsed: Bool
        let usedOn: Day?

        init(_ row: DatabaseRow) throws {
            key = try APIKey(row)
            scope = try APIScope(rawValue: row["scope"])
            grantorID = try row["granted_by"]
            grantor = try row.optionalName()
            hasLapsed = try row["lapsed"]
            usedOn = try row["used_on"]
        }
    }
}

extension APIKey {
    fileprivate init(_ row: DatabaseRow) throws {
        try self.init(
            id: row["id"], number: row["number"], name: row["name"], issuerID: row["school_id"], issuerName: row["issuer"],
            lastDay: row["last_day"], revokedAt: row["revoked_at"])
    }
}
