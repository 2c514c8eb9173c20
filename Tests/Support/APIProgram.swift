public import Foundation
public import HTTPTypes
public import Kernel
public import Postgres
import Testing

/// A program that reads a service's API with a key.
public struct APIProgram: Sendable {
    private struct Page<Row: Decodable>: Decodable {
        let data: [Row]
        let nextCursor: String?
    }

    private let browser: Browser

    /// Puts a key into the service's Directory. Each of the places admits it with the scopes, which one person with all roles grants.
    public init(_ client: TestClient, _ database: Database, scopes: [String], at places: [UUID]) async throws {
        let secret: String = "zvk_" + (UUID().text + UUID().text).prefix(43)
        let grantor: UUID = UUID()
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into directory_rights (id, roles, children, ended, epoch, version, told_at)
                select \(grantor), jsonb_agg(jsonb_build_object('schoolID', place, 'role', role)), '[]', false, 0, 1, now()
                from unnest(\(places)) place, unnest(array['director', 'accountant', 'authorisedBody']) role
                """)
            try tx.execute(
                """
                insert into directory_api_key (id, secret_hash, last_day, admissions, ended, epoch, version, told_at)
                select \(UUID()), encode(sha256(convert_to(\(secret), 'UTF8')), 'hex'), '2099-01-01',
                    jsonb_agg(jsonb_build_object('schoolID', place, 'grants', (
                        select jsonb_agg(jsonb_build_object('scope', scope, 'grantorID', \(grantor)::uuid)) from unnest(\(scopes)) scope))),
                    false, 0, 1, now()
                from unnest(\(places)) place
                """)
        }
        browser = Browser(client, headers: [.authorization: "Bearer \(secret)"])
    }

    public func status(of address: String) async throws -> HTTPResponse.Status { try await browser.get(address).status }

    /// Reads a list in pages of one row and in one page, and expects the same rows. `person_id` is decoded as `personId`.
    public func rows<Row: Decodable & Equatable>(_ address: String, during days: ClosedRange<Day>? = nil) async throws -> [Row] {
        let period: String = days.map { "from=\($0.lowerBound.iso)&to=\($0.upperBound.iso)&" } ?? ""
        let list: String = address + (address.contains("?") ? "&" : "?") + period
        let whole: Page<Row> = try await page(list + "limit=1000")
        var paged: [Row] = []
        var cursor: String?
        repeat {
            let next: Page<Row> = try await page(list + "limit=1" + (cursor.map { "&cursor=\($0)" } ?? ""))
            paged += next.data
            cursor = next.nextCursor
        } while cursor != nil && paged.count <= whole.data.count
        expectEqual(paged, whole.data)
        return whole.data
    }

    /// Returns the fields of a service's lists that can hold any text, such as `Pupil.surname`, sorted.
    public func freeTextFields(of service: String) async throws -> [String] {
        let body: String = try await browser.get("/\(service)/openapi.json").body
        let document: [String: Any] = try #require(JSONSerialization.jsonObject(with: Data(body.utf8)) as? [String: Any])
        func value(_ keys: [String], in root: Any) -> Any? { keys.reduce(root as Any?) { ($0 as? [String: Any])?[$1] } }
        func fields(in node: Any?, named name: String) -> [String] {
            if let list = node as? [Any] { return list.flatMap { fields(in: $0, named: name) } }
            guard let schema = node as? [String: Any] else { return [] }
            if let path: [String] = (schema["$ref"] as? String)?.components(separatedBy: "/") {
                return fields(in: value(Array(path.dropFirst()), in: document), named: path.last ?? "")
            }
            if schema["type"] as? String == "string" { return schema["enum"] == nil && schema["format"] == nil ? [name] : [] }
            let own: [String] = (schema["properties"] as? [String: Any] ?? [:]).flatMap { fields(in: $1, named: "\(name).\($0)") }
            return own + fields(in: schema["items"], named: name) + fields(in: schema["anyOf"], named: name)
        }
        let lists: [Any] = (document["paths"] as? [String: Any] ?? [:]).filter { $0.key.contains("/api/v1/") }.compactMap {
            value(["get", "responses", "200", "content", "application/json", "schema"], in: $0.value)
        }
        expect(!lists.isEmpty, "the document describes no list")
        return Set(fields(in: lists, named: "")).filter { !$0.hasSuffix(".next_cursor") }.sorted()
    }

    private func page<Row: Decodable>(_ address: String) async throws -> Page<Row> {
        let seen: Browser.Seen = try await browser.get(address, accept: "application/json")
        expectEqual(seen.status, .ok, "\(seen.body)")
        let decoder: JSONDecoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return try decoder.decode(Page<Row>.self, from: Data(seen.body.utf8))
    }
}
