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

/// The bridge alone: its file, and a life with a real broker, under the rights that `BrokerUsers` gives.
@Suite(.database(AccessService.migrations)) struct StandaloneBridgeTests {
    let place = BrokerPlace(virtualHost: "bridge-\(UUID().uuidString.prefix(8).lowercased())")
    let folder = FileManager.default.temporaryDirectory.appending(path: "bridge-\(UUID().uuidString)")
    let database = TestDatabase.current.database
    let logger = NotedLog().logger

    private func file(_ devices: String, port: Int = 1, listens: Bool = true) async throws -> BridgeFile {
        let text = """
            bridge:
              \(listens ? "port: 0" : "")
              folder: \(folder.path)
              answerMilliseconds: 10000
            rabbitmq:
              url: amqp://127.0.0.1:\(port)/\(place.virtualHost)
            school:
              timeZone: Europe/Moscow
            devices:
            \(devices)
            """
        let path = folder.appendingPathExtension("yaml")
        try text.write(to: path, atomically: true, encoding: .utf8)
        defer { try? FileManager.default.removeItem(at: path) }
        return try await BridgeFile(path: path.path, environment: [:])
    }

    /// Registers a device, and gives its lines as its page does.
    private func register(_ name: String, _ settings: DeviceSettings, direction: Direction? = nil, school: UUID = .v7()) async throws
        -> (lines: String, password: String)
    {
        let place = place
        return try await database.transaction { tx in
            let made = try RegisterDevice(
                school: school, name: name, place: "Вход", direction: direction, broker: place, settings: settings
            )
            .run(in: tx, outbox: Outbox(service: "access"))
            let lines = try Device.device(made.deviceID, in: tx).map { BridgeFile.lines(of: $0, password: made.password, at: place) }
            return (lines ?? "", made.password)
        }
    }

    @Test("the lines of a device's page give the bridge the same settings")
    func lines() async throws {
        let all = [
            "gate-1": DeviceSettings(
                make: .ironLogic, cards: CardFormat(notation: .hex12, bits: 32, isReversed: true), keepsList: true, asksOnline: true,
                addresses: ["10.0.0.0/8", "2001:db8::1"], hasPassageSensor: true, swapsDirections: true, pollSeconds: 3),
            "a-hall": DeviceSettings(make: .sigur, cards: CardFormat()),
            "gym": DeviceSettings(make: .sigur, serial: "2", server: "a-hall", sendsLocalTime: true),
            "007": DeviceSettings(make: .zkTeco, cards: CardFormat(notation: .decimal), serial: "0316144680030"),
        ]
        var made: [(lines: String, password: String)] = []
        let school = UUID.v7()
        let names = all.keys.sorted()
        for name in names { made.append(try await register(name, all[name] ?? DeviceSettings(), direction: .left, school: school)) }
        let read = try await file(made.map(\.lines).joined(separator: "\n"))
        expect(read.devices.map(\.device.name) == names && read.devices.map(\.user) == names.map(place.user))
        #expect(read.devices.allSatisfy { $0.device.settings == all[$0.device.name] && $0.device.direction == .left })
        #expect(zip(read.devices, made).allSatisfy { $0.device.hasPassword($1.password) })
        #expect(!read.configuration.printed.joined().contains(made[0].password))
    }

    @Test("GA-2: a bridge that only polls PERCo-Web needs no port, and takes the server and its events from the file")
    func perco() async throws {
        let settings = DeviceSettings(make: .perco, serial: "7", swapsDirections: true)
        let server: String = "\nperco:\n  url: http://perco.test/\n  login: zvonok\n  password: only-here\n  events: 17, 529"
        let read: BridgeFile = try await file(register("hall", settings).lines + server, listens: false)
        expectEqual(read.devices.map(\.device.settings), [settings])
        expect(!read.listens && read.perco?.address == "http://perco.test" && read.perco?.passages == [17, 529])
        #expect(!read.configuration.printed.joined().contains("only-here"))
        let refused = await #expect(throws: ConfigurationRefused.self) {
            try await file("  one:\n    password: x\n    make: sigur", listens: false)
        }
        expectEqual(refused?.description.contains("bridge.port is missing"), true)
    }

    @Test(
        "a slip in the file stops the start, and is named",
        arguments: [
            ("make: ironlogic\n    lsit: true", "the nearest is devices.one.list"), ("make: parsec", "make is ironlogic"),
            ("make: perco", "number of the device in PERCo-Web"), ("make: perco\n    serial: 7", "perco.url must be"),
            ("make: perco\n    serial: 7\n    list: true", "no such setting"),
            ("make: sigur\nperco:\n  url: http://perco.test", "no device has"),
            ("make: perco\n    serial: 7\nperco:\n  events: 17 pass", "perco.events must be"),
            ("make: perco\n    serial: 7\nperco:\n  pollSeconds: 0", "from 2 to 60"),
            ("make: perco\n    serial: 7\n  two:\n    make: perco\n    serial: 7\n    password: x", "another device has the serial"),
            ("make: zkteco", "serial"), ("make: sigur\n    list: true", "no such setting"),
            ("make: ironlogic\n    poll: 1", "From 2 to 60"),
            ("make: sigur\n    serial: 1\n    server: two", "server must name"), ("make: ironlogic\n    direction: up", "in or out"),
            ("make: zkteco\n    serial: A\n  two:\n    make: zkteco\n    serial: A\n    password: x", "another device has the serial"),
        ])
    func slips(lines: String, fault: String) async throws {
        let refused = await #expect(throws: ConfigurationRefused.self) { try await file("  one:\n    password: x\n    \(lines)") }
        expectEqual(refused?.description.contains(fault), true)
    }

    @Test("over a socket it sets a terminal's clock by the Date header, and closes after answering IronLogic in HTTP/1.0")
    func socket() async throws {
        let site = BridgeOfTests(
            BridgeOfTests.device("gate-1", DeviceSettings(make: .ironLogic)),
            BridgeOfTests.device("door", DeviceSettings(make: .zkTeco, serial: "A1")))
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let listener = site.client.bridge.listener { port.yield($0) }
        let serving = Task { try await listener.run() }
        defer { serving.cancel() }
        let number = try #require(await ports.first { _ in true })
        func exchange(_ request: String) async throws -> String {
            try await ChildProcess.run(
                "bash", ["-c", #"exec 3<>/dev/tcp/127.0.0.1/$1; printf %s "$2" >&3; cat <&3"#, "-", "\(number)", request])
        }
        let (body, secret) = (#"{"messages":[{"id":1,"operation":"power_on"}]}"#, Data("gate-1:secret".utf8).base64EncodedString())
        let head = "POST /ironlogic HTTP/1.0\r\nAuthorization: Basic \(secret)\r\nConection: close\r\nContent-Length: \(body.utf8.count)"
        let answer = try await exchange(head + "\r\n\r\n" + body)
        expect(answer.contains(" 200 ") && answer.lowercased().contains("content-length: ") && answer.hasSuffix(#""online":0}]}"#))
        let options = try await exchange("GET /iclock/cdata?SN=A1&options=all HTTP/1.1\r\nHost: bridge\r\nConnection: close\r\n\r\n")
        #expect(options.contains(/Date: \w{3}, \d+ \w{3} \d{4} [\d:]{8} GMT/) && options.contains("GET OPTION FROM: A1"))
    }

    @Test(
        "AX-02: with only a broker it loads a list, asks, tells and confirms; after a restart without one it remembers, and acknowledges nothing"
    )
    func life() async throws {
        let made = try await register("gate-1", DeviceSettings(make: .ironLogic, keepsList: true))
        var admin = try BrokerConfiguration(url: TestServers.amqp, name: "test")
        admin.virtualHost = place.virtualHost
        let management = Management(hosts: try BrokerManagement(address: TestServers.management))
        try await management.put("vhosts", place.virtualHost)
        let channel = BrokerChannel(admin)
        let post = GatePost(publisher: Publisher(admin, logger: logger), exchange: "school.edge")
        let result: Result<Void, any Error>
        do {
            try await channel.declare(
                Topology(exchanges: [.init("school.edge")], queues: [.init("access", arguments: ["x-queue-type": "classic"])]))
            try await BrokerUsers(database: database, management: management, broker: place, edgeExchange: "school.edge", logger: logger)
                .reconcile()
            result = .success(try await live(try await file(made.lines, port: admin.port), password: made.password, channel, post))
        } catch {
            result = .failure(error)
        }
        await channel.close()
        await post.close()
        for user in [place.user(of: "gate-1"), GateListener(of: "gate-1", at: place).user] { try await management.delete("users", user) }
        try await management.delete("vhosts", place.virtualHost)
        defer { try? FileManager.default.removeItem(at: folder) }
        try result.get()

        let restarted = try await file(made.lines)
        let link = try StandaloneLink(restarted, logger: logger)
        let client = BridgeClient(
            bridge: Bridge(link: link, options: restarted.options, logger: logger), user: "gate-1", password: made.password)
        try await expectEqual(client.say(Self.passage).messages.map { $0["events_success"] as? Int }, [0])
        for (card, granted) in [("000000AA0002", 1), ("000000AA0001", 0)] {
            let reply = try await client.say(#"{"id":5,"operation":"check_access","card":"\#(card)","reader":1}"#)
            expectEqual(reply.messages.first?["granted"] as? Int, granted)
        }
    }

    private static var passage: String {
        #"{"id":7,"operation":"events","events":[{"event":4,"time":"\#(WallClock(Date(), in: .moscow).text)","card":"000000AA0002"}]}"#
    }

    /// The test plays Access's part at the broker.
    private func live(_ file: BridgeFile, password: String, _ channel: BrokerChannel, _ post: GatePost) async throws {
        let link = try StandaloneLink(file, logger: logger)
        let running = Task { try await link.run() }
        defer { running.cancel() }
        let client = BridgeClient(bridge: Bridge(link: link, options: file.options, logger: logger), user: "gate-1", password: password)
        func heard(_ kind: String, _ part: String) async throws -> [UInt8] {
            var body: [UInt8] = []
            try await eventually("a \(kind) with \(part)") {
                guard let delivery = try await channel.get(from: "access") else { return false }
                try await channel.acknowledge(delivery)
                body = delivery.body
                return delivery.routingKey == "device.gate-1.\(kind)" && String(decoding: body, as: UTF8.self).contains(part)
            }
            return body
        }
        try await eventually("the bridge subscribes") { link.troubles.isEmpty }
        try await expectEqual(client.say(Self.passage).messages.first?["events_success"] as? Int, 0, "no queue has taken the reading")
        try await channel.declare(Topology(bindings: [.init(exchange: "school.edge", queue: "access", key: "device.#")]))
        try await expectEqual(client.say(Self.passage).messages.first?["events_success"] as? Int, 1)
        _ = try await heard("reading", "000000AA0002")

        var controller = ModelController()
        func call(until cards: Set<Int>, mode: Int) async throws {
            try await eventually("the controller follows") {
                try await controller.settle(client)
                return controller.cards == cards && controller.mode == mode
            }
        }
        let entries = [1, 2].map { GateList.Entry(card: "000000AA000\($0)", user: $0) }
        for part in 1...2 {
            try await post.send(GateList(version: 5, part: part, parts: 2, add: [entries[part - 1]]), to: "gate-1", kind: .list)
        }
        try await post.send(GateMode(mode: .fire), to: "gate-1", kind: .mode)
        try await call(until: [0xAA0001, 0xAA0002], mode: 2)
        try await post.send(GateList(version: 6, since: 5, remove: [entries[0]]), to: "gate-1", kind: .list)
        try await post.send(GateMode(mode: .normal), to: "gate-1", kind: .mode)
        try await call(until: [0xAA0002], mode: 0)
        _ = try await heard("status", #""list":6"#)

        async let asked = client.say(#"{"id":5,"operation":"check_access","card":"000000AA0002","reader":2}"#)
        let question = try JSONDecoder().decode(GateQuestion.self, from: Data(try await heard("question", "AA0002")))
        try await post.send(GateAnswer(id: question.id, allow: false, reason: "earlyLeave", text: ""), to: "gate-1", kind: .answer)
        try await expectEqual(asked.messages.first?["granted"] as? Int, 0)
    }
}
