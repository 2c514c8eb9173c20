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
/// A device that keeps a list or asks online has a second user, with which it subscribes: see `GateListener`.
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
        let accounts = devices.filter { !$0.isEnded }.flatMap(accounts)
        let wanted = Set(accounts.map(\.user))
        let rights = try await management.get("permissions", as: [Management.Right].self)
        let topics = try await management.get("topic-permissions", as: [Management.Right].self)
        func isOurs(_ user: Management.User) -> Bool { user.tags.names.contains(broker.tag) || given.contains(user.password_hash) }
        func mend(_ account: Account) async throws -> Int {
            let (device, name) = (account.device, account.user)
            if let user = users.first(where: { $0.name == name }) {
                let places = Set(rights.filter { $0.user == name }.map(\.vhost))
                guard isOurs(user) || (user.tags.names.contains(Self.formerTag) && places.isSubset(of: [broker.virtualHost])) else {
                    logger.error(
                        "a device is called like somebody else's user of the broker and cannot speak; register it anew under another name",
                        metadata: ["device": "\(device.name)", "user": "\(name)"])
                    return 0
                }
                func has(_ all: [Management.Right], _ patterns: Patterns) -> Bool {
                    all.contains { $0.user == name && $0.vhost == broker.virtualHost && ($0.write, $0.read) == patterns }
                }
                if user.password_hash == device.passwordHash, has(rights, account.objects), has(topics, account.keys) { return 0 }
                if user.password_hash != device.passwordHash || has(rights, (Self.nothing, Self.nothing)) { try await shutOut(account) }
            }
            try await make(account)
            return 1
        }
        return try await Round.run(in: database) { round in
            for user in users where isOurs(user) && !wanted.contains(user.name) {
                try await round.attempt("broker user \(user.name)") {
                    try await management.delete("users", user.name)
                    return 1
                }
            }
            try await round.each("device", of: accounts, id: \.device.id) { try await mend($0) }
        }
    }

    private typealias Patterns = (write: String, read: String)
    private static let nothing = "^$"

    /// A user of the broker with its rights.
    private struct Account {
        let device: Device
        let user: String
        /// The queues that it may declare.
        var configure = BrokerUsers.nothing
        /// Exchanges and queues.
        let objects: Patterns
        /// Routing and binding keys on the edge.
        let keys: Patterns
    }

    private func accounts(of device: Device) -> [Account] {
        let edge = Self.escaped(edgeExchange)
        let writer = Account(
            device: device, user: device.brokerUser, objects: ("^\(edge)$", Self.nothing),
            keys: ("^device\\.\(device.name)\\.[a-z]+$", Self.nothing))
        // A bridge beside the gates subscribes for each of its devices, if only for fire mode.
        guard device.settings.keepsList || device.settings.asksOnline || device.settings.make != .own else { return [writer] }
        let user = GateListener(of: device.name, at: broker).user
        let queues = "\(Self.escaped(user))|mqtt-subscription-\(Self.escaped(user))qos[01]"
        // Binding a queue counts as writing to it and reading from the exchange. A wildcard may stand for the last word only.
        let listener = Account(
            device: device, user: user, configure: "^(\(queues))$", objects: ("^(\(queues))$", "^(\(queues)|\(edge))$"),
            keys: (Self.nothing, "^gate\\.\(device.name)\\.[^.]+$"))
        return [writer, listener]
    }

    /// Ends what was signed in with the former password: the broker checks a password only when a connection opens.
    ///
    /// The rights go first, so that a user without any shows that this was broken off.
    private func shutOut(_ account: Account) async throws {
        try await removeRights(account)
        try await putPassword(account)
        try await management.delete("connections", "username", account.user)
    }

    private func putPassword(_ account: Account) async throws {
        try await management.put(
            "users", account.user,
            body: [
                "password_hash": account.device.passwordHash, "hashing_algorithm": "rabbit_password_hashing_sha256", "tags": broker.tag,
            ])
    }

    private func removeRights(_ account: Account) async throws {
        try await management.put(
            "permissions", broker.virtualHost, account.user, body: ["configure": Self.nothing, "write": Self.nothing, "read": Self.nothing])
    }

    /// Makes or mends one user.
    private func make(_ account: Account) async throws {
        let (user, place) = (account.user, broker.virtualHost)
        try await putPassword(account)
        try await removeRights(account)
        try await management.put(
            "topic-permissions", place, user, body: ["exchange": edgeExchange, "write": account.keys.write, "read": account.keys.read])
        try await management.put(
            "permissions", place, user, body: ["configure": account.configure, "write": account.objects.write, "read": account.objects.read])
    }

    private static func escaped(_ name: String) -> String { name.replacing(/[\\.+*?()\[\]{}|^$]/) { "\\\($0.output)" } }
}
