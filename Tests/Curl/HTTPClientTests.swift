import Foundation
import HTTPTypes
import Support
import Testing

@testable import Curl

/// A web server of the tests' own; `web_server.py` says what each path does.
private struct WebServer {
    let program: ServingProgram

    init(_ certificate: Certificate? = nil) async throws {
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "web_server.py").path
        program = try await ServingProgram(try TestServers.python, [script] + (certificate.map { [$0.file, $0.key] } ?? []))
    }

    func address(_ path: String) -> String { program.address + path }

    /// What `/echo` heard.
    struct Heard: Decodable {
        let method, path, body: String
        let fields: [String: String]
        /// The same for what came over one connection.
        let port: Int

        init(_ answer: HTTPClient.Answer) throws { self = try JSONDecoder().decode(Heard.self, from: answer.body) }
    }
}

@Suite struct HTTPClientTests {
    /// Nothing here takes that long.
    private let patient = HTTPClient(within: .seconds(60), upTo: 1 << 20)
    private let hasty = HTTPClient(within: .seconds(1), upTo: 1 << 20)

    private func refuses(_ failure: HTTPFailure? = nil, _ ask: () async throws -> HTTPClient.Answer) async {
        await #expect { _ = try await ask() } throws: { error in
            guard let error = error as? HTTPFailure else { return false }
            return failure.map { $0 == error } ?? (error != .tooLarge)
        }
    }

    @Test("a request arrives as it was made, and nothing is added that would mean something else")
    func echo() async throws {
        let server = try await WebServer()
        let name = try #require(HTTPField.Name("Idempotence-Key"))
        let answer = try await patient.send(
            .put, server.address("/echo?a=%2F&b=1"), [.contentType: "application/json", name: "7", .accept: "application/json"],
            body: Data(#"{"имя":"Маша"}"#.utf8))
        let heard = try WebServer.Heard(answer)
        expect(answer.status == .ok && answer.fields[.contentLength] == "\(answer.body.count)")
        expect(heard.method == "PUT" && heard.path == "/echo?a=%2F&b=1" && heard.body == #"{"имя":"Маша"}"#)
        expect(heard.fields["idempotence-key"] == "7" && heard.fields["content-type"] == "application/json")
        let bare = try WebServer.Heard(try await patient.send(.post, server.address("/echo")))
        expect(bare.method == "POST" && bare.fields["content-length"] == "0" && bare.fields["content-type"] == nil)
        let long = String(repeating: "ъ", count: 1 << 20)
        let carried = try await HTTPClient(within: .seconds(60), upTo: 16 << 20).send(.post, server.address("/echo"), body: Data(long.utf8))
        try expectEqual(WebServer.Heard(carried).body, long)
        try await expect(patient.send(.head, server.address("/echo")).body.isEmpty)
    }

    @Test("a value ends no line: nobody who controls it adds a field of his own") func noInjection() async throws {
        let server = try await WebServer()
        let heard = try WebServer.Heard(try await patient.send(.get, server.address("/echo"), [.authorization: "Bearer x\r\nX-Evil: 1"]))
        expectNil(heard.fields["x-evil"])
    }

    @Test("answers of every kind are answers, and nobody is followed to another address", arguments: [204, 400, 401, 404, 500])
    func statuses(_ code: Int) async throws {
        let server = try await WebServer()
        try await expectEqual(patient.send(.delete, server.address("/status?code=\(code)")).status.code, code)
        let elsewhere = try await patient.send(.get, server.address("/redirect"))
        expect(elsewhere.status == .found && elsewhere.fields[.location] == "/echo" && elsewhere.body == Data("elsewhere".utf8))
    }

    @Test("an answer may be as long as allowed and not a byte longer") func sizes() async throws {
        let server = try await WebServer()
        let client = HTTPClient(within: .seconds(60), upTo: 100_000)
        try await expectEqual(client.send(.get, server.address("/size?bytes=100000")).body.count, 100_000)
        for path in ["/size?bytes=100001", "/endless", "/endless-head"] {
            await refuses(.tooLarge) { try await client.send(.get, server.address(path)) }
        }
        try await eventually("the server is rid of both that would have had no end") { server.program.lines == ["gone", "gone"] }
    }

    @Test("the time is over for a server that says nothing, and for one that stops in the middle", arguments: ["/silence", "/drip"])
    func slow(_ path: String) async throws {
        let server = try await WebServer()
        await refuses { try await hasty.send(.get, server.address(path)) }
        try await eventually("the connection is closed") { server.program.lines == ["waits", "gone"] }
    }

    @Test("a cancelled task waits no longer, and the server hears of it") func cancellation() async throws {
        let server = try await WebServer()
        let asking = Task { try await patient.send(.get, server.address("/silence")) }
        try await eventually("the question arrives") { server.program.lines == ["waits"] }
        asking.cancel()
        await #expect(throws: CancellationError.self) { _ = try await asking.value }
        try await eventually("the connection is closed") { server.program.lines == ["waits", "gone"] }
        // Cancelled before it asks.
        let late = Task {
            while !Task.isCancelled { await Task.yield() }
            return try await patient.send(.get, server.address("/silence"))
        }
        late.cancel()
        await #expect(throws: CancellationError.self) { _ = try await late.value }
    }

    @Test("more are under way at once than there are threads, and the next uses what connection is free") func together() async throws {
        let server = try await WebServer()
        // The server answers when forty have come.
        try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<40 { group.addTask { try await patient.send(.get, server.address("/together")).status.code } }
            for try await status in group { expectEqual(status, 200) }
        }
        let first = try WebServer.Heard(try await patient.send(.get, server.address("/echo"))).port
        try expectEqual(WebServer.Heard(try await patient.send(.get, server.address("/echo"))).port, first)
    }

    @Test("a server must be who it should be, by the authorities that this client trusts") func trust() async throws {
        let certificate = try await Certificate()
        let server = try await WebServer(certificate)
        let place = "https://localhost:\(server.program.port)/echo"
        let trusting = HTTPClient(within: .seconds(60), upTo: 1 << 20, authority: certificate.file)
        try await expectEqual(trusting.send(.get, place).status, .ok)
        // Its connection is open still, and not for those who do not trust it.
        await refuses { try await patient.send(.get, place) }
        await refuses { try await trusting.send(.get, place.replacing("localhost", with: "127.0.0.1")) }
        let other = try await Certificate()
        await refuses { try await HTTPClient(within: .seconds(60), upTo: 1 << 20, authority: other.file).send(.get, place) }
        await refuses { try await HTTPClient(within: .seconds(60), upTo: 1 << 20, authority: "/nowhere.pem").send(.get, place) }
        // Not a test of its own: libcurl caches one file, and `patient` above would replace it meanwhile.
        try await expectAuthoritiesAreReadOnce(certificate, at: place)
    }

    /// A second connection is made after the system's file has gone.
    private func expectAuthoritiesAreReadOnce(_ certificate: Certificate, at place: String) async throws {
        var client = patient
        expectEqual(client.systemAuthorities.map(FileManager.default.fileExists), true)
        let file = certificate.file + ".system"
        try FileManager.default.copyItem(atPath: certificate.file, toPath: file)
        client.systemAuthorities = file
        let first = try WebServer.Heard(try await client.send(.get, place + "?close=1"))
        try FileManager.default.removeItem(atPath: file)
        try expect(WebServer.Heard(try await client.send(.get, place)).port != first.port)
    }

    @Test("an address where nobody is, and one that is none, are told at once") func nobody() async throws {
        let server = try await WebServer()
        let place = server.address("/echo")
        server.program.stop()
        await refuses { try await patient.send(.get, place) }
        await refuses { try await patient.send(.get, "file:///etc/hostname") }
        await refuses { try await patient.send(.get, "") }
    }
}
