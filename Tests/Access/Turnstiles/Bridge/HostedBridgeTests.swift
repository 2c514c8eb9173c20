import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import Support
import Tables
import Testing

@testable import Access

/// The bridge inside Access, as two copies over one database. What they publish goes straight to Access's consumers.
@Suite(.database(AccessService.migrations)) struct HostedBridgeTests {
    private func copy(of site: SchoolWithLists, database: Database? = nil) -> (bridge: Bridge, link: HostedLink) {
        let own = site.database
        let outbox = site.outbox
        let replies = site.replies
        let logger = NotedLog().logger
        let link = HostedLink(database: database ?? own, exchange: "school.edge", logger: logger) { messages in
            let raw = messages.map { RawMessage(routingKey: $0.routingKey, body: $0.body, receivedAt: Date()) }
            try await own.transaction { tx in
                let readings = raw.filter { $0.routingKey.hasSuffix(".reading") }
                if !readings.isEmpty { try WhenReadingArrives.react(to: readings, in: tx, outbox: outbox) }
                try WhenStatusArrives.react(to: raw.filter { $0.routingKey.hasSuffix(".status") }, replies: replies, in: tx)
            }
        }
        return (Bridge(link: link, options: BridgeOptions(answerTime: .seconds(60)), logger: logger), link)
    }

    private func register(_ name: String, _ settings: DeviceSettings, at site: SchoolWithLists) async throws -> RegisterDevice.Credentials {
        let device = RegisterDevice(school: site.school, name: name, place: "Вход", direction: nil, settings: settings)
        let outbox = site.outbox
        return try await site.database.transaction { try device.run(in: $0, outbox: outbox) }
    }

    @Test("AX-02: a controller that calls two copies in turn gets its list, a block and fire mode, and its passages count once")
    func ironLogic() async throws {
        let site = SchoolWithLists()
        let masha = UUID.v7()
        let egor = UUID.v7()
        let school = site.school
        let made = try await register("gate-1", DeviceSettings(make: .ironLogic, keepsList: true), at: site)
        try await site.place([masha, egor], at: school)
        let card = try await site.issue("BC614E", to: masha)
        try await site.issue("AA0002", to: egor)
        _ = try await site.sent()
        let clients = [copy(of: site), copy(of: site)].map { BridgeClient(bridge: $0.bridge, user: "gate-1", password: made.password) }
        var controller = ModelController(cards: [1])
        for turn in 0..<4 { try await controller.call(clients[turn % 2]) }
        expect(controller.cards == [0xBC614E, 0xAA0002] && controller.operations.count { $0.hasSuffix("_cards") } == 2)
        try await eventually("the list is confirmed") { try await site.state(of: "gate-1")?.isConfirmed == true }

        let time = WallClock(Date(), in: .moscow).text
        let passage = #"{"id":7,"operation":"events","events":[{"event":4,"time":"\#(time)","card":"000000AA0002"}]}"#
        for client in clients { try await client.say(passage) }
        try await expectEqual(site.count("passage where person_id = '\(egor)'"), 1)

        try await site.set(card, .blocked)
        _ = try await site.sent()
        try await controller.call(clients[0])
        expectEqual(controller.cards, [0xAA0002])
        let asked = try await clients[1].say(#"{"id":5,"operation":"check_access","card":"000000BC614E","reader":1}"#)
        expectEqual(asked.messages.first?["granted"] as? Int, 0)
        try await eventually("the guard is shown the refusal") { try await site.count("refusal") == 1 }

        try await clients[0].say(#"{"id":8,"operation":"events","events":[{"event":38,"time":"\#(time)","flag":771}]}"#)
        try await controller.call(clients[1])
        expectEqual(controller.mode, 2)

        try await expectEqual(BridgeClient(bridge: clients[0].bridge, user: "gate-1", password: "wrong").say().status, 401)
        try await eventually("the installer is shown it") { try await site.count("device_message where fault = 'wrongPassword'") == 1 }
        let outbox = site.outbox
        _ = try await site.database.transaction { try RetireDevice(device: made.deviceID).run(in: $0, outbox: outbox) }
        try await eventually("a retired device is not let in") { try await clients[0].say().status == 401 }
        try await expectEqual(
            TendBridge(
                context: JobContext(site.database, Outbox(service: "test"), logger: NotedLog().logger), link: nil
            ).round(), 1)
    }

    @Test("a printed number is a short code, the Wiegand mode makes all of them short, and an older version's list is made anew")
    func shortCodes() async throws {
        let site = SchoolWithLists()
        let masha = UUID.v7()
        let settings = DeviceSettings(make: .ironLogic, cards: CardFormat(notation: .hex12, bits: 40), keepsList: true)
        let made = try await register("gate-1", settings, at: site)
        try await site.place([masha], at: site.school)
        try await site.issue("11BC614E", to: masha)
        try await site.issue("7F22AA0002", to: masha)
        _ = try await site.sent()
        try await site.database.execute("update allow_list set format = 'hex12 40 plain'")
        try await site.say("{}", from: "gate-1")
        _ = try await site.sent()
        let client = BridgeClient(bridge: copy(of: site).bridge, user: "gate-1", password: made.password)
        var controller = ModelController()
        try await controller.settle(client)
        expectEqual(controller.cards, [0xBC614E, 0x7F_22AA_0002])
        try await eventually("the list is confirmed") { try await site.state(of: "gate-1")?.isConfirmed == true }

        try await client.say(#"{"id":1,"operation":"power_on","active":1,"mode":0,"reader_protocol":"wiegand"}"#)
        try await eventually("it sees 24 bits") { try await site.count("device where settings #>> '{cards,bits}' = '24'") == 1 }
        _ = try await site.sent()
        try await controller.settle(client)
        expectEqual(controller.cards, [0xBC614E, 0xAA0002])
    }

    @Test("a call without a password is shown at the devices that may have made it, by either bridge, and is no sign of life")
    func refusedCalls() async throws {
        let site = SchoolWithLists()
        site.now = Date()
        for (name, addresses) in ["new": [], "listed": ["192.168.1.0/24"], "elsewhere": ["203.0.113.7"], "working": []] {
            _ = try await register(name, DeviceSettings(make: .ironLogic, addresses: addresses), at: site)
        }
        _ = try await register("hall", DeviceSettings(make: .sigur), at: site)
        try await site.say("{}", from: "working")
        let client = BridgeClient(bridge: copy(of: site).bridge)
        for _ in 0..<2 { try await client.say() }
        try await eventually("it is noted") { try await site.count("device_message where fault = 'noPassword'") > 0 }
        try await site.say(#"{"refusedCall":{"reason":"wrongPassword","address":"10.0.0.7","nameEnding":""}}"#, from: "hall")
        let shown = try await site.database.rows(
            "select name || ' ' || body from device_message join device d on d.id = device_id where kind = 'call' order by name",
            as: String.self)
        expectEqual(shown, ["hall 10.0.0.7", "listed 192.168.1.40 …123", "new …123"])
        let health = try await site.database.read { [school = site.school] in try DeviceHealth.all(of: school, at: Date(), in: $0) }
        expect(health.values.count { $0.heardAt != nil } == 1 && health.values.count { $0.fault != nil } == 3)
    }

    @Test(
        "a refused call is kept from other schools if a near serial number or a listed address points to one",
        arguments: [
            ("ck3907", "10.0.0.9", ["near"]), ("ZZ555", "10.0.0.7", ["listed"]), ("ZZ555", "10.0.0.9", ["far", "near"]),
        ])
    func refusedCallOfOneSchool(serial: String, address: String, shownAt: [String]) async throws {
        let terminals = [
            "near": DeviceSettings(make: .zkTeco, serial: "CK39077"),
            "far": DeviceSettings(make: .zkTeco, serial: "AB128001"),
            "listed": DeviceSettings(make: .zkTeco, serial: "EF64", addresses: ["10.0.0.7"]),
        ]
        let site = SchoolWithLists()
        let outbox = site.outbox
        for (name, settings) in terminals {
            let device = RegisterDevice(school: .v7(), name: name, place: "Вход", direction: nil, settings: settings)
            _ = try await site.database.transaction { try device.run(in: $0, outbox: outbox) }
        }
        let refused = RefusedCall(reason: .unknownCaller, address: address, name: serial)
        try await copy(of: site).link.note(refused, as: .zkTeco, of: nil)
        let shown = try await site.database.rows(
            "select name from device_message join device d on d.id = device_id order by name", as: String.self)
        expectEqual(shown, shownAt)
    }

    @Test("AX-01: a terminal's own user 1 is not the list's user 1")
    func terminalUsers() async throws {
        let site = SchoolWithLists()
        let masha = UUID.v7()
        let teacher = UUID.v7()
        let made = try await register("door", DeviceSettings(make: .zkTeco, keepsList: true, serial: "ABC123"), at: site)
        try await site.place([masha], at: site.school)
        try await site.employ(teacher, at: [site.school])
        try await site.issue("BC614E", to: masha)
        _ = try await site.sent()
        _ = try await site.database.transaction { try TerminalUser.put(["1": teacher], of: made.deviceID, in: $0) }
        let client = BridgeClient(bridge: copy(of: site).bridge)
        try await expect(
            client.get("/iclock/getrequest?SN=ABC123&INFO=v,0").text.hasSuffix("PIN=900000001\tName=\tPri=0\tCard=12345678\n"))
        let time = WallClock(Date(), in: .moscow).text
        try await client.post("/iclock/cdata?SN=ABC123&table=ATTLOG", "1\t\(time)\t0\t1\n900000001\t\(time)\t0\t4\n")
        for person in [masha, teacher] { try await expectEqual(site.count("passage where person_id = '\(person)'"), 1) }
    }

    @Test("a terminal's file names the list's users and follows its settings, so it repeats what the terminal has sent")
    func terminalFile() async throws {
        let site = SchoolWithLists()
        let masha = UUID.v7()
        _ = try await register("door", DeviceSettings(make: .zkTeco, keepsList: true, serial: "ABC123", swapsDirections: true), at: site)
        try await site.place([masha], at: site.school)
        try await site.issue("BC614E", to: masha)
        _ = try await site.sent()
        let day = (site.today - 1).iso
        let marks = ["900000001\t\(day) 08:05:11", "900000001\t\(day) 13:40:02", "900000002\t\(day) 13:41:00"]
        try await BridgeClient(bridge: copy(of: site).bridge).post("/iclock/cdata?SN=ABC123&table=ATTLOG", "\(marks[0])\t1\t4\n")
        let log = TerminalLog("\(marks[0])\t1\t1\n\(marks[1])\t1\t0\n\(marks[2])\t1\t0\n")
        let users = try NamedRows(Data("user,person_number\n1,P0217\n".utf8), name: "users.csv", as: CardList.users)
        let done = try #require(try await ImportLog(log, device: "door", users: users).run(site.database, site.outbox, at: Date()))
        expect(done.strangers == ["900000002"] && done.result.passages == 1 && done.result.doubleTouches == 1)
        let ways = try await site.database.rows(
            "select direction from passage where person_id = \(masha) order by occurred_at", as: String.self)
        expectEqual(ways, ["entered", "left"])
    }

    @Test("while the database is away a copy still signs a server in, takes its passages and opens the way out")
    func databaseAway() async throws {
        let site = SchoolWithLists()
        let made = try await register("hall", DeviceSettings(make: .sigur, asksOnline: true, serial: "1"), at: site)
        _ = try await register("gym", DeviceSettings(make: .sigur, serial: "2", server: "hall"), at: site)
        let database = Database(site.database.configuration, logger: NotedLog().logger)
        let (bridge, link) = copy(of: site, database: database)
        try await link.readAllDevices()
        await database.close()
        let client = BridgeClient(bridge: bridge, user: "hall", password: made.password)
        try await expectEqual(
            client.post("/sigur/decision", #"{"keyHex":"BC614E","accessPoint":2,"direction":1}"#).object["allow"] as? Bool, true
        )
        try await expectEqual(client.post("/sigur/decision", #"{"keyHex":"BC614E","accessPoint":2,"direction":2}"#).status, 503)
        let log = #"{"logId":5,"time":\#(Int(Date().timeIntervalSince1970)),"accessPoint":2,"direction":2,"keyHex":"BC614E"}"#
        try await expectEqual(client.post("/sigur/passages", #"{"logs":[\#(log)]}"#).text, #"{"confirmedLogId":5}"#)
        try await expectEqual(site.count("reading join device on device.id = device_id and name = 'gym'"), 1)
    }
}
