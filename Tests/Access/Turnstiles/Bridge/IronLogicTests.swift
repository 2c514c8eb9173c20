import Foundation
import HTTPTypes
import Kernel
import RabbitMQ
import Support
import Testing

@testable import Access

@Suite struct IronLogicTests {
    private func site(_ settings: DeviceSettings = DeviceSettings(make: .ironLogic), answerTime: Duration = .seconds(60)) -> BridgeOfTests {
        BridgeOfTests(BridgeOfTests.device("gate-1", settings), answerTime: answerTime)
    }

    private func event(_ code: Int, _ time: String = "2026-12-01 08:05:11", card: String = "000000BC614E", flag: Int = 0) -> String {
        #"{"flag":\#(flag),"event":\#(code),"time":"\#(time)","card":"\#(card)"}"#
    }

    private func events(_ all: [String]) -> String { #"{"id":7,"operation":"events","events":[\#(all.joined(separator: ","))]}"# }

    private func taken(_ reply: BridgeClient.Reply) -> Int? { reply.messages.lazy.compactMap { $0["events_success"] as? Int }.first }

    private func granted(_ site: BridgeOfTests, _ card: String, reader: Int) async throws -> Int? {
        let reply = try await site.client.say(#"{"id":5,"operation":"check_access","card":"\#(card)","reader":\#(reader)}"#)
        return reply.messages.first?["granted"] as? Int
    }

    @Test("power_on gets set_active with both fields, and the school's time, whatever else the firmware sends", arguments: [false, true])
    func activation(asksOnline: Bool) async throws {
        let zone = try #require(SchoolZone("Asia/Kamchatka"))
        let site = BridgeOfTests(BridgeOfTests.device("gate-1", DeviceSettings(make: .ironLogic, asksOnline: asksOnline), zone: zone))
        let message =
            #"{"id":880268351,"operation":"power_on","fw":"2.41","active":0,"mode":0,"auth_hash":"16","reader_protocol":"wiegand"}"#
        let command = #"{"id":880268351,"operation":"set_active","active":1,"online":\#(asksOnline ? 1 : 0)}"#
        for body in [#"{"type":"Z5-R WEB BT","sn":50123,"messages":[\#(message)]}"#, message] {
            let reply = try await site.client.post("/ironlogic", body)
            expectEqual(reply.text, #"{"date":"2026-12-01 17:05:12","interval":10,"messages":[\#(command)]}"#)
            expectEqual(reply.headers[.connection], "close")
        }
        try await expect(site.client.say(#"{"id":2,"operation":"ping","active":1,"mode":0}"#).text.hasSuffix(#""messages":[]}"#))
        try await expect(site.client.say(#"{"id":880268351,"operation":"ping","active":0,"mode":0}"#).text.contains(command))
    }

    @Test("AX-01: one passage counts once, by the sensor where there is one, and a refusal is no passage", arguments: [false, true])
    func codes(hasSensor: Bool) async throws {
        let site = site(DeviceSettings(make: .ironLogic, hasPassageSensor: hasSensor))
        let all = [4, 16, 5, 17, 41, 2, 7, 10, 55, 8, 0, 20, 32, 85, 86].map { event($0) } + [event(16, card: "000000000000")]
        expectEqual(taken(try await site.client.say(events(all))), all.count)
        let told = site.readings().map { "\($0.key.split(separator: "/")[1]) \($0.result) \($0.direction?.rawValue ?? "")" }
        let refused = ["2 refused entered", "7 refused left", "10 refused entered", "55 refused left"]
        let withSensor = ["16 passed entered", "17 passed left", "41 abandoned left"] + refused
        expectEqual(told, hasSensor ? withSensor : ["4 passed entered", "5 passed left"] + refused + ["8 passed entered"])
    }

    @Test("events travel as stored readings in local time, and keep their keys in any batch")
    func wire() async throws {
        let site = site(DeviceSettings(make: .ironLogic, swapsDirections: true))
        let old = event(4, "2026-11-28 07:59:03", card: "00b5009ec1a8")
        try await site.client.say(events([old]))
        let alone = site.readings()
        let message = try EdgeMessage.readings(alone).brokerMessage(from: "gate-1", to: "school.edge")
        expect(message.routingKey == "device.gate-1.reading" && message.isPersistent)
        let read = try ReadingMessage(message.body, from: "gate-1")
        expect(read.isStored && read.readings.map(\.direction) == [.left] && read.readings.map(\.slips) == [[]])
        expectEqual(read.readings.first?.deviceTime, try Date("2026-11-28T04:59:03Z", strategy: .iso8601))
        expectEqual(read.readings.first?.card?.value, 0xB5_009E_C1A8)
        try await site.client.say(events([event(5), old]), events([old]))
        expectEqual(site.readings().dropFirst(), (alone + alone)[...])
    }

    @Test("nothing is acknowledged that the broker has not confirmed, and the clock is set all the same")
    func brokerAway() async throws {
        let site = site()
        site.link.with { $0.isBrokerAway = true }
        let reply = try await site.client.say(events([event(4)]))
        expect(taken(reply) == 0 && reply.object["date"] as? String == "2026-12-01 08:05:12")
        site.link.with { ($0.isBrokerAway, $0.isMemoryAway) = (false, true) }
        expect(taken(try await site.client.say(events([event(4)]))) == 1 && site.readings().count == 1)
    }

    @Test("unreadable and outdated records are acknowledged and reported; a clock that has started anew loses no passage")
    func badRecords() async throws {
        let site = site()
        let bad = ["17", #"{"event":[]}"#, event(4, "yesterday"), event(4, card: "BC614G")]
        let reset = [event(4, "2000-01-01 00:00:09"), event(4, "2000-00-00 00:00:09")]
        expectEqual(taken(try await site.client.say(events(bad + [event(4, "2026-05-20 08:00:00"), event(4)] + reset))), 8)
        expectEqual(site.readings().map(\.at), ["2026-12-01T08:05:11", "2000-01-01T00:00:09", nil])
        try await site.reports(.unreadableRecords(4))
        try await site.reports(.outdatedRecords(1))
        expectEqual(BridgeProblem.unreadableRecords(4).text, "Пропущено нечитаемых записей: 4.")
    }

    @Test("a log that begins with a reset clock is doubtful at first contact, after a silence, and if it spreads over hours")
    func resetClockFirst() async throws {
        let site = site()
        func kept(_ times: String...) async throws -> Int {
            let reply = try await site.client.say(events(times.map { event(4, "2000-01-01 \($0):00") }))
            expectEqual(taken(reply), times.count)
            let sent: [BridgedReading] = site.readings()
            expectEqual(sent.count, times.count)
            return sent.count { $0.doubtful == nil }
        }
        try await expectEqual(kept("08:05"), 0)
        for _ in 0..<8 {
            site.pass(seconds: 1800)
            try await site.client.say(#"{"id":2,"operation":"ping","active":1,"mode":0}"#)
        }
        try await expectEqual(kept("00:01", "00:03"), 2)
        try await expectEqual(kept("08:00", "11:00", "14:00"), 0)
        try await expectEqual(kept("14:05"), 0)
        site.pass(seconds: 5 * 3600)
        try await site.client.say(#"{"id":1,"operation":"power_on","active":0,"mode":0}"#)
        try await expectEqual(kept("00:02"), 0)
        try await site.client.say(events([event(4)]))
        expectEqual(site.readings().count, 1)
        try await expectEqual(kept("00:04"), 1)
    }

    @Test("a call is bounded in bytes, events and replies")
    func bounds() async throws {
        let site = site(DeviceSettings(make: .ironLogic, keepsList: true))
        try site.send(version: 1, add: 1...100)
        expectEqual(taken(try await site.client.say(events(Array(repeating: event(4), count: 600)))), IronLogicCall.mostEvents)
        let many = Array(repeating: #"{"id":-9223372036854775808,"operation":"events","events":[]}"#, count: 100)
        let reply = try await site.client.say((many + [#"{"id":-9223372036854775808,"operation":"power_on"}"#]).joined(separator: ","))
        #expect(reply.text.utf8.count <= IronLogicAnswer.mostBytes && reply.text.contains("add_cards"))
        try await expectEqual(site.client.post("/ironlogic", String(repeating: " ", count: 300_000)).status, 413)
        try await expectEqual(site.client.post("/ironlogic", "{").status, 400)
        try await site.reports(.callTooLarge)
        try await site.reports(.unreadableCall)
    }

    @Test("check_access is Access's to answer, with reader 1 as the way in")
    func online() async throws {
        let site = site(DeviceSettings(make: .ironLogic, asksOnline: true))
        try await expectEqual(granted(site, "000000BC614E", reader: 1), 1)
        site.link.with { $0.allows = false }
        try await expectEqual(granted(site, "000000BC614E", reader: 2), 0)
        let asked = site.link.with { $0.questions }
        expect(asked.map { $0.direction.flatMap(Direction.init(sent:)) } == [.entered, .left] && asked[0].id != asked[1].id)
        #expect(asked.allSatisfy { $0.card == "000000BC614E" && $0.form == "hex12" })
    }

    @Test("without an answer in time the way out is open, and the way in follows the list")
    func noAnswer() async throws {
        let site = site(DeviceSettings(make: .ironLogic, keepsList: true, asksOnline: true), answerTime: .milliseconds(10))
        site.link.with { $0.allows = nil }
        try await expectEqual(granted(site, "000000000099", reader: 2), 1)
        try await expectEqual(granted(site, "unreadable", reader: 0), 1)
        // Before the bridge has the list, an error makes the controller use its own.
        try await expectEqual(site.client.say(#"{"id":5,"operation":"check_access","card":"000000000099","reader":1}"#).status, 503)
        try site.send(version: 1, add: [0xBC614E])
        try await expectEqual(granted(site, "001A00BC614E", reader: 1), 1)
        try await expectEqual(granted(site, "000000000099", reader: 1), 0)
        try site.change { $0.state.isFire = true }
        try await expectEqual(granted(site, "000000000099", reader: 1), 1)
    }

    @Test("fire mode frees the controller until it ends, and a mode that was set at the controller is left alone")
    func fireMode() async throws {
        let site = site()
        var controller = ModelController()
        controller.mode = 1
        try await controller.settle(site.client)
        expectEqual(controller.mode, 1)
        try site.change { $0.state.isFire = true }
        try await controller.call(site.client, losingAnswer: true)
        try await controller.call(site.client)
        expectEqual(controller.mode, 2)
        try await controller.settle(site.client)
        controller.mode = 0
        try await controller.settle(site.client)
        expectEqual(controller.mode, 2)
        try site.change { $0.state.isFire = false }
        try await controller.settle(site.client)
        expectEqual(controller.mode, 0)
    }

    @Test("a fire input is told at once; one in a backlog only if it has not ended, and only once")
    func fireInput() async throws {
        let site = site()
        let ping = #"{"id":2,"operation":"ping","active":1,"mode":0}"#
        var fires: Int { site.statuses.count { $0.fire == true } }
        for flag in [0x0303, 0x0001, 0x0100] { try await site.client.say(events([event(38, flag: flag)])) }
        try await site.client.say(events([event(38, flag: 0x0200)]), ping)
        expectEqual(fires, 3)
        let old = event(38, "2026-11-28 10:00:00", flag: 0x0303)
        try await site.client.say(events([old]))
        try await site.client.say(events([event(38, "2026-11-28 10:20:00", flag: 0x0002)]))
        try await site.client.say(ping)
        expectEqual(fires, 3)
        site.link.with { $0.isMemoryAway = true }
        expectEqual(taken(try await site.client.say(events([old]))), 0)
        site.link.with { $0.isMemoryAway = false }
        for message in [events([old]), ping, ping] { try await site.client.say(message) }
        expectEqual(fires, 4)
    }
}
