import Foundation
import HTTPTypes
import Kernel
import Support
import Testing

@testable import Access

@Suite struct ZKTecoTests {
    static let settings = DeviceSettings(make: .zkTeco, keepsList: true, serial: "ABC123", pollSeconds: 5)
    let site = BridgeOfTests(BridgeOfTests.device("door", settings))

    /// Fetches commands.
    ///
    /// - Parameter users: how many the terminal says it has.
    private func poll(users: Int? = nil) async throws -> [(id: Substring, text: Substring)] {
        let info = users.map { "&INFO=Ver+8.0.4%2C\($0)%2C0%2C0" } ?? ""
        let text = try await site.client.get("/iclock/getrequest?SN=ABC123" + info).text
        return text.matches(of: /C:(\d{1,16}):([^\n]*)\n/).map { ($0.1, $0.2) }
    }

    private func confirm(_ commands: [(id: Substring, text: Substring)], code: Int = 0) async throws {
        let body = commands.map { "ID=\($0.id)&Return=\(code)&CMD=DATA\n" }.joined()
        try await expectEqual(site.client.post("/iclock/devicecmd?SN=ABC123", body).text, "OK")
    }

    @Test(
        "the options name the school's zone as the terminal understands it, and ask for nothing but attendance",
        arguments: [("Europe/Moscow", "3"), ("Asia/Kamchatka", "720"), ("Asia/Kolkata", "330")])
    func options(zone: String, told: String) async throws {
        let site = BridgeOfTests(BridgeOfTests.device("door", Self.settings, zone: try #require(SchoolZone(zone))))
        let lines = try await site.client.get("/iclock/cdata?SN=ABC123&options=all&pushver=2.4.1").text.split(separator: "\n")
        expectEqual(lines.first, "GET OPTION FROM: ABC123")
        for line in ["TimeZone=\(told)", "Delay=5", "Realtime=1", "TransFlag=TransData AttLog", "ATTLOGStamp=None", "ServerVer=2.2.14"] {
            #expect(lines.contains(line[...]))
        }
    }

    @Test("AX-01: the third field is the direction, in lines of any length; a bad line is counted, reported and not quoted")
    func attendance() async throws {
        let lines = [
            "17\t2026-12-01 08:05:11\t0\t1\t0", "900000018\t2026-12-01 08:05:11\t1\t4\t0\t0\t0\t0\t36.6\t0", "garbage\tnot-a-date",
            "  19\t2026-11-28 12:00:00\t255\t15\t0\t0\t0", "20\t2026-12-01 08:00:00\t3\t1", "21\t2025-09-01 08:00:00\t0\t1",
        ]
        let path = "/iclock/cdata?SN=ABC123&table=ATTLOG&Stamp=9999"
        try await expectEqual(site.client.post(path, lines.joined(separator: "\r\n") + "\r\n").text, "OK: 6")
        let readings = site.readings()
        expect(readings.map(\.user) == [17, 900_000_018, 19, 20] && readings.map(\.direction) == [.entered, .left, nil, .entered])
        expectEqual(readings[0], BridgedReading(key: "2026-12-01 08:05:11/0/17", at: "2026-12-01T08:05:11", user: 17, direction: .entered))
        expectEqual(site.statuses.map(\.problem), [BridgeProblem.unreadableRecords(1).text, BridgeProblem.outdatedRecords(1).text])
        site.link.with { $0.isBrokerAway = true }
        try await expectEqual(site.client.post(path, lines[0]).status, 503)
        try await expectEqual(site.client.post(path, String(repeating: "x", count: 5 << 20)).status, 413)
    }

    @Test(
        "names, photographs and biometrics are acknowledged and leave no trace", arguments: ["OPERLOG", "BIODATA", "ATTPHOTO", "options"])
    func biometrics(table: String) async throws {
        let body = "USER PIN=17\tName=Белова\nFP PIN=17\tFID=1\tTMP=c2VjcmV0\n17\t2026-12-01 08:05:11\t0\t1\t0\n"
        for path in ["cdata", "fdata"] {
            try await expectEqual(site.client.post("/iclock/\(path)?SN=ABC123&table=\(table)", body).text, "OK")
        }
        expect(site.link.with { $0.published.isEmpty && $0.memories.isEmpty && $0.refusals.isEmpty })
    }

    @Test(
        "a terminal in access-control mode is refused, gets no commands, and is reported until it is switched",
        arguments: ["cdata?options=all&DeviceType=acc", "registry?", "push?", "cdata?table=rtlog", "cdata.aspx?table=rtstate"])
    func accessControl(path: String) async throws {
        try site.send(version: 1, add: [1])
        try await expectEqual(site.client.send(path.contains("options") ? .get : .post, "/iclock/\(path)&SN=ABC123", []).status, 501)
        site.pass(seconds: 60)
        try await expect(poll(users: 0).isEmpty)
        try await eventually("both calls are reported") { site.statuses.count == 2 }
        try expect(site.statuses.allSatisfy { ReadStatus(try $0.edgeJSON()).fault == .accessControlMode })
        try await expectEqual(site.client.get("/iclock/cdata?SN=ABC123&options=all&DeviceType=att").status, 200)
        try await expect(poll(users: 0).count == 1 && site.memory.state.problem == nil)
    }

    @Test("a table that may hold passages is not acknowledged", arguments: ["&table=tabledata&tablename=transaction", ""])
    func unknownTable(query: String) async throws {
        try await expectEqual(site.client.post("/iclock/cdata?SN=ABC123" + query, "pin=1").status, 501)
        try await site.reports(.unknownTable)
    }

    @Test("a record with a reset clock among old ones is no passage, however the log is cut into calls and repeated", arguments: 1...9)
    func oldLog(size: Int) async throws {
        let days = [
            "2026-03-02", "2000-01-01", "2000-01-01", "2026-11-30", "2000-01-01", "2026-12-01", "2000-01-01", "2026-12-01", "2000-01-01",
        ]
        let lines = days.enumerated().map { "\($0 + 1)\t\($1) 07:00:0\($0)\t0\n" }
        for start in stride(from: 0, to: lines.count, by: size) {
            for _ in 0..<2 { try await site.client.post("/iclock/cdata?SN=ABC123&table=ATTLOG", lines[start...].prefix(size).joined()) }
        }
        expectEqual(Set(site.readings().filter { $0.doubtful == nil }.map(\.user)), [4, 6, 7, 8, 9])
        #expect(site.statuses.contains { $0.problem?.contains("со сброшенными часами") == true })
    }

    @Test("a reset clock is old before an old record, doubtful when it has run for days, and new long after an old log")
    func resetClock() async throws {
        let cases: [(days: [String], kept: [Int?], doubtful: [Int?])] = [
            (["2000-01-01", "2026-11-30"], [2], []), (["2000-01-01", "2000-01-05"], [], [1, 2]), (["2000-01-01"], [1], []),
        ]
        for (days, kept, doubtful) in cases {
            let lines = days.enumerated().map { "\($0 + 1)\t\($1) 07:00:0\(kept.count + days.count)\t0\n" }
            try await site.client.post("/iclock/cdata?SN=ABC123&table=ATTLOG", lines.joined())
            let sent: [BridgedReading] = site.readings()
            expectEqual(sent.filter { $0.doubtful == nil }.map(\.user), kept)
            expectEqual(sent.filter { $0.doubtful == true }.map(\.user), doubtful)
            site.pass(seconds: 3600)
        }
    }

    @Test("AX-02: users get a card and no name, apart from the terminal's own; a removal goes first; the version is confirmed last")
    func list() async throws {
        try await expectEqual(site.client.get("/iclock/getrequest?SN=ABC123").text, "OK")
        try site.send(version: 1, add: 1...70)
        let first = try await poll(users: 0)
        expect(first.count == ZKTecoPush.commandsInAnswer && first[0].text == "DATA UPDATE USERINFO PIN=900000001\tName=\tPri=0\tCard=1")
        try await confirm(first)
        try site.send(version: 2, since: 1, remove: [7])
        let second = try await poll(users: 50)
        expect(second.count == 21 && second[0].text == "DATA DELETE USERINFO PIN=900000007")
        try await confirm(Array(second.dropFirst()))
        expectEqual(site.memory.state.confirmedVersion, 0)
        // The terminal has deleted the user, and its confirmation was lost.
        try await confirm(try await poll(users: 69), code: -10)
        try await eventually("version 2 is confirmed") { site.statuses.contains { $0.list == 2 } }
        try await expect(poll(users: 69).isEmpty)
    }

    @Test("a full or busy terminal is reported and tried again", arguments: [(-1001, BridgeProblem.full), (-1005, .additionsRefused)])
    func failures(code: Int, problem: BridgeProblem) async throws {
        try site.send(version: 1, add: [1])
        for _ in 0..<2 { try await confirm(try await poll(users: 0), code: code) }
        try await site.reports(problem)
        try await expect(poll().isEmpty)
        site.pass(seconds: 10)
        try await confirm(try await poll())
        expect(site.memory.state.confirmedVersion == 1 && site.memory.state.problem == nil)
    }

    @Test("a terminal of unknown contents is not cleared: after the additions, the list's other numbers are deleted")
    func unknownContents() async throws {
        try site.send(version: 1, add: [1, 3])
        var all: [Substring] = []
        while case let commands = try await poll(users: 5), !commands.isEmpty {
            all += commands.map(\.text)
            try await confirm(commands)
        }
        #expect(
            all.prefix(2).allSatisfy { $0.contains("UPDATE") } && all.dropFirst(2).allSatisfy { $0.contains("DELETE USERINFO PIN=9000") })
        expect(all[2].hasSuffix("900000002") && all.count == 103 && site.memory.state.confirmedVersion == 1)
        // Somebody wipes it.
        let again = try await poll(users: 0)
        expectEqual(again.count, 2)
        try await confirm(again)
        try await expect(poll(users: 0).isEmpty, "a terminal that miscounts is not loaded without end")
    }

    @Test("AX-02: a block and a new card go before deletions of unknown users, also when those were sent and not confirmed")
    func unconfirmedStrays() async throws {
        try site.send(version: 1, add: [200])
        try await confirm(try await poll(users: 5))
        try await expectEqual(poll().count, ZKTecoPush.commandsInAnswer)
        try site.send(version: 2, since: 1, add: [400], remove: [200])
        let first = try await poll().prefix(2).map { String($0.text.prefix { $0 != "\t" }) }
        expectEqual(first, ["DATA DELETE USERINFO PIN=900000200", "DATA UPDATE USERINFO PIN=900000400"])
    }
}
