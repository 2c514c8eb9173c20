import Foundation
import Testing

/// Browsers with a push service of the tests' own; `push_service.py` says how each is served.
public final class PushServer: Sendable {
    /// What a browser gives whoever wants to tell it something.
    public struct Subscription: Decodable, Sendable {
        public let way, address, key, secret: String
    }

    /// What a browser was told, as it reads it.
    public struct Told: Decodable, Sendable {
        public struct Claims: Decodable, Sendable {
            public let aud, sub: String
            public let exp: Int
        }

        public struct Content: Decodable, Sendable {
            public let id, title, text, path, badge: String
        }

        public let path, urgency, authorization: String
        public let topic: String?
        public let at: Double
        public let isSigned: Bool
        public let claims: Claims
        public let ttl, size: Int
        public let content: Content
    }

    private static let browsers = 8

    private let certificate: Certificate
    private let program: ServingProgram
    public let subscriptions: [Subscription]

    /// - Parameter other: a second service has the certificate of the first, because Notifier takes one authority.
    public init(beside other: PushServer? = nil) async throws {
        let certificate = if let other { other.certificate } else { try await Certificate() }
        let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "push_service.py").path
        let program = try await ServingProgram(try TestServers.python, [script, certificate.file, certificate.key])
        try await eventually("the browsers are there") { program.lines.count >= Self.browsers }
        subscriptions = try program.lines.prefix(Self.browsers).map { try JSONDecoder().decode(Subscription.self, from: Data($0.utf8)) }
        (self.certificate, self.program) = (certificate, program)
    }

    /// Ends the requests that it has left without an answer.
    public func stop() { program.stop() }

    public var origin: String { "https://localhost:\(program.port)" }
    /// By which Notifier speaks to it and to no other.
    public var settings: [String: String] { ["push.hosts": "localhost:\(program.port)", "push.authority": certificate.file] }

    /// In the order in which it was told.
    public var told: [Told] {
        get throws { try program.lines.dropFirst(Self.browsers).map { try JSONDecoder().decode(Told.self, from: Data($0.utf8)) } }
    }
}
