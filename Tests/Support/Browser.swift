public import Foundation
public import HTTPTypes
import NIOCore
import Testing

/// Somebody's browser at a service: keeps cookies, and sends forms as browsers do.
public actor Browser {
    public struct Seen: Sendable, Equatable {
        public let status: HTTPResponse.Status
        public let body: String
        public let location: String?
        public let type: String?
    }

    private let client: TestClient
    public private(set) var cookies: [String: String]
    private let headers: HTTPFields

    /// - Parameter headers: what it says with every request.
    public init(_ client: TestClient, cookies: [String: String] = [:], headers: HTTPFields = [:]) {
        self.client = client
        self.cookies = cookies
        self.headers = headers
    }

    /// For another browser at the same service.
    public var sameClient: TestClient { client }

    public func keep(_ cookie: String, _ value: String) { cookies[cookie] = value }
    public func forget(_ cookie: String) { cookies[cookie] = nil }

    public func get(_ path: String, accept: String = "text/html") async throws -> Seen { try await send(.get, path, accept: accept).seen }

    /// What is behind a link to a file.
    public func bytes(_ path: String) async throws -> Data { Data(try await send(.get, path, accept: "*/*").body.readableBytesView) }

    /// Follows redirections as a browser does, a few of them.
    public func visit(_ path: String) async throws -> Seen {
        var seen = try await get(path)
        for _ in 0..<5 {
            guard let location = seen.location else { return seen }
            seen = try await get(location)
        }
        return seen
    }

    public func post(
        _ path: String, _ form: [String: String] = [:], accept: String = "text/html", origin: String? = "https://localhost"
    ) async throws -> Seen {
        try await post(path, fields: form.map { ($0, $1) }, accept: accept, origin: origin)
    }

    /// A form in which a name may come several times.
    public func post(
        _ path: String, fields: [(String, String)], accept: String = "text/html", origin: String? = "https://localhost"
    ) async throws -> Seen {
        let pairs = fields.map { "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" }
        let body = ByteBuffer(string: pairs.joined(separator: "&"))
        return try await send(.post, path, accept: accept, origin: origin, type: "application/x-www-form-urlencoded", body).seen
    }

    /// A form with a file.
    public func post(
        _ path: String, _ form: [String: String], file: String, named name: String, _ content: Data
    ) async throws -> Seen {
        var body = ByteBuffer()
        func add(_ head: String, _ content: Data) {
            body.writeString("--form-of-a-browser\r\nContent-Disposition: form-data; \(head)\r\n\r\n")
            body.writeBytes(content)
            body.writeString("\r\n")
        }
        for (field, value) in form { add("name=\"\(field)\"", Data(value.utf8)) }
        add("name=\"\(file)\"; filename=\"\(name)\"\r\nContent-Type: text/csv", content)
        body.writeString("--form-of-a-browser--\r\n")
        return try await send(.post, path, type: "multipart/form-data; boundary=form-of-a-browser", body).seen
    }

    /// What a script of a page sends.
    public func postJSON(_ path: String, _ json: String) async throws -> Seen {
        try await send(.post, path, accept: "application/json", type: "application/json", ByteBuffer(string: json)).seen
    }

    private func send(
        _ method: HTTPRequest.Method, _ path: String, accept: String = "text/html", origin: String? = "https://localhost",
        type: String? = nil, _ body: ByteBuffer? = nil
    ) async throws -> TestResponse {
        var headers = headers
        headers[.accept] = accept
        headers[.origin] = origin
        headers[.contentType] = type
        headers[.userAgent] = headers[.userAgent] ?? "Firefox Linux"
        if !cookies.isEmpty { headers[.cookie] = cookies.map { "\($0)=\($1)" }.joined(separator: "; ") }
        let response = try await client.execute(uri: path, method: method, headers: headers, body: body)
        for line in response.headers[values: .setCookie] {
            expect(line.contains("Secure") && line.contains("HttpOnly") && line.contains("Path=/"))
            let pair = line.split(separator: ";")[0].split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            cookies[String(pair[0])] = line.contains("Max-Age=0") ? nil : String(pair[1])
        }
        return response
    }
}

extension TestResponse {
    fileprivate var seen: Browser.Seen {
        Browser.Seen(status: status, body: String(buffer: body), location: headers[.location], type: headers[.contentType])
    }
}
