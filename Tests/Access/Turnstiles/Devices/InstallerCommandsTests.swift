import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Access

/// What a device's page prints is run against the broker, in a virtual host of the test's own.
@Suite(.database(AccessService.migrations)) struct InstallerCommandsTests {
    private struct Known: Decodable {}

    private let database = TestDatabase.current.database
    private let outbox = Outbox(service: "access")
    private let place = BrokerPlace(virtualHost: "installer-\(UUID().uuidString.prefix(8).lowercased())")

    private func succeeds(_ line: String, password: String) async throws -> Bool {
        try await ChildProcess.outcome("sh", ["-c", "exec " + line], environment: ["PASSWORD": password], within: .seconds(30)).end
            == .exited(0)
    }

    /// Runs both lines as they are printed for a broker with TLS, which `socat` adds in front of the broker's plain ports.
    private func sendOverTLS(as device: Device, password: String, to plain: DeviceAddresses) async throws {
        let (certificate, ports) = (try await Certificate(), try freePorts(2))
        let options = "bind=127.0.0.1,reuseaddr,fork,verify=0,cert=\(certificate.file),key=\(certificate.key)"
        let fronts = try zip(ports, [plain.mqtt, plain.amqp]).map {
            try ChildProcess("socat", ["OPENSSL-LISTEN:\($0),\(options)", "TCP:\($1.host):\($1.port)"])
        }
        defer { for front in fronts { front.kill9() } }
        let addresses = DeviceAddresses(
            publicAddress: "https://localhost", mqtt: "mqtts://localhost:\(ports[0])", amqp: "amqps://localhost:\(ports[1])")
        for line in Connection.commands(for: device, password: nil, addresses, place) {
            try await eventually(within: .seconds(30), "\(line) succeeds") {
                let trusting = line.replacing("--capath", with: "--cafile").replacing(#//etc/ssl/certs\S*/#, with: certificate.file)
                return try await succeeds(trusting, password: password)
            }
        }
    }

    @Test("both commands of a device's page deliver a reading; a new password shuts out the old one and its open connections")
    func commands() async throws {
        let management = Management(hosts: try BrokerManagement(address: TestServers.management))
        let users = BrokerUsers(
            database: database, management: management, broker: place, edgeExchange: "school.edge", logger: Logger(label: "test"))
        try await management.put("vhosts", place.virtualHost)
        let result: Result<Void, any Error>
        do { result = .success(try await tryOut(users)) } catch { result = .failure(error) }
        try await management.delete("users", place.user(of: "gate-1"))
        try await management.delete("vhosts", place.virtualHost)
        try result.get()
    }

    private func tryOut(_ users: BrokerUsers) async throws {
        var broker = try BrokerConfiguration(url: TestServers.amqp, name: "test")
        broker.virtualHost = place.virtualHost
        let channel = BrokerChannel(broker)
        defer { Task { await channel.close() } }
        let binding = Topology.Binding(exchange: "school.edge", queue: "heard", key: "device.gate-1.reading")
        try await channel.declare(Topology(exchanges: [.init("school.edge")], queues: [.init("heard")], bindings: [binding]))
        let register = RegisterDevice(school: .v7(), name: "gate-1", place: "Двор", direction: nil, broker: place)
        let made = try await database.transaction { [outbox] in try register.run(in: $0, outbox: outbox) }
        try await users.reconcile()
        let device = try #require(try await database.read { try Device.device(made.deviceID, in: $0) })
        let amqp = try #require(URLComponents(string: try TestServers.amqp))
        let addresses = DeviceAddresses(
            publicAddress: "https://localhost", mqtt: try TestServers.mqtt, amqp: "\(amqp.host ?? ""):\(amqp.port ?? 5672)")
        let lines = Connection.commands(for: device, password: nil, addresses, place)
        for line in Connection.commands(for: device, password: made.password, addresses, place) {
            try await expect(succeeds(line, password: ""), "\(line)")
        }
        try await sendOverTLS(as: device, password: made.password, to: addresses)
        var bodies: [[UInt8]] = []
        try await eventually(within: .seconds(20), "all readings have arrived") {
            if let delivery = try await channel.get(from: "heard") { bodies.append(delivery.body) }
            return bodies.count == 4
        }
        for body in bodies {
            let sent = try JSONDecoder().decode([String: String].self, from: Data(body))
            expect(sent["card"] == "FFFFFFFFFF" && sent["at"]?.hasPrefix("20") == true)
        }

        // One connection of each protocol stays open.
        let waiting = "exec " + lines[0].replacing(/\s-m\s'.*/, with: " -l")
        let mosquitto = try ChildProcess("sh", ["-c", waiting], environment: ["PASSWORD": made.password], input: .held)
        defer { mosquitto.kill9() }
        (broker.user, broker.password) = (made.user, made.password)
        let publisher = Publisher(broker, logger: Logger(label: "test"))
        defer { Task { await publisher.close() } }
        let reading = [BrokerMessage(exchange: "school.edge", routingKey: "device.gate-1.reading", body: [1])]
        try await publisher.publish(reading)
        func connections() async throws -> Int {
            try await users.management.get("connections", "username", made.user, as: [Known].self).count
        }
        try await eventually(within: .seconds(20), "both are connected") { try await connections() == 2 }
        let renew = RenewPassword(device: device.id)
        let renewed = try await database.transaction { [outbox] in try renew.run(in: $0, outbox: outbox) }
        let password = try #require(renewed)
        try await users.reconcile()
        try await eventually(within: .seconds(20), "both are cut off") { try await connections() == 0 }
        await #expect(throws: PublishFailure.self) { try await publisher.publish(reading) }
        for line in lines {
            try await expect(!succeeds(line, password: made.password), "\(line)")
            try await expect(succeeds(line, password: password), "\(line)")
        }
    }
}
