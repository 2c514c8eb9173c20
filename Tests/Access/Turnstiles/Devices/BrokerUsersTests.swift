import Foundation
import Kernel
import Logging
import Messaging
import RabbitMQ
import Service
import Support
import Testing

@testable import Access
@testable import Postgres

/// Devices sign in at a broker whose users are not theirs alone.
@Suite(.database(AccessService.migrations)) struct BrokerUsersTests {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    /// An installation of the test's own: a virtual host nobody else has.
    let place = BrokerPlace(virtualHost: "access-\(UUID().uuidString.prefix(8).lowercased())")

    private func users(_ place: BrokerPlace? = nil, on other: Database? = nil) throws -> BrokerUsers {
        let hosts = try BrokerManagement(address: TestServers.management)
        return BrokerUsers(
            database: other ?? database, management: Management(hosts: hosts), broker: place ?? self.place,
            edgeExchange: "school.edge", logger: Logger(label: "test"))
    }

    private func register(
        _ name: String, at place: BrokerPlace? = nil, in other: Database? = nil
    ) async throws -> RegisterDevice.Credentials {
        let place = place ?? self.place
        let outbox = outbox
        return try await (other ?? database).transaction {
            try RegisterDevice(school: .v7(), name: name, place: "Двор", direction: nil, broker: place).run(in: $0, outbox: outbox)
        }
    }

    /// Whether somebody is let in and may speak for a device.
    private func speaks(_ user: String, _ password: String, as device: String, at place: BrokerPlace? = nil) async throws -> Bool {
        var configuration = try broker(place ?? self.place)
        (configuration.user, configuration.password) = (user, password)
        let publisher = Publisher(configuration, logger: Logger(label: "test"))
        defer { Task { await publisher.close() } }
        do {
            try await publisher.publish([BrokerMessage(exchange: "school.edge", routingKey: "device.\(device).reading", body: [1])])
            return true
        } catch let failure as PublishFailure {
            // Nobody listens here; the broker says so to whoever may speak.
            if case .returned = failure { return true }
            return false
        }
    }

    private func broker(_ place: BrokerPlace) throws -> BrokerConfiguration {
        var configuration = try BrokerConfiguration(url: TestServers.amqp, name: "test")
        configuration.virtualHost = place.virtualHost
        return configuration
    }

    /// Runs a test between making virtual hosts and taking them away, with the users that the test names.
    private func with(_ places: [BrokerPlace], users strangers: [String] = [], _ body: () async throws -> Void) async throws {
        let management = try users().management
        for place in places {
            try await management.put("vhosts", place.virtualHost)
            let channel = BrokerChannel(try broker(place))
            try await channel.declare(Topology(exchanges: [.init("school.edge")]))
            await channel.close()
        }
        let result: Result<Void, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        for user in try await management.get("users", as: [Management.User].self)
        where places.contains(where: { user.tags.names.contains($0.tag) }) || strangers.contains(user.name) {
            try await management.delete("users", user.name)
        }
        for place in places { try await management.delete("vhosts", place.virtualHost) }
        try result.get()
    }

    @Test("a turnstile named like a service, an administrator or a guest takes nobody's user away, and speaks under its own name")
    func named() async throws {
        let service = "canteen-\(UUID().uuidString.prefix(8).lowercased())"
        try await with([place], users: [service]) {
            let management = try users().management
            try await management.put("users", service, body: ["password": "service", "tags": ""])
            try await management.put("permissions", place.virtualHost, service, body: ["configure": "", "write": ".*", "read": ".*"])
            for name in [service, "admin", "guest"] {
                let device = try await register(name)
                expect(device.user == "\(place.virtualHost).device.\(name)" && device.mqttTopic == "device/\(name)/reading")
                try await users().reconcile()
                try await expect(speaks(device.user, device.password, as: name))
            }
            try await expect(speaks(service, "service", as: "any"))
            // Nor when it leaves.
            try await database.execute("update device set ended = true")
            try await expectEqual(users().reconcile(), 3)
            try await expect(speaks(service, "service", as: "any"))
        }
    }

    /// Runs `register-device` with a management address.
    private func registerByCommand(_ name: String, management: String) async throws -> RegisterDevice.Credentials {
        let url = try TestServers.amqp.replacing(/(@[^\/]+).*/) { "\($0.1)/\(place.virtualHost)" }
        let parts = try await AccessService.parts(database: database, settings: ["rabbitmq.url": url, "rabbitmq.management": management])
        var printed = Data()
        let device = RegisterDevice(school: .v7(), name: name, place: "Двор", direction: nil, broker: place)
        try await RegisterDeviceCommand.register(device, parts) { printed += $0 }
        return try JSONDecoder().decode(RegisterDevice.Credentials.self, from: printed)
    }

    @Test("register-device prints the password while the management is away, and the service's next round makes the user")
    func managementIsAway() async throws {
        try await with([place]) {
            let service = try users()
            try await expectEqual(service.round(), 0)
            let device = try await registerByCommand("gate-1", management: "http://admin:x@127.0.0.1:\(try freePorts(1)[0])")
            try await expect(!speaks(device.user, device.password, as: "gate-1"))
            try await expectEqual(service.round(), 1)
            try await expect(speaks(device.user, device.password, as: "gate-1"))
            // So goes the user of a device that was retired meanwhile.
            let outbox = outbox
            _ = try await database.transaction { try RetireDevice(device: device.deviceID).run(in: $0, outbox: outbox) }
            try await expectEqual(service.round(), 1)
            try await expect(!speaks(device.user, device.password, as: "gate-1"))
        }
    }

    @Test("of two management hosts the one that answers makes the user") func twoManagementHosts() async throws {
        try await with([place]) {
            let both = try TestServers.management.replacing("@", with: "@127.0.0.1:\(try freePorts(1)[0]),")
            let device = try await registerByCommand("gate-1", management: both)
            try await expect(speaks(device.user, device.password, as: "gate-1"))
        }
    }

    @Test("a device from before keeps its user, and one whose plain name is somebody else's leaves him alone") func former() async throws {
        let names = ["gate", "canteen"].map { "\($0)-\(UUID().uuidString.prefix(8).lowercased())" }
        try await with([place], users: names) {
            let management = try users().management
            let device = try await register(names[0])
            _ = try await register(names[1])
            try await database.execute("update device set broker_user = null")
            try await management.put("users", names[1], body: ["password": "service", "tags": ""])
            try await management.put("permissions", place.virtualHost, names[1], body: ["configure": "", "write": ".*", "read": ".*"])
            try await users().reconcile()
            try await expect(speaks(names[0], device.password, as: names[0]))
            try await expect(speaks(names[1], "service", as: "any"))
            try await expectEqual(users().reconcile(), 0)
        }
    }

    @Test("two installations on one broker leave each other's devices alone, whatever they are called") func neighbours() async throws {
        let other = BrokerPlace(virtualHost: place.virtualHost + "-2")
        try await with([place, other]) {
            try await TestDatabase.with(AccessService.migrations) { second in
                let ours = try await register("gate-1")
                let theirs = try await register("gate-1", at: other, in: second.database)
                for _ in 0..<2 {
                    try await users().reconcile()
                    try await users(other, on: second.database).reconcile()
                }
                try await expect(speaks(ours.user, ours.password, as: "gate-1"))
                try await expect(speaks(theirs.user, theirs.password, as: "gate-1", at: other))
                expectEqual(theirs.mqttUser, "\(other.virtualHost):\(theirs.user)")
            }
        }
    }

    @Test("a device that had taken a service's user away gets a name of its own, others keep theirs") func migrated() async throws {
        let released = AccessService.migrations.map { series in
            series.name == "access" ? Migrations(series.name, files: series.files.prefix(1).map { ($0.name, $0.text) }) : series
        }
        try await TestDatabase.with(released) { old in
            try await old.database.execute(
                """
                insert into device (id, school_id, name, place, password_hash)
                select gen_random_uuid(), gen_random_uuid(), name, 'Двор', 'x' from unnest(array['canteen', 'gate-1']) as name
                """)
            try await Migrations.apply(AccessService.migrations, to: old.database)
            let devices = try await old.database.read { try Device.all(in: $0) }
            expectEqual(devices.map(\.brokerUser), ["device.canteen", "gate-1"])
        }
    }
}
