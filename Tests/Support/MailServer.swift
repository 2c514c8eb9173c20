import Foundation
import Testing

/// A real mail server in a process of its own, ended with the value.
public final class MailServer: Sendable {
    /// A letter that it has taken.
    public struct Taken: Decodable, Sendable {
        public let from: String
        public let to: [String]
        public let subject: String
        public let sender: String
        public let id: String
        public let type: String
        /// The text of each part, by its type.
        public let parts: [String: String]
        public let tls: Bool
        /// The port of whoever brought it: the same for letters that came over one connection.
        public let peer: Int
        public let unsubscribe: String?
        /// All header lines, as they came.
        public let head: String
        /// What whoever brought it called himself.
        public let hello: String
        /// Whether its DKIM signature holds; known in the mode `signed`.
        public let isSigned: Bool?
    }

    private static let script = URL(fileURLWithPath: #filePath).deletingLastPathComponent().appendingPathComponent("smtp_server.py").path
    private let program: ServingProgram
    private let refusal = FileManager.default.temporaryDirectory.appendingPathComponent("refusal-\(UUID().uuidString)")

    public var port: Int { program.port }

    /// - Parameters:
    ///   - mode: see `smtp_server.py`.
    ///   - record: the text that the DNS has for the key of letters.
    public init(_ mode: String, certificate: (file: String, key: String)? = nil, record: String? = nil) async throws {
        program = try await ServingProgram(
            try TestServers.python, [Self.script, mode] + (certificate.map { [$0.file, $0.key] } ?? []) + (record.map { [$0] } ?? []))
    }

    /// One that takes some letters and then refuses every other in these words, until it relents.
    ///
    /// - Parameter step: `MAIL`, `RCPT` or `DATA`.
    public init(answering answer: String, at step: String, after letters: Int = 0) async throws {
        try answer.write(to: refusal, atomically: true, encoding: .utf8)
        program = try await ServingProgram(try TestServers.python, [Self.script, "answers", step, "\(letters)", refusal.path])
    }

    deinit { relent() }

    /// From now on it takes letters again.
    public func relent() { try? FileManager.default.removeItem(at: refusal) }

    public func stop() { program.stop() }

    /// The letters taken so far.
    public var taken: [Taken] {
        get throws { try program.lines.map { try JSONDecoder().decode(Taken.self, from: Data($0.utf8)) } }
    }

    /// The letters taken so far, once there are that many.
    public func taken(_ count: Int) async throws -> [Taken] {
        try await eventually("\(count) letters arrive") { program.lines.count >= count }
        return try taken
    }
}
