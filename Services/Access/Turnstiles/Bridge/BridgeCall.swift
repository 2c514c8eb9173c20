import Foundation
import HTTPTypes
import Hummingbird
import Kernel

/// A controller's HTTP request.
struct BridgeCall: Sendable {
    let request: Request
    /// The caller's IP address: the peer's, or the one that a named proxy gives.
    let address: String
    /// Whether the request came through a proxy that is not in `bridge.proxies`.
    let isFromUnknownProxy: Bool
    let now: Date
    /// The deadline for answering an online question, while a person waits at the gate.
    let answerDeadline: CallDeadline

    init(_ request: Request, peer: String, options: BridgeOptions, now: Date) {
        let header = request.headers.last { $0.name.canonicalName == "x-forwarded-for" }
        let forwarded = header.map { String(BridgeOptions.list($0.value).last?.prefix(45) ?? "") }
        let isProxy = options.proxies.contains { $0.contains(peer) }
        self.request = request
        self.now = now
        address = isProxy ? forwarded ?? peer : peer
        isFromUnknownProxy = forwarded != nil && !isProxy
        answerDeadline = CallDeadline(in: options.answerTime)
    }

    /// The request's path, without the query and the trailing slash.
    var path: String {
        let path = (request.head.path ?? "").prefix { $0 != "?" }
        return String(path.hasSuffix("/") ? path.dropLast() : path)
    }

    func query(_ name: String) -> String? {
        let query = (request.head.path ?? "").drop { $0 != "?" }.dropFirst()
        return query.split(separator: "&").first { $0.hasPrefix("\(name)=") }?.dropFirst(name.count + 1).removingPercentEncoding
    }

    /// The user name and password of HTTP Basic authentication.
    var credentials: (user: String, password: String)? {
        let words = request.headers[.authorization]?.split(separator: " ") ?? []
        guard words.count == 2, words[0].lowercased() == "basic", let bytes = Data(base64Encoded: String(words[1])) else { return nil }
        let parts = bytes.split(separator: UInt8(ascii: ":"), maxSplits: 1, omittingEmptySubsequences: false)
        return parts.count == 2 ? (String(decoding: parts[0], as: UTF8.self), String(decoding: parts[1], as: UTF8.self)) : nil
    }

    /// The credentials in `?key=NAME.PASSWORD`, for a controller that has no fields for a name and password.
    var credentialsInAddress: (user: String, password: String)? {
        guard let key = query("key"), let dot = key.lastIndex(of: ".") else { return nil }
        return (String(key[..<dot]), String(key[dot...].dropFirst()))
    }

    func comes(from networks: [String]) -> Bool { networks.contains { AddressRange($0)?.contains(address) == true } }

    /// Returns the request's body; nil if it is longer than `limit` bytes.
    func body(upTo limit: Int) async throws -> [UInt8]? {
        var bytes: [UInt8] = []
        for try await buffer in request.body {
            guard bytes.count + buffer.readableBytes <= limit else { return nil }
            bytes += buffer.readableBytesView
        }
        return bytes
    }

    /// Reads and drops the request's body, so that the sender goes on to read the reply.
    func discardBody() async throws {
        var left = 64 << 20
        for try await buffer in request.body {
            left -= buffer.readableBytes
            if left < 0 { throw BridgeReply(.contentTooLarge) }
        }
    }
}

/// The HTTP reply to a controller. It is an `Error` so that a refusal can be thrown.
struct BridgeReply: Error, Equatable {
    let status: HTTPResponse.Status
    private var type = "text/plain; charset=utf-8"
    private let body: String

    init(_ status: HTTPResponse.Status) {
        self.status = status
        body = status.reasonPhrase
    }

    init(text: String) {
        status = .ok
        body = text
    }

    init(json: String) {
        self.init(text: json)
        type = "application/json"
    }

    /// Builds the HTTP response. The server adds the `Date` header, by which ZKTeco sets its clock.
    func response(closing: Bool) -> Response {
        var headers: HTTPFields = [.contentType: type, .cacheControl: "no-store"]
        if status == .unauthorized { headers[.wwwAuthenticate] = #"Basic realm="Zvonok""# }
        if status == .tooManyRequests { headers[.retryAfter] = "60" }
        if closing { headers[.connection] = "close" }
        return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(string: body)))
    }
}
