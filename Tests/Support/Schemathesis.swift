import Curl
import Foundation
import HTTPTypes
import Testing

/// Schemathesis, which reads a service's OpenAPI document and sends what a program of good or ill will might.
public struct Schemathesis: Sendable {
    /// `http://127.0.0.1:8080`
    public let address: String
    /// The service's prefix, `identity`.
    public let service: String
    /// The only place changes are taken from.
    public let origin: String
    /// Who asks; nil for nobody.
    public let cookie: String?
    /// Identifiers that exist, by the path's parameter.
    public let known: [String: [String]]

    public init(port: Int, service: String, origin: String = "https://localhost", cookie: String? = nil, known: [String: [String]] = [:]) {
        address = "http://127.0.0.1:\(port)"
        self.service = service
        self.origin = origin
        self.cookie = cookie
        self.known = known
    }

    public struct Report: Sendable {
        public let isClean: Bool
        /// What it found, for whoever has to mend it.
        public let findings: String
        /// How many requests it sent.
        public let cases: Int
        /// Whether every operation that is not excluded got a request.
        public let hasTriedEveryOperation: Bool
    }

    /// Which requests a run sends. The same plan and document give the same requests on any machine.
    public struct Plan: Sendable {
        let seed: Int
        let coverageShare: Double
        let randomCases: Int

        /// - Parameters:
        ///   - coverageShare: the share of the systematic cases to send, such as wrong types and missing fields; 0 skips them all.
        ///     There are about thirty for an operation.
        ///   - randomCases: how many random cases each operation gets. The first one has the simplest values.
        public init(seed: Int, coverageShare: Double, randomCases: Int) {
            self.seed = seed
            self.coverageShare = coverageShare
            self.randomCases = randomCases
        }

        var phases: String { "examples" + (coverageShare > 0 ? ",coverage" : "") + (randomCases > 0 ? ",fuzzing" : "") }
    }

    /// Sends the requests of a plan, however long that takes.
    ///
    /// - Parameter excluding: paths that would end the session one asks with.
    public func run(
        _ plan: Plan, checks: [String] = ["not_a_server_error", "response_schema_conformance", "content_type_conformance"], excluding: [String] = []
    ) async throws -> Report {
        // Read here, with patience: the program itself would give up after ten seconds.
        var fields: HTTPFields = [.accept: "application/json"]
        fields[.cookie] = cookie
        let document = try await HTTPClient(within: .seconds(300), upTo: 16 << 20)
            .send(.get, "\(address)/\(service)/openapi.json?all=1", fields).body
        // It leaves a folder of its own wherever it stands.
        let place = FileManager.default.temporaryDirectory.appending(path: "schemathesis-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: place) }
        try document.write(to: place.appending(path: "openapi.json"))
        let here = URL(filePath: #filePath).deletingLastPathComponent()
        var arguments = [
            "-m", "schemathesis.cli", "run", place.appending(path: "openapi.json").path, "--url", address, "--no-color",
            "--seed", "\(plan.seed)", "--max-examples", "\(max(1, plan.randomCases))",
            "--phases", plan.phases, "--checks", checks.joined(separator: ","), "--continue-on-failure", "--no-shrink",
            "--generation-with-security-parameters", "false", "--generation-database", "none", "--request-timeout", "120", "--max-redirects", "0",
            "--warnings", "off", "--suppress-health-check", "all", "--workers", "1",
        ]
        if let cookie { arguments += ["--header", "Cookie: \(cookie)"] }
        for path in excluding { arguments += ["--exclude-path", path] }
        let (end, text) = try await ChildProcess.outcome(
            try TestServers.python, arguments,
            environment: [
                "SCHEMATHESIS_HOOKS": "schemathesis_hooks", "PYTHONPATH": here.path, "PYTHONDONTWRITEBYTECODE": "1", "ZVONOK_ORIGIN": origin,
                "ZVONOK_KNOWN_IDS": String(decoding: try JSONEncoder().encode(known), as: UTF8.self),
                "ZVONOK_SEED": "\(plan.seed)", "ZVONOK_COVERAGE_SHARE": "\(plan.coverageShare)", "PYTHONHASHSEED": "0",
            ], in: place.path, within: .seconds(1800))
        let cases = text.matches(of: /(\d+) generated/).last.flatMap { Int($0.output.1) } ?? 0
        let begin = ["= FAILURES =", "= ERRORS ="].compactMap { text.range(of: $0)?.lowerBound }.min() ?? text.startIndex
        let counts = text.firstMatch(of: #/Selected: (\d+)/\d+\s+Tested: (\d+)/#)
        let isComplete: Bool = counts.map { $0.output.1 == $0.output.2 } ?? false
        return Report(
            isClean: end == .exited(0), findings: String(text[begin...].prefix(8000)), cases: cases, hasTriedEveryOperation: isComplete)
    }
}
