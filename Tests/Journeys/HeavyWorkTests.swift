import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Lists
@testable import Web

@Suite("Heavy work behind a route", .database(AccessService.migrations)) struct HeavyWorkTests {
    private struct LogIsAway: Error {}
    private typealias Get = @Sendable (_ path: String, _ reader: String) async throws -> TestResponse

    private func serve(_ body: @escaping @Sendable (WebHost, EdgeSchool, @escaping Get) async throws -> Void) async throws {
        let database = TestDatabase.current.database
        var school = EdgeSchool()
        try await school.settle(in: database)
        let paper = Answer.download(Data("names".utf8), name: "list.pdf", type: "application/pdf")
        var book = RouteBook(service: "test", logFile: { _, _ in throw LogIsAway() })
        book.get("/test/light", .seeOneself, about: .oneself) { _ in .noContent }
        book.get("/test/undeclared", .seeOneself, about: .oneself) { _ in paper }
        book.file("/test/menu", .seeOneself, about: .oneself, holding: .noNames) { _ in paper }
        book.file("/test/list", .keepOrders, about: .anySchool, holding: .names(.classList)) { _ in paper }
        book.get("/test/loading", .seeOneself, about: .oneself) { visit in
            try await LongLoading(UUID(), rows: 1, for: visit, database).run(failure: { _ in "" }) { $0.add(1) }
            return .noContent
        }
        let router = Router()
        let host = WebHost(
            pages: try Pages(nil, prefix: "/test"), database: database, publicAddress: "https://localhost", logger: Logger(label: "test"))
        host.register(book, on: router)
        try await Application(router: router).test(.router) { [school] client in
            try await body(host, school) { try await client.execute(uri: $0, method: .get, headers: school.head(of: $1)) }
        }
    }

    @Test("While 32 papers of one account wait, its pages and another's paper are served; one more is refused") func flood() async throws {
        try await serve { host, school, get in
            try await host.turns.begin(school.staff)
            let papers = (1...32).map { _ in Task { try await get("/test/menu", "staff").status } }
            try await eventually { host.turns.waiting == 32 }
            try await expectEqual(get("/test/light", "staff").status, .noContent)
            try await expectEqual(get("/test/menu", "mother").status, .ok)
            let refused = try await get("/test/menu", "staff")
            expect(refused.status == .tooManyRequests && refused.headers[.retryAfter] == "60")
            host.turns.end(school.staff)
            for paper in papers { try await expectEqual(paper.value, .ok) }
        }
    }

    @Test("An account's second list waits for its first, and its papers do not") func loading() async throws {
        try await serve { host, school, get in
            try await host.backgroundTurns.begin(school.staff)
            let second = Task { try await get("/test/loading", "staff").status }
            try await eventually { host.backgroundTurns.waiting == 1 }
            try await expectEqual(get("/test/menu", "staff").status, .ok)
            host.backgroundTurns.end(school.staff)
            try await expectEqual(second.value, .noContent)
        }
    }

    @Test("A file does not leave undeclared or without its line, and the failure frees the turn") func withheld() async throws {
        try await serve { _, _, get in
            for path in ["/test/undeclared", "/test/list"] {
                let answer = try await get(path, "staff")
                expectEqual(answer.status, .internalServerError, "\(path)")
            }
            try await expectEqual(get("/test/menu", "staff").status, .ok)
        }
    }
}
