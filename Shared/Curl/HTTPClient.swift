import CCurl
public import Foundation
public import HTTPTypes

/// Why an HTTP request got no usable response.
public enum HTTPFailure: Error, Sendable, Equatable, CustomStringConvertible {
    /// The response's head or body exceeds its size limit.
    case tooLarge
    /// The server is unreachable, failed the certificate check or timed out; the text gives the reason.
    case noAnswer(String)
    /// No byte of the request has left, so it is safe to repeat. Only ``HTTPClient/sendOnce(_:_:_:body:)`` tells this case apart.
    case notSent(String)

    public var description: String {
        switch self {
        case .tooLarge: "the answer is too large"
        case .noAnswer(let why), .notSent(let why): why
        }
    }
}

/// An HTTP client with a time limit and a response size limit, which follows no redirects.
public struct HTTPClient: Sendable {
    public struct Answer: Sendable {
        public let status: HTTPResponse.Status
        public let fields: HTTPFields
        public let body: Data
    }

    /// The maximum size of a response's headers, in bytes.
    private static let mostOfHead = 80 << 10

    private let limit: Duration
    private let connecting: Duration
    private let mostBytes: Int
    private let authority: String
    /// The path of the system's CA bundle; nil where libcurl knows only a folder of certificates.
    var systemAuthorities = Self.systemFile

    private static let systemFile = curl_version_info(CURLVERSION_TENTH)?.pointee.cainfo.map { String(cString: $0) }
    /// How long the system's CA bundle is cached, in seconds.
    private static let authoritiesLast = 600

    /// - Parameters:
    ///   - limit: from the look-up of the name to the last byte of the answer.
    ///   - connecting: how much of it may pass until there is a connection.
    ///   - mostBytes: how long the body of an answer may be.
    ///   - authority: a file of authorities to trust beside the system's, PEM; empty for none.
    public init(within limit: Duration, connectingWithin connecting: Duration = .seconds(10), upTo mostBytes: Int, authority: String = "") {
        self.limit = limit
        self.connecting = connecting
        self.mostBytes = mostBytes
        self.authority = authority
    }

    /// - Throws: ``HTTPFailure``, or `CancellationError` when the task is cancelled.
    public func send(
        _ method: HTTPRequest.Method, _ address: String, _ fields: HTTPFields = [:], body: Data? = nil
    ) async throws -> Answer {
        try await perform(method, address, fields, body: body, isOnce: false)
    }

    /// Sends a request that must not arrive twice. It gets a connection of its own, because libcurl silently repeats a request
    /// whose reused connection closes without an answer.
    ///
    /// - Throws: ``HTTPFailure``, or `CancellationError` when the task is cancelled.
    public func sendOnce(
        _ method: HTTPRequest.Method, _ address: String, _ fields: HTTPFields = [:], body: Data? = nil
    ) async throws -> Answer {
        try await perform(method, address, fields, body: body, isOnce: true)
    }

    private func perform(
        _ method: HTTPRequest.Method, _ address: String, _ fields: HTTPFields, body: Data?, isOnce: Bool
    ) async throws -> Answer {
        let transfer = try Transfer()
        if isOnce {
            transfer.set(CURLOPT_FRESH_CONNECT, 1)
            transfer.set(CURLOPT_FORBID_REUSE, 1)
        }
        transfer.set(CURLOPT_URL, address)
        transfer.set(CURLOPT_PROTOCOLS_STR, "http,https")
        // Else the environment could name one.
        transfer.set(CURLOPT_PROXY, "")
        transfer.set(CURLOPT_TIMEOUT_MS, limit.milliseconds)
        transfer.set(CURLOPT_CONNECTTIMEOUT_MS, connecting.milliseconds)
        setAuthorities(of: transfer)
        transfer.set(CURLOPT_CUSTOMREQUEST, method.rawValue)
        if method == .head { transfer.set(CURLOPT_NOBODY, 1) }
        if let body = body ?? ([.post, .put].contains(method) ? Data() : nil) { transfer.send(body) }
        // The first two take away what libcurl would say by itself.
        transfer.set(
            CURLOPT_HTTPHEADER,
            ["Expect:", "Content-Type:"] + fields.map { $0.value.isEmpty ? "\($0.name.rawName);" : "\($0.name.rawName): \($0.value)" })
        transfer.gather(CURLOPT_HEADERFUNCTION, CURLOPT_HEADERDATA, upTo: Self.mostOfHead)
        let content = transfer.gather(CURLOPT_WRITEFUNCTION, CURLOPT_WRITEDATA, upTo: mostBytes)
        let outcome = try await Transfers.shared.perform(transfer)
        if outcome == CURLE_WRITE_ERROR { throw HTTPFailure.tooLarge }
        if isOnce, outcome != CURLE_OK, !transfer.hasSentRequest { throw HTTPFailure.notSent(transfer.reason(outcome)) }
        guard outcome == CURLE_OK else { throw HTTPFailure.noAnswer(transfer.reason(outcome)) }
        return Answer(status: transfer.status, fields: transfer.fields, body: content.bytes)
    }

    /// Sets the certificate authorities that a transfer trusts.
    ///
    /// Parsing the system's bundle takes tens of milliseconds on the thread that all requests share, so no connection
    /// does it for itself.
    private func setAuthorities(of transfer: Transfer) {
        if !authority.isEmpty {
            // Takes the place of the system's file. The system's folder stays, from which only the authority that is needed is read.
            transfer.set(CURLOPT_CAINFO, authority)
        } else if let systemAuthorities {
            transfer.set(CURLOPT_CAINFO, systemAuthorities)
            // libcurl caches the file only while no folder is named, and Debian's build names one with the same authorities.
            curl_easy_set_pointer(transfer.handle, CURLOPT_CAPATH, nil)
            transfer.set(CURLOPT_CA_CACHE_TIMEOUT, Self.authoritiesLast)
        }
    }
}

extension Transfer {
    fileprivate var status: HTTPResponse.Status {
        var code = 0
        curl_easy_get_long(handle, CURLINFO_RESPONSE_CODE, &code)
        return HTTPResponse.Status(code: code)
    }

    fileprivate var hasSentRequest: Bool {
        var bytes: Int = 0
        curl_easy_get_long(handle, CURLINFO_REQUEST_SIZE, &bytes)
        return bytes > 0
    }

    /// The headers of the final response; those of a `100 Continue` do not count.
    fileprivate var fields: HTTPFields {
        var fields = HTTPFields()
        var last: UnsafeMutablePointer<curl_header>?
        while let next = curl_easy_nextheader(handle, UInt32(CURLH_HEADER), -1, last) {
            if let name = HTTPField.Name(String(cString: next.pointee.name)) {
                fields.append(HTTPField(name: name, value: String(cString: next.pointee.value)))
            }
            last = next
        }
        return fields
    }
}

extension Duration {
    /// The duration in milliseconds, at least one: libcurl takes zero for no limit.
    fileprivate var milliseconds: Int { max(1, Int((self / .milliseconds(1)).rounded(.up))) }
}
