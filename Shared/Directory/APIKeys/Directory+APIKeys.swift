public import Events
public import Foundation
import Kernel
public import Postgres

extension Directory {
    /// A row of `directory_api_key` as JSON.
    private struct CopiedKey: Codable, Sendable {
        enum CodingKeys: String, CodingKey {
            case admissions, ended, epoch, version
            case secretHash = "secret_hash"
            case lastDay = "last_day"
        }

        let secretHash: String
        let lastDay: Day
        let admissions: [APIAdmission]
        let ended: Bool
        let epoch: Int64
        let version: Int64
    }

    /// Stores the states of API keys that are newer than the service's copies.
    public static func apply(_ told: [Told<APIKeyChanged>], in tx: borrowing Transaction) throws {
        let states: [Told<APIKeyChanged>] = newest(told)
        guard !states.isEmpty else { return }
        let events: [APIKeyChanged] = states.map(\.event)
        try tx.execute(
            """
            insert into directory_api_key as t (id, secret_hash, last_day, admissions, ended, epoch, version, told_at)
            select * from unnest(
                \(events.map(\.keyID)), \(events.map(\.secretHash)), \(events.map(\.lastDay)), \(events.map { JSON($0.admissions) }),
                \(events.map(\.ended)), \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at)))
            on conflict (id) do update set
                secret_hash = excluded.secret_hash, last_day = excluded.last_day, admissions = excluded.admissions,
                ended = excluded.ended, epoch = excluded.epoch, version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            """)
    }

    /// Finds the key that has a secret, with its schools' zones and its grantors' roles, in one statement.
    ///
    /// - Parameter schoolID: the only school whose admission is loaded, or nil for all.
    public static func apiKey(with secret: APISecret, at schoolID: UUID?, in database: Database) async throws -> KnownAPIKey? {
        let statement: SQL = """
            select k.id, k.last_day, k.ended, own.admissions,
                (select coalesce(jsonb_object_agg(s.id, s.time_zone), '{}') from directory_school s
                where s.id = any(array(select (jsonb_path_query(own.admissions, '$[*].schoolID') #>> '{}')::uuid))
                    and not s.ended) as zones,
                (select coalesce(jsonb_object_agg(r.id, r.roles), '{}') from directory_rights r
                where r.id = any(array(select (jsonb_path_query(own.admissions, '$[*].grants[*].grantorID') #>> '{}')::uuid))
                    and not r.ended) as roles
            from directory_api_key k cross join lateral (
                select coalesce(jsonb_agg(one), '[]') as admissions from jsonb_array_elements(k.admissions) as one
                where coalesce((one ->> 'schoolID')::uuid = \(schoolID)::uuid, true)) own
            where k.secret_hash = \(secret.hash)
            """
        return try await database.records(statement) { (row: DatabaseRow) -> KnownAPIKey in
            let zones: [String: String] = try row["zones", as: JSON<[String: String]>.self].value
            return try KnownAPIKey(
                id: row["id"], lastDay: row["last_day"], isRevoked: row["ended"],
                admissions: row["admissions", as: JSON<[APIAdmission]>.self].value,
                zones: byIdentifier(zones.mapValues { SchoolZone($0) ?? .moscow }),
                roles: byIdentifier(row["roles", as: JSON<[String: [RoleHeld]]>.self].value))
        }.first
    }

    /// Narrows a restored copy of a key to what both it and the state before the restore allow.
    static func narrowKey(by act: ProtectiveAct, in tx: borrowing Transaction) throws {
        let id: UUID = try act.subjectID()
        guard
            let (stored, toldAt) = try tx.first(
                "select to_jsonb(k), k.told_at from directory_api_key k where k.id = \(id)", as: JSON<CopiedKey>.self, Date.self)
        else { return }
        let earlier: CopiedKey = stored.value
        let later: CopiedKey = try act.details(as: CopiedKey.self)
        let admissions: [APIAdmission] = earlier.admissions.compactMap { (old: APIAdmission) -> APIAdmission? in
            guard let new: APIAdmission = later.admissions.first(where: { $0.schoolID == old.schoolID }) else { return nil }
            return APIAdmission(schoolID: old.schoolID, grants: old.grants.filter(new.grants.contains))
        }
        let narrowed: APIKeyChanged = APIKeyChanged(
            keyID: id, version: later.version, secretHash: earlier.secretHash, lastDay: min(earlier.lastDay, later.lastDay),
            admissions: admissions, ended: earlier.ended || later.ended)
        try apply([Told(narrowed, epoch: later.epoch, at: toldAt)], in: tx)
    }

    private static func byIdentifier<Value>(_ values: [String: Value]) -> [UUID: Value] {
        Dictionary(uniqueKeysWithValues: values.compactMap { text, value in UUID(uuidString: text).map { ($0, value) } })
    }
}
