import Foundation
import HTTPTypes
import Kernel
import RabbitMQ
import Support
import Testing
import Web

@testable import Access

/// Who is let in at the bridge, and what no caller can do to it.
@Suite struct BridgeSignInTests {
    let site = BridgeOfTests(
        BridgeOfTests.device("gate-1", DeviceSettings(make: .ironLogic, keepsList: true, asksOnline: true)),
        BridgeOfTests.device("gate-2", DeviceSettings(make: .ironLogic, addresses: ["203.0.113.0/24"])),
        BridgeOfTests.device("hall", DeviceSettings(make: .sigur)),
        BridgeOfTests.device("door", DeviceSettings(make: .zkTeco, keepsList: true, serial: "NEAR")),
        BridgeOfTests.device("far-door", DeviceSettings(make: .zkTeco, serial: "FAR", addresses: ["203.0.113.7"])))

    private func client(_ user: String?, _ password: String = BridgeOfTests.password, from peer: String = "192.168.1.40") -> BridgeClient {
        BridgeClient(bridge: site.client.bridge, user: user, password: password, peer: peer)
    }

    @Test("a controller is asked for Basic, and needs its own password, make and address")
    func basic() async throws {
        let asked = try await client(nil).say()
        expect(asked.status == 401 && asked.headers[.wwwAuthenticate]?.hasPrefix("Basic realm=") == true)
        for (caller, status) in [
            (client("gate-1"), 200), (client("device.gate-1"), 200), (client("gate-1", "wrong"), 401), (client("gate-1", ""), 401),
            (client("nobody"), 401), (client("hall"), 401), (client("gate-2"), 403), (client("gate-2", from: "203.0.113.9"), 200),
        ] {
            try await expectEqual(caller.say().status, status)
        }
        expectEqual(site.link.with { $0.refusals }, [.wrongPassword, .wrongPassword, .unknownCaller, .unknownCaller, .wrongAddress])
        try await expectEqual(site.client.get("/ironlogic").status, 404)
    }

    @Test(
        "a terminal is known by serial number and address; without a list of addresses only the private network is let in",
        arguments: [
            ("NEAR", "192.168.1.40", nil, 200), ("NEAR", "203.0.113.7", nil, 403), ("OTHER", "192.168.1.40", nil, 403),
            ("FAR", "203.0.113.7", nil, 200), ("FAR", "192.168.1.40", nil, 403), ("FAR", "10.9.9.9", "198.51.100.1, 203.0.113.7", 200),
            ("FAR", "10.9.9.9", "203.0.113.7, 198.51.100.1", 403), ("FAR", "198.51.100.1", "203.0.113.7", 403),
            ("NEAR", "10.9.9.9", "203.0.113.7", 403), ("NEAR", "127.0.0.1", "203.0.113.7", 403),
        ] as [(String, String, String?, Int)])
    func addresses(serial: String, peer: String, forwarded: String?, status: Int) async throws {
        let caller = BridgeClient(bridge: site.client.bridge, peer: peer, forwardedFor: forwarded)
        try await expectEqual(caller.get("/iclock/ping?SN=\(serial)").status, status)
    }

    @Test(
        "a controller without fields for name and password has them in its address",
        arguments: [
            ("gate-1.secret", 200), ("device.gate-1.secret", 200), ("gate-1.wrong", 401), ("gate-1.", 401), ("gate-1", 401), (".", 401),
            ("%", 401), ("hall.secret", 401), ("gate-2.secret", 403),
        ])
    func keyInAddress(key: String, status: Int) async throws {
        try await expectEqual(client(nil).post("/ironlogic?key=\(key)", #"{"sn":1,"messages":[]}"#).status, status)
    }

    @Test("the first step of Basic is no refusal; a caller that never gives a password is told once a minute, and a flood is bounded")
    func withoutPassword() async throws {
        for _ in 0..<5 {
            try await client(nil).say(sn: 1)
            try await client("gate-1").say(sn: 1)
            try await client(nil).say(sn: 2)
        }
        try await eventually("one is told") { site.link.with { $0.refusals } == [.noPassword] }
        site.pass(seconds: 60)
        for number in 0..<100 { try await client(nil).say(sn: number / 2) }
        try await eventually("few are told") { site.link.with { $0.refusals.count } == 1 + Strangers.mostToldInMinute }
    }

    @Test("guessing is bounded by name and by address, for a minute, and shuts out no neighbour")
    func guessing() async throws {
        try await expectEqual(client("gate-1").say().status, 200)
        for _ in 0..<FailedSignIns.mostOfOneName { try await expectEqual(client("hall", "guess").post("/sigur/passages", "").status, 401) }
        try await expectEqual(client("hall").post("/sigur/passages", #"{"logs":[]}"#).status, 429)
        try await expectEqual(client("hall", from: "192.168.1.41").post("/sigur/passages", #"{"logs":[]}"#).status, 200)
        for number in 0..<FailedSignIns.mostOfOneAddress { _ = try await client(nil).get("/iclock/ping?SN=S\(number)") }
        try await expectEqual(client(nil).get("/iclock/ping?SN=NEAR").status, 429)
        try await expectEqual(client("gate-1").say().status, 200)
        site.pass(seconds: 60)
        try await expectEqual(client(nil).get("/iclock/ping?SN=NEAR").status, 200)
    }

    @Test("every problem has its Russian") func russian() {
        let all: [BridgeProblem] = [
            .unreadableCall, .callTooLarge, .unreadableRecords(1), .outdatedRecords(1), .unknownAccessPoint(nil), .full, .additionsRefused,
            .removalsRefused, .commandRefused, .noConfirmation, .oldRecordsWithoutTime(1), .accessControlMode, .unknownTable,
        ]
        #expect(all.filter { !GateVerdict.catalogue.hasText($0.english) }.isEmpty)
    }

    private static let bodies: [(user: String, path: String, body: String)] = [
        (
            "gate-1", "/ironlogic",
            #"""
            {"type":"Z5RWEB","sn":50123,"messages":[{"id":1,"operation":"power_on","active":0,"mode":0},{"id":2,"success":1},
            {"id":3,"operation":"check_access","card":"000000BC614E","reader":1},{"id":4,"operation":"events","events":[
            {"flag":0,"event":4,"time":"2026-12-01 08:05:11","card":"000000BC614E"},{"flag":771,"event":38,"time":"2026-12-01 08:05:11"}]}]}
            """#
        ),
        ("hall", "/sigur/decision", #"{"keyHex":"BC614E","accessPoint":1,"direction":2}"#),
        (
            "hall", "/sigur/passages",
            #"{"logs":[{"logId":501,"time":1796101511,"empId":"017","accessPoint":1,"direction":2,"keyHex":"BC614E"}]}"#
        ),
        ("", "/iclock/cdata?SN=NEAR&table=ATTLOG", "17\t2026-12-01 08:05:11\t0\t4\t0\t0\t0\n18\t2026-12-01 08:05:12\t1\t4\t0\n"),
        ("", "/iclock/devicecmd?SN=NEAR", "ID=41&Return=0&CMD=DATA\nID=42&Return=-1001&CMD=DATA\n"),
    ]

    private static let pieces: [[UInt8]] =
        [
            "-9223372036854775808", "9223372036854775807", "99999999999999999999", "1e400", "-1", "0.5", "-", "null", "[]", "{}", #""""#,
            #"\u0000"#, #"\ud800"#, #"\"#, "\t", "\n", "&", "=", "%", "\u{301}", "９", String(repeating: "[", count: 600),
            String(repeating: "F", count: 300),
        ].map { Array($0.utf8) } + [[0], [0xFF], [0xC3]]

    @Test(
        "no mangled body ends the process, makes an answer too long, or becomes a message that Access cannot read",
        arguments: Seeds.of(0..<4))
    func mangled(seed: Int) async throws {
        var random = SeededGenerator(seed: seed)
        try site.send(version: 1, add: 1...5)
        for _ in 0..<500 {
            let sample = Self.bodies[random.below(Self.bodies.count)]
            var bytes = Array(sample.body.utf8)
            for _ in 0...random.below(3) {
                let start = random.below(bytes.count)
                // Half of the time a whole number is replaced, which keeps the rest readable.
                let number = bytes[start...].drop { !(48...57).contains($0) }.prefix { (48...57).contains($0) }.indices
                let range = random.chance(50) ? number : start..<min(bytes.count, start + random.below(4))
                bytes.replaceSubrange(range, with: Self.pieces[random.below(Self.pieces.count)])
            }
            let reply = try await client(sample.user).send(.post, sample.path, bytes)
            #expect([200, 400].contains(reply.status) && reply.text.utf8.count <= IronLogicAnswer.mostBytes)
            if reply.status == 200, !sample.user.isEmpty { #expect(!reply.object.isEmpty) }
            let query = String(decoding: Self.pieces[random.below(Self.pieces.count)].filter { $0 > 32 && $0 < 127 }, as: UTF8.self)
            try await expectEqual(client(nil).get("/iclock/getrequest?SN=NEAR&INFO=,\(query)").status, 200)
        }
        var readings = 0
        for (device, message) in site.link.with({ $0.published }) {
            guard case .readings = message else { continue }
            readings += try ReadingMessage(message.brokerMessage(from: device, to: "school.edge").body, from: device).readings.count
        }
        #expect(readings > 100)
    }
}
