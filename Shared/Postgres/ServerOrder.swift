import CLibPQ
import Synchronization

/// A host and port of a connection string.
struct Server: Hashable, Sendable, CustomStringConvertible {
    let host: String
    let port: String

    var description: String { "\(host):\(port)" }
}

extension Server {
    /// Creates the server that a libpq connection is connected to.
    init(of handle: OpaquePointer) {
        self.init(host: PQhost(handle).map { String(cString: $0) } ?? "", port: PQport(handle).map { String(cString: $0) } ?? "")
    }
}

/// The order in which this process tries a connection string's servers: the last connected first, silent ones last.
///
/// libpq always begins with the first, so after a failover every new connection would wait out `connect_timeout` there.
enum ServerOrder {
    /// Higher is tried earlier; a server of which nothing is known has 0.
    private static let ranks = Mutex<[Server: Int]>([:])

    static func noteConnected(_ server: Server) {
        ranks.withLock { ranks in ranks[server] = max(0, ranks.values.max() ?? 0) + 1 }
    }

    static func noteSilent(_ server: Server) { ranks.withLock { $0[server] = -1 } }

    /// Returns libpq's parameters with their lists of hosts, addresses and ports sorted by rank.
    static func sorted(_ parameters: [String: String]) -> [String: String] {
        func list(_ key: String) -> [String] {
            parameters[key]?.split(separator: ",", omittingEmptySubsequences: false).map(String.init) ?? []
        }
        let hosts = parameters["host"] == nil ? list("hostaddr") : list("host")
        guard hosts.count > 1 else { return parameters }
        let ports = list("port")
        let known = ranks.withLock { $0 }
        let rankOfHost = hosts.indices.map { index in
            // One port stands for all hosts. Without any, libpq takes the environment's or its own.
            let port = (ports.count == hosts.count ? ports[index] : ports.first) ?? ""
            return known.filter { $0.key.host == hosts[index] && (port.isEmpty || $0.key.port == port) }.values.max() ?? 0
        }
        let order = hosts.indices.sorted { (-rankOfHost[$0], $0) < (-rankOfHost[$1], $1) }
        var sorted = parameters
        for key in ["host", "hostaddr", "port"] {
            let values = list(key)
            if values.count == hosts.count { sorted[key] = order.map { values[$0] }.joined(separator: ",") }
        }
        return sorted
    }
}
