import Foundation
import Logging
import Postgres
import Service
import Synchronization

/// The devices' users at the broker, kept equal to the table of devices.
///
/// They live in the broker and, hashed, here; never in the definitions file, which would bring deleted ones back at
/// the next import. A user gets its rights in the one safe order: no permission at all, then the topic permission that
/// holds it to its own name, then the permission to write, for a user without a topic permission may say anything.
///
/// The broker's users are everybody's. Only those that this installation made are changed or taken away: it knows them by its tag, or by
/// the hash of a password that it gave.
struct BrokerUsers: RepeatedWork {
    static let name = "device users at the broker"
    /// The tag of devices from before each installation had its own.
    private static let formerTag = "device"

    let database: Database
    let management: Management
    let broker: BrokerPlace
    let edgeExchange: String
    let logger: Logger
    var pause: Duration { .seconds(15) }
    private let last = LastComparison()

    /// What the table of devices was when this copy last compared it with the broker.
    private final class LastComparison: Sendable {
        let state = Mutex<(revision: Int, at: ContinuousClock.Instant)?>(nil)
    }

    /// Compares every hour, and as soon as a device was registered or retired: whoever did that may not have reached the broker.
    func round() async throws -> Int {
        let revision: Int = try await database.rows("select coalesce(sum(version), 0)::bigint from device", as: Int.self).first ?? 0
        if let known = last.state.withLock({ $0 }), known.revision == revision, .now - known.at < .seconds(3600) { return 0 }
        let changed = try await reconcile()
        last.state.withLock { $0 = (revision, .now) }
        return changed
    }

    /// Compares both sides and mends the broker's; gives how many users were changed.
    @discardableResult
    func reconcile() async throws -> Int {
        // Before the devices: a user that another copy makes in between would look like one without a device.
        let users = try await management.get("users", as: [Management.User].self)
        let devices = try await database.read { try Device.all(in: $0) }
        let given = Set(devices.map(\.passwordHash))
        let active = devices.filter { !$0.isEnded }
        let wanted = Set(active.map(\.brokerUser))
        let rights = try await management.get("permissions", as: [Management.Right].self)
        let topics = try await management.get("topic-permissions", as: [Management.Right].self)
        func isOurs(_ user: Management.User) -> Bool { user.tags.names.contains(broker.tag) || given.contains(user.password_hash) }
        var changed = 0
        for user in users where isOurs(user) && !wanted.contains(user.name) {
            try await management.delete("users", user.name)
            changed += 1
        }
        for device in active {
            let name = device.brokerUser
            if let user = users.first(where: { $0.name == name }) {
                let places = Set(rights.filter { $0.user == name }.map(\.vhost))
                guard isOurs(user) || (user.tags.names.contains(Self.formerTag) && places.isSubset(of: [broker.virtualHost])) else {
                    logger.error(
                        "a device is called like somebody else's user of the broker and cannot speak; register it anew under another name",
                        metadata: ["device": "\(device.name)", "user": "\(name)"])
                    continue
                }
                let isRight =
                    user.password_hash == device.passwordHash
                    && rights.contains { $0.user == name && $0.vhost == broker.virtualHost && $0.write == Self.writePattern(edgeExchange) }
                    && topics.contains { $0.user == name && $0.vhost == broker.virtualHost && $0.write == Self.topicPattern(device.name) }
                if isRight { continue }
            }
            try await make(device)
            changed += 1
        }
        return changed
    }

    /// Makes or mends one device's user.
    private func make(_ device: Device) async throws {
        let (user, place) = (device.brokerUser, broker.virtualHost)
        try await management.put(
            "users", user,
            body: [
                "password_hash": device.passwordHash, "hashing_algorithm": "rabbit_password_hashing_sha256", "tags": broker.tag,
            ])
        try await management.put("permissions", place, user, body: ["configure": "^$", "write": "^$", "read": "^$"])
        try await management.put(
            "topic-permissions", place, user,
            body: ["exchange": edgeExchange, "write": Self.topicPattern(device.name), "read": "^$"])
        try await management.put(
            "permissions", place, user, body: ["configure": "^$", "write": Self.writePattern(edgeExchange), "read": "^$"])
    }

    private static func topicPattern(_ name: String) -> String { "^device\\.\(name)\\.[a-z]+$" }
    private static func writePattern(_ exchange: String) -> String {
        "^\(exchange.replacing(".", with: "\\."))$"
    }
}
