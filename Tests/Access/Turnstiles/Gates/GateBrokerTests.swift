import Events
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

/// Lists over a real broker, with the rights that `deploy/topology` and `BrokerUsers` give, in a virtual host of the test's own.
@Suite(.database(AccessService.migrations)) struct GateBrokerTests {
    let place = BrokerPlace(virtualHost: "lists-\(UUID().uuidString.prefix(8).lowercased())")
    let logger = Logger(label: "test")
    let folder = FileManager.default.temporaryDirectory.appending(path: "gate-broker-\(UUID().uuidString)")

    private func broker(as user: String? = nil, _ password: String = "") throws -> BrokerConfiguration {
        var configuration = try BrokerConfiguration(url: TestServers.amqp, name: "test")
        configuration.virtualHost = place.virtualHost
        if let user { (configuration.user, configuration.password) = (user, password) }
        return configuration
    }

    private func mqtt(as user: String, _ password: String) throws -> [String] {
        let address = try TestServers.mqtt.split(separator: ":").map(String.init)
        return ["-h", address[0], "-p", address[1], "-u", "\(place.virtualHost):\(user)", "-P", password, "-q", "1"]
    }

    /// Runs `deploy/topology apply` with as much of Access's share as gates need.
    @discardableResult
    private func applyTopology(_ hearing: Hearing) async throws -> String {
        var share = Topology.shared
        share.queues.removeAll { $0.name != "unrouted" }
        share.bindings.removeAll { $0.queue != "unrouted" }
        let user = Topology.user(of: "access", passwordHash: PasswordHash.make("secret", user: "access"), queues: [hearing.queue])
        let file = folder.appending(path: "share.json")
        try JSONEncoder().encode(share.merging(AccessService.furtherTopology).merging(hearing.topology).merging(user)).write(to: file)
        let tool = Repository.file("deploy/topology").path
        return try await ChildProcess.run(
            tool,
            [
                "apply", "--url", TestServers.management, "--vhost", place.virtualHost, "--users", place.virtualHost + ".", "--share",
                file.path,
            ])
    }

    private func withVirtualHost(_ body: (BrokerUsers) async throws -> Void) async throws {
        let management = Management(hosts: try BrokerManagement(address: TestServers.management))
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try await management.put("vhosts", place.virtualHost)
        let users = BrokerUsers(
            database: TestDatabase.current.database, management: management, broker: place, edgeExchange: "school.edge", logger: logger)
        let result: Result<Void, any Error>
        do { result = .success(try await body(users)) } catch { result = .failure(error) }
        for user in try await management.get("users", as: [Management.User].self) where user.name.hasPrefix(place.virtualHost + ".") {
            try await management.delete("users", user.name)
        }
        try await management.delete("vhosts", place.virtualHost)
        try result.get()
    }

    private func lines(of file: URL) -> [String] {
        ((try? String(contentsOf: file, encoding: .utf8)) ?? "").split(separator: "\n").map(String.init)
    }

    @Test("AX-02: gates get their lists over MQTT and AMQP and confirm them, and a block reaches both without waiting for a round")
    func bothProtocols() async throws {
        let site = SchoolWithLists()
        let masha = UUID.v7()
        let database = site.database
        let byMQTT = try await site.register("by-mqtt", broker: place)
        let byAMQP = try await site.register("by-amqp", broker: place)
        try await site.register("away", broker: place)
        try await site.place([masha], at: site.school)
        let card = try await site.issue("AA0001", to: masha)
        try await withVirtualHost { users in
            let hearing = WhenStatusArrives.hearing(replies: site.replies)
            try await applyTopology(hearing)
            try await users.reconcile()
            let access = try broker(as: place.virtualHost + ".access", "secret")
            let post = { GatePost(publisher: Publisher(access, logger: logger), exchange: "school.edge") }
            let statuses = HearingLoop(hearing, outbox: site.outbox, database: database, broker: access, logger: logger)
            let sender = SendLists(
                context: JobContext(database, Outbox(service: "test"), logger: logger), post: post(), pause: .seconds(3600))
            let replies = ModeReplies(
                context: JobContext(database, Outbox(service: "test"), logger: logger), owed: site.replies, post: post())

            let first = GateListener(of: "by-mqtt", at: place)
            let second = GateListener(of: "by-amqp", at: place)
            let heard = folder.appending(path: "mqtt")
            let subscriber = try ChildProcess(
                "stdbuf", ["-oL", "mosquitto_sub", "-d", "-i", first.user, "-t", first.mqttTopic] + mqtt(as: first.user, byMQTT.password),
                output: heard.path)
            defer { subscriber.kill9() }
            try await eventually("the gate subscribes") { lines(of: heard).contains { $0.contains("SUBACK") } }
            let reader = BrokerChannel(try broker(as: second.user, byAMQP.password))
            try await reader.declare(
                Topology(
                    queues: [.init(second.user, arguments: ["x-queue-type": "classic"])],
                    bindings: [.init(exchange: "school.edge", queue: second.user, key: second.bindingKey)]))
            let writer = Publisher(try broker(as: byAMQP.user, byAMQP.password), logger: logger)
            // An upgrade leaves the subscriptions alone.
            try await expectEqual(applyTopology(hearing), "the broker is as the code names it\n")

            var modes: Set<String> = []
            var linesRead = 0
            func play(until cards: [String]) async throws {
                try await eventually("both gates hold \(cards) and have confirmed it") {
                    let new = lines(of: heard).filter { $0.hasPrefix("{") && $0.hasSuffix("}") }.dropFirst(linesRead)
                    linesRead += new.count
                    var bodies = new.map { ("by-mqtt", Data($0.utf8)) }
                    while let delivery = try await reader.get(from: second.user) {
                        bodies.append(("by-amqp", Data(delivery.body)))
                        try await reader.acknowledge(delivery)
                    }
                    for (name, body) in bodies {
                        if (try? JSONDecoder().decode(GateMode.self, from: body)) == GateMode(mode: .normal) {
                            modes.insert(name)
                        } else if site.gates[name]?.take(try JSONDecoder().decode(GateList.self, from: body)) == true {
                            let status = #"{"list":\#(site.gates[name]?.version ?? 0)}"#
                            if name == "by-mqtt" {
                                try await ChildProcess.run(
                                    "mosquitto_pub", ["-t", "device/by-mqtt/status", "-m", status] + mqtt(as: byMQTT.user, byMQTT.password))
                            } else {
                                try await writer.publish([
                                    BrokerMessage(exchange: "school.edge", routingKey: "device.by-amqp.status", body: Array(status.utf8))
                                ])
                            }
                        }
                    }
                    for name in ["by-mqtt", "by-amqp"] {
                        guard site.gates[name]?.entries.keys.sorted() == cards, try await site.state(of: name)?.isConfirmed == true else {
                            return false
                        }
                    }
                    return modes.count == 2
                }
            }
            try await withThrowingTaskGroup(of: Void.self) { running in
                running.addTask { try await statuses.run() }
                running.addTask { try await sender.run() }
                running.addTask { try await replies.run() }
                defer { running.cancelAll() }
                try await play(until: ["AA0001"])
                try await site.set(card, .blocked)
                try await play(until: [])
            }

            // What nobody listens to is kept nowhere, and what a gate does not read is bounded.
            let administrator = BrokerChannel(try broker())
            try await expect(administrator.get(from: "unrouted") == nil)
            try await expectEqual(administrator.state(ofQueue: GateTopology.sink).messages, 0)
            let flood = post()
            try await flood.send(Array(repeating: GatePost.Letter(GateMode(mode: .normal), to: "by-amqp", kind: .mode), count: 1100))
            try await expectEqual(administrator.state(ofQueue: second.user).messages, 1000)
            await flood.close()
            await administrator.close()
            await reader.close()
            await writer.close()
        }
    }

    @Test("a gate reads its own messages and no other's; one that keeps no list and asks nothing reads none") func onlyItsOwn() async throws
    {
        let site = SchoolWithLists()
        let own = try await site.register("gate-1", broker: place)
        let neighbour = try await site.register("gate-11", broker: place)
        try await withVirtualHost { users in
            let administrator = BrokerChannel(try broker())
            try await administrator.declare(Topology(exchanges: [.init("school.edge")]))
            await administrator.close()
            try await expectEqual(users.reconcile(), 4)
            try await expectEqual(users.reconcile(), 0)
            let ours = GateListener(of: "gate-1", at: place).user
            let theirs = GateListener(of: "gate-11", at: place).user

            func binds(_ key: String, to queue: String, as user: String, _ password: String) async throws -> Bool {
                let channel = BrokerChannel(try broker(as: user, password))
                let wanted = Topology(
                    queues: [.init(queue, arguments: ["x-queue-type": "classic"])],
                    bindings: [.init(exchange: "school.edge", queue: queue, key: key)])
                let isBound = (try? await channel.declare(wanted)) != nil
                await channel.close()
                return isBound
            }
            try await expect(binds("gate.gate-11.*", to: theirs, as: theirs, neighbour.password))
            try await expect(binds("gate.gate-1.list", to: ours, as: ours, own.password))
            for key in ["gate.gate-11.list", "gate.*.list", "gate.#", "#", "device.gate-11.reading"] {
                try await expect(!binds(key, to: ours, as: ours, own.password), "\(key)")
            }
            try await expect(!binds("gate.gate-1.list", to: "another", as: ours, own.password))
            try await expect(!binds("gate.gate-1.list", to: ours, as: own.user, own.password))
            let channel = BrokerChannel(try broker(as: ours, own.password))
            await #expect(throws: BrokerError.self) { try await channel.get(from: theirs) }
            await channel.close()
            for (user, key) in [(ours, "device.gate-1.status"), (own.user, "gate.gate-11.list")] {
                let publisher = Publisher(try broker(as: user, own.password), logger: logger)
                let failure = await #expect(throws: PublishFailure.self) {
                    try await publisher.publish([BrokerMessage(exchange: "school.edge", routingKey: key, body: [])])
                }
                if case .refused = failure {} else { Issue.record("\(user) may write \(key): \(String(describing: failure))") }
                await publisher.close()
            }

            // RabbitMQ 3.10 refuses a subscription by closing the connection, and the client connects again. RabbitMQ 4 answers 128.
            func subscribes(to topic: String, client: String) async throws -> Bool {
                let log = folder.appending(path: UUID().uuidString)
                let child = try ChildProcess(
                    "stdbuf", ["-oL", "mosquitto_sub", "-d", "-i", client, "-t", topic] + mqtt(as: ours, own.password), output: log.path)
                defer { child.kill9() }
                try await eventually("the broker answers for \(topic)") {
                    child.end != nil || lines(of: log).count { $0.hasPrefix("Subscribed") || $0.contains("sending CONNECT") } > 1
                }
                return lines(of: log).contains { $0.hasPrefix("Subscribed") && !$0.hasSuffix(": 128") }
            }
            try await expect(subscribes(to: "gate/gate-1/#", client: ours))
            for (topic, client) in [("gate/gate-11/list", ours), ("gate/+/list", ours), ("gate/gate-1/list", theirs)] {
                try await expect(!subscribes(to: topic, client: client), "\(topic) as \(client)")
            }

            try await site.database.execute("update device set settings = '{}' where name = 'gate-1'")
            try await expectEqual(users.reconcile(), 1)
            try await expect(!binds("gate.gate-1.list", to: ours, as: ours, own.password))
        }
    }
}
