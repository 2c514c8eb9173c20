import Foundation

/// Where the broker is, who speaks to it, and how long anything may take.
///
/// An encrypted connection speaks TLS 1.2 at least. The host may be an IP address, if the certificate names it.
public struct BrokerConfiguration: Sendable {
    /// Another node of the same broker.
    public struct Node: Sendable, Hashable {
        public var host: String
        public var port: Int
    }

    public var host: String
    public var port: Int
    /// Where to turn when the first does not let us in, in this order; one that has just failed is tried last.
    public var others: [Node]
    public var user: String
    public var password: String
    public var virtualHost: String
    /// TLS with verification of the certificate and of the host name; never one without the other.
    public var isEncrypted: Bool
    /// A PEM file with the authorities to trust; nil trusts the system's.
    public var trustedAuthority: String?
    /// Shown in the broker's list of connections.
    public var name: String
    /// A dead peer is noticed within two of these.
    public var heartbeatSeconds: Int
    /// For each of: reaching the host, the handshake, one question to the broker.
    public var connectTimeout: Duration = .seconds(5)
    /// For making, emptying or deleting one object: a quorum queue elects its leader and flushes its files before the broker answers.
    public var changeTimeout: Duration = .seconds(60)
    /// How long sent bytes may stay without acknowledgement before the socket gives up.
    public var sendTimeout: Duration = .seconds(20)
    /// How long a published batch may stay without any confirm, time spent blocked by the broker not counted.
    ///
    /// With several nodes it is two heartbeats: a cluster never answers a batch that was published while a queue elected its leader.
    public var confirmTimeout: Duration = .seconds(20)
    /// How reconnecting is paced.
    public var recovery = RecoveryPolicy()

    /// Reads `amqp://user:password@host:port/vhost` or `amqps://…`; further nodes stand behind the first, with commas between them:
    /// `amqps://user:password@one.example,two.example:5673/vhost`.
    ///
    /// - Parameters:
    ///   - url: without a path, or with the path `/`, the virtual host is `/`.
    ///   - heartbeatSeconds: at least 1. By default 10, and 2 where there is another node to turn to.
    ///   - name: which service, for people who look at the broker.
    ///   - trustedAuthority: path of a PEM file, for `amqps` only.
    /// - Throws: `BrokerError` of kind `misconfigured`; the message never contains the password.
    public init(
        url: String, heartbeatSeconds: Int? = nil, name: String, trustedAuthority: String? = nil
    ) throws {
        let wrong = BrokerError(.misconfigured, "the broker's address is not amqp://user:password@host:port/vhost")
        let addresses = Self.oneByOne(url).map { URLComponents(string: $0) }
        guard let parts = addresses[0], let scheme = parts.scheme, scheme == "amqp" || scheme == "amqps" else { throw wrong }
        let encrypted = scheme == "amqps"
        let nodes = try addresses.map { parts in
            guard let host = parts?.host, !host.isEmpty else { throw wrong }
            return Node(host: Self.bare(host), port: parts?.port ?? (encrypted ? 5671 : 5672))
        }
        isEncrypted = encrypted
        host = nodes[0].host
        port = nodes[0].port
        others = Array(nodes.dropFirst())
        user = parts.user ?? "guest"
        password = parts.password ?? "guest"
        let path = parts.percentEncodedPath.dropFirst().removingPercentEncoding ?? ""
        virtualHost = path.isEmpty ? "/" : path
        self.name = name
        self.heartbeatSeconds = max(1, heartbeatSeconds ?? (nodes.count > 1 ? 2 : 10))
        if nodes.count > 1 { confirmTimeout = .seconds(self.heartbeatSeconds) * 2 }
        self.trustedAuthority = trustedAuthority
    }

    /// The address once for each of its hosts.
    public static func oneByOne(_ url: String) -> [String] {
        guard let scheme = url.range(of: "://") else { return [url] }
        let end = url[scheme.upperBound...].firstIndex(of: "/") ?? url.endIndex
        let start = url[scheme.upperBound..<end].lastIndex(of: "@").map { url.index(after: $0) } ?? scheme.upperBound
        return url[start..<end].split(separator: ",", omittingEmptySubsequences: false).map { host in
            url[..<start] + host.trimmingCharacters(in: .whitespaces) + url[end...]
        }
    }

    /// An address of IPv6 without the brackets that it has in a URL.
    private static func bare(_ host: String) -> String {
        host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
    }

    /// Every node, the first one first.
    var nodes: [Node] { [Node(host: host, port: port)] + others }
}
