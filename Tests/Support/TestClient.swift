public import Foundation
public import HTTPTypes
public import Hummingbird
import Kernel
import Logging
public import NIOCore
import NIOEmbedded
import Testing

/// What a service answers, read to its end.
public struct TestResponse: Sendable {
    public let status: HTTPResponse.Status
    public let headers: HTTPFields
    public let body: ByteBuffer

    /// The body, copied at once and not byte by byte.
    public var data: Data { body.withUnsafeReadableBytes { Data($0) } }
}

/// Asks the routes of an application: all of it but the server.
public struct TestClient: Sendable {
    /// Where a server serves the same, if one does.
    public let port: Int?
    fileprivate let respond: @Sendable (Request) async throws -> Response

    /// - Parameter read: what is wanted of the answer; all of it by itself.
    @discardableResult public func execute<Wanted>(
        uri: String, method: HTTPRequest.Method, headers: HTTPFields = [:], body: ByteBuffer? = nil,
        _ read: (TestResponse) async throws -> Wanted = { $0 }
    ) async throws -> Wanted {
        var headers = headers
        if let body { headers[.contentLength] = "\(body.readableBytes)" }
        let request = Request(
            head: HTTPRequest(method: method, scheme: "http", authority: "localhost", path: uri, headerFields: headers),
            body: RequestBody(asyncSequence: Self.pieces(of: body)))
        let response = try await SelfCheck.$report.withValue({ Issue.record(Comment(rawValue: $0)) }) { try await respond(request) }
        let gathering = Gathering()
        try await response.body.write(gathering)
        return try await read(TestResponse(status: response.status, headers: response.headers, body: gathering.body))
    }

    /// A long body comes in pieces, as over a network.
    private static func pieces(of body: ByteBuffer?) -> AsyncStream<ByteBuffer> {
        AsyncStream { stream in
            var rest = body ?? ByteBuffer()
            while let piece = rest.readSlice(length: min(rest.readableBytes, 32 << 10)), piece.readableBytes > 0 { stream.yield(piece) }
            stream.finish()
        }
    }
}

/// Keeps what is written into it. Only the one who writes the answer's body has it, until he returns.
private final class Gathering: ResponseBodyWriter, @unchecked Sendable {
    private(set) var body = ByteBuffer()

    func write(_ buffer: ByteBuffer) { body.writeImmutableBuffer(buffer) }
    func finish(_ trailingHeaders: HTTPFields?) {}
}

/// How an application is asked.
public enum TestWay: Sendable {
    /// Its routes alone.
    case router
    /// Its routes, which a server serves meanwhile at the client's port, for programs that know nothing else.
    case live
}

/// No server could be started.
public struct NotServed: Error {}

extension Application {
    /// Lets a test ask the application.
    public func test<Value>(_ way: TestWay, _ ask: (TestClient) async throws -> Value) async throws -> Value {
        let responder = responder
        let logger = logger
        func client(port: Int?) -> TestClient {
            TestClient(port: port) { request in
                var logger = logger
                logger[metadataKey: "hb.request.id"] = .stringConvertible(RequestID())
                let source = ApplicationRequestContextSource(channel: NIOAsyncTestingChannel(), logger: logger)
                do {
                    return try await responder.respond(to: request, context: Responder.Context(source: source))
                } catch {
                    return Response(status: .internalServerError)
                }
            }
        }
        guard way == .live else { return try await ask(client(port: nil)) }
        let (ports, told) = AsyncStream.makeStream(of: Int.self)
        let server = Application(
            responder: responder, configuration: ApplicationConfiguration(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { channel in _ = channel.localAddress?.port.map { told.yield($0) } }, logger: logger)
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { told.finish() }
                try await server.run()
            }
            defer { group.cancelAll() }
            guard let port = await ports.first(where: { _ in true }) else { throw NotServed() }
            return try await ask(client(port: port))
        }
    }
}
