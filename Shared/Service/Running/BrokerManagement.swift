import Configuration
public import Foundation
import RabbitMQ
import Synchronization

/// The broker's management interface on one or several nodes of a cluster: `http://user:password@mq1:15672,mq2:15672`.
public final class BrokerManagement: Sendable {
    /// No host did what was asked.
    public struct Failure: Error, CustomStringConvertible {
        /// Each host with its error, without the password.
        public let description: String
    }

    /// The value of the `Authorization` header.
    public let authorization: String
    /// Scheme, host and port of each node.
    let hosts: [URLComponents]
    /// The index of the host that answered last. It is asked first, so a frozen host costs its timeout once.
    private let preferred = Atomic(0)

    /// - Throws: ``ConfigurationRefused`` when the text is no such address.
    public init(address: String) throws {
        let refused = ConfigurationRefused(faults: [
            "rabbitmq.management is not http(s)://user:password@host:port; several hosts have commas between them"
        ])
        let parsed = try BrokerConfiguration.oneByOne(address).map { text in
            guard let parts = URLComponents(string: text), ["http", "https"].contains(parts.scheme), parts.host?.isEmpty == false
            else { throw refused }
            return parts
        }
        // A second whole address after a comma would be taken for the path of the first.
        guard let first = parsed.first, !first.path.contains("@"), !first.path.hasPrefix("//") else { throw refused }
        authorization = "Basic " + Data("\(first.user ?? ""):\(first.password ?? "")".utf8).base64EncodedString()
        hosts = parsed.map { parts in
            var host = parts
            (host.user, host.password, host.path, host.query, host.fragment) = (nil, nil, "", nil, nil)
            return host
        }
    }

    /// What `rabbitmq.management` names; nil where it is not set.
    static func configured(in reader: ConfigReader) throws -> BrokerManagement? {
        guard let address = reader.string(forKey: "rabbitmq.management", isSecret: true), !address.isEmpty else { return nil }
        return try BrokerManagement(address: address)
    }

    /// Runs a request against one host after another until it succeeds. The request must be safe to repeat.
    ///
    /// - Throws: ``Failure`` when it failed at every host.
    public func ask<Answer>(_ request: (URLComponents) async throws -> Answer) async throws -> Answer {
        let first = preferred.load(ordering: .relaxed)
        var errors: [String] = []
        for index in hosts.indices.map({ ($0 + first) % hosts.count }) {
            do {
                let answer = try await request(hosts[index])
                preferred.store(index, ordering: .relaxed)
                return answer
            } catch {
                try Task.checkCancellation()
                errors.append("\(hosts[index].string ?? ""): \(error)")
            }
        }
        throw Failure(description: errors.joined(separator: "; "))
    }
}
