import Messaging
import Postgres
import Web

extension RouteBook {
    /// Refuses the form at a path, and says why on its page, until other services have at least a version.
    public mutating func awaitUpgrade(of services: Set<String>, to version: String, at path: String, _ database: Database) {
        hold(path) {
            try await database.read { try Peer.all(in: $0) }
                .filter { services.contains($0.service) && $0.isOlder(than: version) }.map(\.service)
        }
    }
}
