import CRabbitMQ
import Glibc

extension Connection {
    /// Connects to the first of the broker's nodes and addresses that accepts the connection.
    ///
    /// It blocks for at most a few times `connectTimeout` at each. librabbitmq goes on to the next address only when
    /// nobody listens at one, and gives all of them together the time of one.
    ///
    /// - Throws: the most informative `BrokerError`: a node's refusal is preferred to a node's silence.
    static func open(_ configuration: BrokerConfiguration, purpose: String) throws -> Connection {
        var failure: BrokerError?
        for node in FailedNodes.last(among: configuration.nodes) {
            do {
                for address in try addresses(of: node) {
                    do {
                        return try Connection(configuration, node: node, at: address, purpose: purpose)
                    } catch let error as BrokerError {
                        FailedNodes.note(error, of: node)
                        if failure == nil || failure?.isRetryable == true { failure = error }
                    }
                }
            } catch let error as BrokerError {
                failure = failure ?? error
            }
        }
        throw failure ?? BrokerError(.unreachable, "connecting to \(configuration.host): no address")
    }

    /// The addresses behind a name, in the system's order, as numbers.
    private static func addresses(of node: BrokerConfiguration.Node) throws -> [String] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var found: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(node.host, "\(node.port)", &hints, &found)
        guard status == 0 else {
            throw BrokerError(.unreachable, "connecting to \(node.host):\(node.port): \(String(cString: gai_strerror(status)))")
        }
        defer { freeaddrinfo(found) }
        var addresses: [String] = []
        var next = found
        while let entry = next?.pointee {
            var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
            if getnameinfo(entry.ai_addr, entry.ai_addrlen, &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST) == 0 {
                let address = text.withUnsafeBufferPointer { String(cString: $0.baseAddress!) }
                if !addresses.contains(address) { addresses.append(address) }
            }
            next = entry.ai_next
        }
        return addresses
    }
}
