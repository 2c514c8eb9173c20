import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes the keys of programs, each with the scopes that are in force.
enum APIKeyFacts {
    private struct Scope: Codable, Sendable {
        let school: UUID
        let scope: String
        let grantor: UUID?
    }

    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [APIKeyChanged] {
        try facts(where: page.rows(by: "k.id"), in: tx)
    }

    /// Raises the versions of changed keys, and tells every service, Identity's own Directory first.
    static func publish(_ keys: [UUID], to outbox: Outbox, in tx: borrowing Transaction) throws {
        try tx.execute("update api_key set version = version + 1 where id = any(\(keys))")
        let changed: [APIKeyChanged] = try facts(where: "k.id = any(\(keys)) order by k.id", in: tx)
        try outbox.publish(changed, in: tx)
        try Directory.apply(changed.map { Told($0, epoch: outbox.epoch) }, in: tx)
    }

    /// Ends for good the scopes whose grantors lose their roles by these rights, so that no scope returns with a role.
    ///
    /// Call it before Directory takes the rights: a replica of the previous release may have taken a role that they give back.
    static func endScopes(with rights: [RightsChanged], to outbox: Outbox, in tx: borrowing Transaction) throws {
        let granted: [(UUID, UUID, String, UUID)] = try tx.rows(
            """
            select key_id, school_id, scope, granted_by from api_key_scope
            where granted_by = any(\(rights.map(\.personID))) and not lapsed order by key_id
            """, as: UUID.self, UUID.self, String.self, UUID.self)
        let before: [UUID: [RoleHeld]] = try Directory.roles(of: Set(granted.map(\.3)), in: tx)
        for (key, school, name, grantor) in granted {
            guard let scope: APIScope = APIScope(rawValue: name) else { continue }
            let after: [RoleHeld] = rights.first { $0.personID == grantor && !$0.ended }?.roles ?? []
            if [before[grantor] ?? [], after].allSatisfy({ scope.mayBeGranted(by: $0, at: school) }) { continue }
            let now: Date = Date()
            let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
            let isAlive: Bool? = try tx.first(
                "select revoked_at is null and last_day >= \(today) from api_key where id = \(key) for no key update", as: Bool.self)
            let lapsed: Int = try tx.execute(
                """
                update api_key_scope set lapsed = true
                where key_id = \(key) and school_id = \(school) and scope = \(name) and granted_by = \(grantor) and not lapsed
                """)
            if lapsed > 0, isAlive == true {
                // The log's own writer builds on this folder, and cannot be called from it.
                let (title, schools): (String, [UUID]) = try inLog(key, at: school, in: tx)
                try tx.execute(
                    """
                    insert into audit (id, at, action, about_person_id, schools, detail)
                    values (\(UUID.v7(at: now)), \(now), 'api-scope-lapsed', \(grantor), \(schools),
                        \(JSON(["key": title, "reads": scope.title])))
                    """)
            }
            try publish([key], to: outbox, in: tx)
        }
    }

    /// Returns how the log names a key, and whose logs have its lines. A municipality has no log, so they stand in those of its schools.
    static func inLog(_ key: UUID, at school: UUID, in tx: borrowing Transaction) throws -> (title: String, schools: [UUID]) {
        let title: String? = try tx.first("select '«' || name || '» ' || number from api_key where id = \(key)", as: String.self)
        return (title ?? key.text, try [school] + Directory.schools(ofMunicipality: school, in: tx).map(\.id))
    }

    private static func facts(where rows: SQL, in tx: borrowing Transaction) throws -> [APIKeyChanged] {
        try tx.records(
            """
            select k.id, k.version, k.secret_hash, k.last_day, k.revoked_at is not null as ended,
                coalesce((select jsonb_agg(jsonb_build_object(
                        'school', s.school_id, 'scope', s.scope, 'grantor', case when not s.lapsed then s.granted_by end) order by s.scope)
                    from api_key_scope s where s.key_id = k.id), '[]'::jsonb) as scopes
            from api_key k where \(rows)
            """
        ) { row in
            let bySchool: [UUID: [Scope]] = Dictionary(grouping: try row["scopes", as: JSON<[Scope]>.self].value, by: \.school)
            let admissions: [APIAdmission] = bySchool.sorted { $0.key < $1.key }.map { school, scopes in
                let grants: [APIGrant] = scopes.compactMap { one in
                    guard let scope: APIScope = APIScope(rawValue: one.scope), let grantor: UUID = one.grantor else { return nil }
                    return APIGrant(scope: scope, grantorID: grantor)
                }
                return APIAdmission(schoolID: school, grants: grants)
            }
            return try APIKeyChanged(
                keyID: row["id"], version: row["version"], secretHash: row["secret_hash"], lastDay: row["last_day"], admissions: admissions,
                ended: row["ended"])
        }
    }
}

extension APIScope {
    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .roster: "Classes and pupils' names (roster)"
        case .passages: "Entries and exits (passages)"
        case .money: "Balances and movements (money)"
        case .meals: "Meals served (meals)"
        case .journal: "Absences and marks (journal)"
        case .town: "The education department's figures (town)"
        }
    }
}
