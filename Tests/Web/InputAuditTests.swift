import Directory
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Messaging
import Postgres
import Support
import Synchronization
import Testing

@testable import Web

/// Every request of every test passes the audit, so one that stayed silent would let any description pass.
@Suite("The audit of a route's inputs") struct InputAuditTests {
    private static let title = Input.line("title", maximumLength: 10)
    private static let mark = Input.whole("mark-{row}", in: 2...5)
    private static let week = Input.day("week")

    private final class Faults: Sendable {
        let all = Mutex<[String]>([])
    }

    /// Returns what the audit reports of one request to a route with these inputs.
    private func faults(
        declaring inputs: (any Inputs)?, sending form: String, _ handle: @escaping @Sendable (Visit) async throws -> Answer
    ) async throws -> [String] {
        var book = RouteBook(service: "test")
        book.open(.post, "/test/marks", inputs: inputs, handle)
        guard case .answer(let audited) = book.routes[0].auditingInputs(Logger(label: "test")).act else { throw Problem.notFound }
        let visit = Visit(
            viewer: WebHost.nobody, isSignedIn: false, sections: [], closed: [], schools: [], language: .english, now: Date(),
            zone: .moscow, method: .post, path: "/test/marks", head: [:], subject: .oneself, wantsJSON: false, address: "", device: nil,
            parameters: [:], queryItems: Form(encoded: ""), body: Data(form.utf8), catalogue: Catalogue())
        let faults = Faults()
        let report: @Sendable (String) -> Void = { fault in faults.all.withLock { $0.append(fault) } }
        _ = try await SelfCheck.$report.withValue(report) { try await audited(visit) }
        return faults.all.withLock { $0 }
    }

    @Sendable private static func readAll(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        _ = (reader[title], reader[mark.row(7)], reader.form["once"], visit.query(week))
        return .noContent
    }

    @Test("a handler that reads what its route declares is not reported") func declared() async throws {
        let found = try await faults(declaring: Self.title.and(Self.mark, Self.week.inQuery), sending: "title=a", Self.readAll)
        #expect(found.isEmpty)
    }

    @Test("an undeclared field is reported, and so is a query parameter that is declared as a field") func undeclared() async throws {
        let found = try await faults(declaring: Self.title.and(Self.week.conditional), sending: "title=a", Self.readAll)
        let expected = [
            "POST /test/marks reads the query parameter «week», which is not among its inputs",
            "POST /test/marks reads the field «mark-7», which is not among its inputs",
        ]
        expectEqual(found, expected)
    }

    @Test("a form that is accepted without a required field is reported, unless that field is conditional") func required() async throws {
        let others = Self.mark.and(Self.week.inQuery)
        let found = try await faults(declaring: others.and(Self.title), sending: "mark-7=5", Self.readAll)
        expectEqual(found, ["POST /test/marks accepts a form without the field «title», which its inputs describe as required"])
        try await expect(faults(declaring: others.and(Self.title, Self.title.conditional), sending: "mark-7=5", Self.readAll).isEmpty)
    }

    @Test("a test's own request to a served route fails that test", .database(.messaging, DirectoryParts.migrations))
    func served() async throws {
        var book = RouteBook(service: "test")
        book.open(.get, "/test/marks") { $0.query(Self.week) == nil ? .noContent : .seeOther("/") }
        let (router, pages) = (Router(), try Pages(nil, prefix: "/test"))
        WebHost(pages: pages, database: TestDatabase.current.database, publicAddress: "https://school.test", logger: Logger(label: "test"))
            .register(book, on: router)
        try await withKnownIssue {
            try await Application(router: router).test(.router) { _ = try await $0.execute(uri: "/test/marks", method: .get) }
        } matching: { issue in
            issue.comments.contains { $0.rawValue.hasPrefix("GET /test/marks reads the query parameter «week»") }
        }
    }

    @Test("neither a refused form nor a field that is only shown again is reported") func refused() async throws {
        let ofRefused = try await faults(declaring: Self.title, sending: "") { visit in
            _ = try await Self.readAll(visit)
            return .page(StatePage.offline(visit), .unprocessableContent)
        }
        let ofShown = try await faults(declaring: nil, sending: "title=a") { visit in
            let form = try await visit.form()
            return .seeOther("/" + FormRenderer(for: visit, typed: form).text(Self.title))
        }
        expect(ofRefused.isEmpty && ofShown.isEmpty)
    }
}
