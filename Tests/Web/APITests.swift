import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Messaging
import Postgres
import Support
import Testing

@testable import Web

private struct Ring: APIRow {
    enum Kind: String, APIChoice { case first, last }

    let id: UUID
    let at: Date
    let cost: Money?

    static let fields: [APIField<Ring>] = [
        APIField("id", "The ring.") { $0.id }, APIField("at", "When it rang.") { $0.at }, APIField("cost", "Needs money.") { $0.cost },
        APIField("kinds", "What it rang for.") { _ in [Kind.first, Kind.last] },
    ]

    var cursor: APICursor { APICursor(moment: at, id: id) }
}

private struct Rings: Decodable {
    struct Row: Decodable {
        let id: UUID
        let cost: Int?
    }

    let data: [Row]
    let hasMore: Bool
    let nextCursor: String?
}

private struct Refusal: Decodable {
    let status: Int
    let detail: String
    let errors: [String: String]?
}

@Suite("The API's lists", .database(.messaging, DirectoryParts.migrations)) struct APITests {
    private let doors: DoorTests = DoorTests()
    private let secret: APISecret = APISecret()
    private let keyID: UUID = .v7()
    private let accountant: UUID = .v7()
    private let uses: Kept<[APIKeyUse]> = Kept([])
    /// 08:00:20 on 20 November 2026 in Kamchatka, where the school is. In Moscow it is still the day before.
    private let now: Date = Date(timeIntervalSince1970: 1_795_118_420)
    private let today: Day = Day(daysSince1970: 20_777)

    private var path: String { "/test/api/v1/schools/\(doors.school.text)/rings" }
    private var address: String { "\(path)?from=2026-11-20&to=2026-11-20" }

    private func store(version: Int64, _ scopes: [APIScope], lastDay: Day? = nil, ended: Bool = false) async throws {
        let grants: [APIGrant] = scopes.map { APIGrant(scope: $0, grantorID: $0 == .money ? accountant : doors.director) }
        let key: APIKeyChanged = APIKeyChanged(
            keyID: keyID, version: version, secretHash: secret.hash, lastDay: lastDay ?? today,
            admissions: [APIAdmission(schoolID: doors.school, grants: grants)], ended: ended)
        let rights: RightsChanged = RightsChanged(
            personID: accountant, version: 1, roles: [RoleHeld(schoolID: doors.school, role: .accountant)], children: [])
        try await doors.database.transaction { tx in
            try Directory.apply([Told(key)], in: tx)
            try Directory.apply([Told(rights)], in: tx)
        }
    }

    /// Of the 30 rings, three at a time share a moment, and the moments are a microsecond apart.
    private var book: RouteBook {
        var book: RouteBook = RouteBook(service: "test")
        book.list(
            "/test/api/v1/schools/{school}/rings", .passages, also: .money, operation: "list_rings", summary: "Rings.",
            conflict: "The bell is elsewhere.", parameters: [.period, .id("bell_id", about: "A bell.")]
        ) { (request: APIRequest, tx: borrowing Transaction) throws -> [Ring] in
            let isAhead: SQL = request.after.map { "(at, id) > (\($0.moment), \($0.id))" } ?? "true"
            return try tx.rows(
                """
                select id, at from (
                    select md5(n::text)::uuid as id, \(request.moments.lowerBound)::timestamptz + n / 3 * interval '1 microsecond' as at
                    from generate_series(1, 30) n) ring
                where \(isAhead) order by at, id limit \(request.rowLimit)
                """, as: UUID.self, Date.self
            ).map { Ring(id: $0.0, at: $0.1, cost: request.has(.money) ? Money(kopecks: 150) : nil) }
        }
        book.list("/test/api/v1/schools", .roster, operation: "list_schools", summary: "Schools.") { request, _ in
            request.schools.map { Ring(id: $0, at: request.now, cost: nil) }
        }
        book.get("/test/page", .seeDiary, about: .anySchool) { _ in .noContent }
        book.post("/test/form", .seeDiary, about: .anySchool) { _ in .noContent }
        book.device(.post, "/test/sales", { _ in nil }) { _ in .noContent }
        book.promise(.post, ["/test/form": "Sends a form."])
        return book
    }

    private func withClient(perMinute: Int = 600, _ body: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await doors.withClient { _ in }
        try await store(version: 1, [.passages])
        var host: WebHost = WebHost(
            pages: try Pages(nil, prefix: "/test"), database: doors.database, publicAddress: "https://school.test",
            logger: Logger(label: "test"), clock: { now }, keyUses: { use in uses.withLock { $0.append(use) } })
        host.keyLimit = KeyRateLimit(perMinute: perMinute)
        let router: Router<BasicRequestContext> = Router()
        host.register(book, on: router)
        try await Application(router: router).test(.router) { try await body($0) }
    }

    private func get(_ client: TestClient, _ address: String, key: String? = nil) async throws -> TestResponse {
        try await client.execute(uri: address, method: .get, headers: [.authorization: "Bearer \(key ?? secret.text)"])
    }

    private func read<Value: Decodable>(_ response: TestResponse, as type: Value.Type) throws -> Value {
        let decoder: JSONDecoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return try decoder.decode(type, from: Data(response.body.readableBytesView))
    }

    private func status(ofProblem response: TestResponse) throws -> Int {
        expectEqual(response.headers[.contentType], "application/problem+json")
        expectEqual(try read(response, as: Refusal.self).status, response.status.code)
        return response.status.code
    }

    @Test("Pages of any size give every row once, and each answered request is counted on the school's day")
    func paging() async throws {
        try await withClient { client in
            let response: TestResponse = try await get(client, address)
            expectEqual(response.headers[.cacheControl], "private, no-store")
            let whole: Rings = try read(response, as: Rings.self)
            expectEqual(Set(whole.data.map(\.id)).count, 30)
            expectEqual(uses.withLock { $0 }, [APIKeyUse(keyID: keyID, schoolID: doors.school, day: today, scope: .passages, requests: 1)])
            for limit in [1, 7, 15, 30] {
                var pages: [Rings] = [try read(await get(client, "\(address)&limit=\(limit)"), as: Rings.self)]
                while let cursor: String = pages.last?.nextCursor, pages.count < 40 {
                    pages.append(try read(await get(client, "\(address)&limit=\(limit)&cursor=\(cursor)"), as: Rings.self))
                }
                expectEqual(pages.flatMap(\.data).map(\.id), whole.data.map(\.id))
                expectEqual(pages.map(\.hasMore), Array(repeating: true, count: 29 / limit) + [false])
            }
        }
    }

    @Test("A further scope fills its fields only while the key has it, and a path without a school reads the key's schools")
    func scopes() async throws {
        try await withClient { client in
            try await expectEqual(read(get(client, address), as: Rings.self).data.compactMap(\.cost), [])
            try await expectEqual(status(ofProblem: get(client, "/test/api/v1/schools")), 403)
            try await store(version: 2, [.passages, .money, .roster])
            try await expectEqual(read(get(client, address), as: Rings.self).data.first?.cost, 150)
            try await expectEqual(read(get(client, "/test/api/v1/schools"), as: Rings.self).data.map(\.id), [doors.school])
            expectEqual(uses.withLock { $0 }.map(\.scope), ["passages", "passages", "money", "roster"])
        }
    }

    @Test("Only a valid key with the scope reads, and only at its schools")
    func refusals() async throws {
        try await withClient { client in
            let session: String = try await doors.token(of: doors.director)
            try await expectEqual(doors.get(client, "/test/page", session).status, .noContent)
            let withCookie: TestResponse = try await doors.get(client, address, session)
            try expectEqual(status(ofProblem: withCookie), 401)
            expectEqual(withCookie.headers[.wwwAuthenticate], "Bearer")
            try await expectEqual(get(client, "/test/page.json").status, .unauthorized)
            try await expectEqual(status(ofProblem: get(client, address, key: APISecret().text)), 401)
            for other in [doors.strangerSchool.text, UUID().text, "five"] {
                try await expectEqual(status(ofProblem: get(client, address.replacing(doors.school.text, with: other))), 404)
            }
            for unknown in ["/test/api/v1/bells", "/test/api/v1/", "/test/api/v1/schools/\(doors.school.text)", "\(path)/1"] {
                try await expectEqual(status(ofProblem: get(client, unknown)), 404)
            }
            for method in [HTTPRequest.Method.post, .delete, .options] {
                try await expectEqual(status(ofProblem: client.execute(uri: address, method: method)), 405)
            }
            try await store(version: 2, [.roster, .money])
            try await expectEqual(status(ofProblem: get(client, address)), 403)
            try await store(version: 3, [.passages], lastDay: today - 1)
            try await expectEqual(status(ofProblem: get(client, address)), 401)
            try await expectEqual(read(get(client, address), as: Refusal.self).detail, "The key's last day was 2026-11-19.")
            try await store(version: 4, [.passages], ended: true)
            try await expectEqual(status(ofProblem: get(client, address)), 401)
            try await expectEqual(read(get(client, address), as: Refusal.self).detail, "The key is revoked.")
            expectEqual(uses.withLock { $0 }, [])
        }
    }

    @Test("A bad parameter is refused by its name")
    func badParameters() async throws {
        try await withClient { client in
            let cursor: String = try #require(try read(await get(client, "\(address)&limit=1"), as: Rings.self).nextCursor)
            let cases: KeyValuePairs<String, String> = [
                "\(path)?to=2026-11-20": "from", "\(path)?from=20.11.2026&to=2026-11-20": "from",
                "\(path)?from=2026-11-21&to=2026-11-20": "to", "\(path)?from=2026-01-01&to=2027-01-02": "to",
                "\(address)&to=2026-11-20": "to", "\(address)&limit=0": "limit", "\(address)&limit=1001": "limit",
                "\(address)&bell_id=7": "bell_id", "\(address)&page=2": "page", "\(address)&limit=%00": "query",
                "\(address)&cursor=": "cursor", "\(address)&cursor=\(cursor.dropLast())": "cursor",
                "\(path)?from=2026-11-19&to=2026-11-20&cursor=\(cursor)": "cursor",
            ]
            for (asked, name) in cases {
                let response: TestResponse = try await get(client, asked)
                try expectEqual(status(ofProblem: response), 400)
                expectEqual(try read(response, as: Refusal.self).errors.map { Array($0.keys) }, [name])
            }
        }
    }

    @Test("A key over its limit is told when the next minute begins")
    func limit() async throws {
        try await withClient(perMinute: 2) { client in
            for _ in 0..<2 { try await expectEqual(get(client, address).status, .ok) }
            let refused: TestResponse = try await get(client, address)
            try expectEqual(status(ofProblem: refused), 429)
            expectEqual(refused.headers[.retryAfter], "40")
        }
        let limit: KeyRateLimit = KeyRateLimit(perMinute: 1)
        let asked: [(UUID, Date)] = [(keyID, now), (keyID, now + 39), (accountant, now + 39), (keyID, now + 40)]
        expectEqual(asked.map { limit.secondsToWait(for: $0.0, at: $0.1) }, [nil, 1, nil, nil])
    }

    @Test("Foundation reads back every text and moment, and a moment has its zone's offset")
    func writing() throws {
        var dice: SeededGenerator = SeededGenerator(seed: 1)
        for name in ["Asia/Kamchatka", "Europe/Berlin", "America/St_Johns"] {
            let seconds: [Int] = (0..<200).map { _ in Int.random(in: -100_000_000...2_000_000_000, using: &dice) }
            let moments: [Date] = seconds.map { Date(timeIntervalSince1970: Double($0) + Double(abs($0) % 1000) / 1000) }
            var writer: APIWriter = APIWriter(zone: try #require(SchoolZone(name)))
            moments.write(to: &writer)
            let texts: [String] = try JSONDecoder().decode([String].self, from: Data(writer.bytes))
            expectEqual(texts.map { Date(iso8601: $0)?.iso8601 }, moments.map(\.iso8601))
        }
        let text: String = "Ёж \"a\" \\ \n\t\u{1}\u{1F}🙂"
        var writer: APIWriter = APIWriter(zone: .moscow)
        [text, nil].write(to: &writer)
        expectEqual(try JSONDecoder().decode([String?].self, from: Data(writer.bytes)), [text, nil])

        writer = APIWriter(zone: try #require(SchoolZone("Asia/Kamchatka")))
        Ring(id: keyID, at: now + 0.45, cost: Money(kopecks: -5)).write(to: &writer)
        expectEqual(
            String(decoding: writer.bytes, as: UTF8.self),
            #"{"id":"\#(keyID.text)","at":"2026-11-20T08:00:20.450+12:00","cost":-5,"kinds":["first","last"]}"#)
    }

    @Test("The public document lists the promised routes alone, and describes a list's rows")
    func document() throws {
        func value(_ keys: String..., isFull: Bool = false) throws -> Any? {
            let json: Data = OpenAPIDocument(book, publicAddress: "https://school.test", isFull: isFull).json
            return keys.reduce(try JSONSerialization.jsonObject(with: json) as Any?) { ($0 as? [String: Any])?[$1] }
        }
        let rings: String = "/test/api/v1/schools/{school}/rings"
        let promised: [String] = ["/test/api/v1/schools", rings, "/test/form", "/test/sales"]
        expectEqual((try value("paths") as? [String: Any])?.keys.sorted(), promised)
        expectEqual((try value("paths", isFull: true) as? [String: Any])?.keys.sorted(), (promised + ["/test/page"]).sorted())
        expectEqual(try value("paths", rings, "get", "operationId") as? String, "list_rings")
        expectEqual(try value("paths", rings, "get", "responses", "409", "description") as? String, "The bell is elsewhere.")
        expectNil(try value("paths", "/test/api/v1/schools", "get", "responses", "409"))
        expectEqual(try value("paths", "/test/form", "post", "summary") as? String, "Sends a form.")
        let parameters: [[String: Any]] = try #require(try value("paths", rings, "get", "parameters") as? [[String: Any]])
        expectEqual(parameters.map { $0["name"] as? String }, ["from", "to", "bell_id", "limit", "cursor"])
        expectEqual(try value("components", "schemas", "Ring", "required") as? [String], ["id", "at", "cost", "kinds"])
        expectEqual(try value("components", "schemas", "Ring", "properties", "kinds", "items", "enum") as? [String], ["first", "last"])
        expectEqual(try value("components", "schemas", "RingList", "required") as? [String], ["data", "has_more", "next_cursor"])
    }
}
