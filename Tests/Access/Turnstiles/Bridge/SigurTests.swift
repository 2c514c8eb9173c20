import Foundation
import Kernel
import Support
import Testing

@testable import Access

@Suite struct SigurTests {
    private func site(answerTime: Duration = .seconds(60)) -> BridgeOfTests {
        BridgeOfTests(
            BridgeOfTests.device("hall", DeviceSettings(make: .sigur, asksOnline: true, serial: "1")),
            BridgeOfTests.device(
                "gym", DeviceSettings(make: .sigur, serial: "2", server: "hall", swapsDirections: true, sendsLocalTime: true)),
            BridgeOfTests.device("yard", DeviceSettings(make: .sigur, serial: "3", server: "hall"), direction: .entered),
            BridgeOfTests.device("other", DeviceSettings(make: .sigur)), answerTime: answerTime)
    }

    private func log(_ id: Int, point: Int = 1, direction: Int = 2, card: String = "BC614E") -> String {
        #"{"logId":\#(id),"time":1796101511,"empId":"000000017","accessPoint":\#(point),"direction":\#(direction),"keyHex":"\#(card)"}"#
    }

    private func deliver(_ logs: [String], by client: BridgeClient) async throws -> BridgeClient.Reply {
        try await client.post("/sigur/passages", #"{"logs":[\#(logs.joined(separator: ","))]}"#)
    }

    @Test("AX-01: each passage goes to its access point's device, with the direction and time that its settings say")
    func passages() async throws {
        let site = site()
        let logs = [log(503, point: 2), log(501), log(502, direction: 1, card: ""), log(504, direction: 3)]
        try await expectEqual(deliver(logs, by: site.client).text, #"{"confirmedLogId":504}"#)
        let hall = site.readings()
        expectEqual(hall.first, BridgedReading(key: "501/1796101511", at: "2026-12-01T05:05:11Z", card: "BC614E", direction: .entered))
        expect(hall.map(\.direction) == [.entered, .left, nil] && hall.map(\.user) == [nil, 17, nil])
        expectEqual(
            site.readings(of: "gym"), [BridgedReading(key: "503/1796101511", at: "2026-12-01T05:05:11", card: "BC614E", direction: .left)]
        )
        _ = try await deliver([log(501)], by: site.client)
        expectEqual(site.readings(), [hall[0]])
    }

    @Test("a server without a number of its own stands for every access point, and never for another server's devices")
    func catchAll() async throws {
        let site = site()
        var client = site.client
        client.user = "other"
        _ = try await deliver([log(1, point: 2), log(2, point: 9)], by: client)
        expect(site.readings(of: "other").count == 2 && site.readings(of: "gym").isEmpty)
        client.user = "gym"
        try await expectEqual(deliver([log(3, point: 2)], by: client).status, 401)
    }

    @Test("bad records and unknown access points are confirmed and reported, or the batch would come for ever")
    func badRecords() async throws {
        let site = site()
        let logs = [log(1), "null", #"{"logId":2,"time":1e30,"accessPoint":1,"keyHex":"BC614E"}"#, log(3, point: 9)]
        try await expect(deliver(logs, by: site.client).text == #"{"confirmedLogId":3}"# && site.readings().count == 1)
        try await site.reports(.unreadableRecords(2))
        try await site.reports(.unknownAccessPoint(9))
    }

    @Test("nothing is confirmed without the broker, and no more than was taken")
    func confirming() async throws {
        let site = site()
        let many = (1...SigurServer.mostLogs + 1).reversed().map { log($0) }
        try await expectEqual(deliver(many, by: site.client).text, #"{"confirmedLogId":\#(SigurServer.mostLogs)}"#)
        expectEqual(site.readings().count, SigurServer.mostLogs)
        site.link.with { $0.isBrokerAway = true }
        try await expectEqual(deliver([log(1)], by: site.client).status, 503)
    }

    @Test("a decision is Access's, but at an unknown access point the way out is open")
    func decision() async throws {
        let site = site()
        func ask(_ fields: String) async throws -> [String: Any] {
            try await site.client.post("/sigur/decision", #"{"keyHex":"BC614E",\#(fields)}"#).object
        }
        let answer = try await ask(#""accessPoint":1"#)
        expect(answer["allow"] as? Bool == true && answer["message"] as? String == "Проходите" && answer.count == 2)
        site.link.with { $0.allows = false }
        try await expectEqual(ask(#""accessPoint":2,"direction":2"#)["allow"] as? Bool, false)
        expectEqual(site.link.with { $0.questions.map(\.direction) }, [nil, "left"])
        try await expectEqual(ask(#""accessPoint":9,"direction":2"#)["allow"] as? Bool, false)
        try await expectEqual(ask(#""accessPoint":9,"direction":1"#)["allow"] as? Bool, true)
    }

    @Test(
        "without an answer in time whatever may lead out is open, and the way in is left to Sigur",
        arguments: [(1, "1", true), (1, "null", true), (1, "2", false), (2, "2", true), (3, "null", false), (3, "1", true)])
    func noAnswer(point: Int, direction: String, opens: Bool) async throws {
        let site = site(answerTime: .milliseconds(10))
        site.link.with { $0.allows = nil }
        let reply = try await site.client.post("/sigur/decision", #"{"keyHex":"BC614E","accessPoint":\#(point),"direction":\#(direction)}"#)
        expect(opens ? reply.object["allow"] as? Bool == true : reply.status == 503)
    }
}
