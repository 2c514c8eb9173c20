import Foundation
import Hummingbird
import Kernel
import NIOCore
import Postgres
import Service
import Support
import Testing

@testable import Identity

/// Whatever is sent to Identity's addresses, nothing breaks: schemathesis reads the OpenAPI document and tries, over a real
/// connection, as a curator, as a parent and as nobody.
@Suite("Hostile requests", .serialized, .database(School.migrations)) struct HostileRequestsTests {
    let school = School(database: TestDatabase.current.database)

    /// What ends the session one asks with: from then on only a stranger would ask.
    private static let ending = ["/identity/sign-out", "/identity/profile/sessions/end-all"]

    /// Sends the usual requests, or with `ZVONOK_SEEDS=all` about five thousand.
    private func run(as login: String?, seed: Int, coverageShare: Double, randomCases: Int) async throws {
        let plan = Schemathesis.Plan(
            seed: seed, coverageShare: Seeds.areAllWanted ? 0.5 : coverageShare, randomCases: Seeds.areAllWanted ? 5 : randomCases)
        let parts = try await IdentityService.parts(database: school.database, settings: ["gosuslugi.snilsKey": Esia.key])
        try await school.open()
        try await SigningKeys(school.database, school.outbox).renew(now: Date())
        for (number, login) in [("S1", "savina"), ("G1", "olga"), ("G3", "irina"), ("P1", "anna")] { try await school.give(number, login: login) }
        _ = try await school.codesNow("7Б")
        let invitations = try await school.database.read { try $0.rows("select id from invitation order by id", as: UUID.self) }.map(\.text)
        let schools = try await school.database.read { try $0.rows("select id from school", as: UUID.self) }.map(\.text)
        var people: [String] = []
        for number in ["G2", "G3", "P1", "P2", "S2", "S3", "S4"] { people.append(try await school.id(number).text) }
        let known = [
            "person": people, "child": [try await school.id("P1").text], "class": [try await school.classID("7Б").text], "school": schools,
            "invitation": invitations,
        ]
        try await Application(router: try IdentityService.router(parts)).test(.live) { client in
            let browser = Browser(client)
            if let login {
                try await expectEqual(browser.post("/identity/sign-in", ["login": login, "password": "gz7mtk4q"]).status, .seeOther)
            }
            let token = await browser.cookies["__Host-session"]
            let port = try #require(client.port)
            let report = try await Schemathesis(
                port: port, service: "identity", cookie: token.map { "__Host-session=\($0)" }, known: known
            ).run(plan, excluding: login == nil ? [] : Self.ending)
            #expect(report.isClean, "\(report.findings)")
            #expect(report.cases > 0 && report.hasTriedEveryOperation, "\(report.findings)")
            guard login != nil else { return }
            // Asked of the session itself: on a busy machine the token's five minutes may be over.
            let ended = try await school.database.rows("select id from session where ended_at is not null", as: UUID.self)
            #expect(ended.isEmpty, "the session is over: a route that ends it is missing in `ending`")
        }
    }

    @Test("A curator's program breaks nothing") func curator() async throws {
        try await run(as: "savina", seed: 1, coverageShare: 0.05, randomCases: 0)
    }

    @Test("A parent's program breaks nothing") func parent() async throws {
        try await run(as: "olga", seed: 2, coverageShare: 0.05, randomCases: 0)
    }

    @Test("A stranger's program breaks nothing") func stranger() async throws {
        try await run(as: nil, seed: 3, coverageShare: 0, randomCases: 1)
    }
}
