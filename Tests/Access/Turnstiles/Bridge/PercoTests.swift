import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Service
import Support
import Testing

@testable import Access

@Suite("Passages from PERCo-Web") struct PercoTests {
    private typealias Event = PercoModel.Event

    private static let hall: BridgedDevice = BridgeOfTests.device("hall", DeviceSettings(make: .perco, serial: "7"))
    private static let yard: BridgedDevice = BridgeOfTests.device("yard", DeviceSettings(make: .perco, serial: "8", swapsDirections: true))
    private static let failed: String = "a poll of PERCo-Web failed; it is repeated"

    private let site: BridgeOfTests = BridgeOfTests(hall, yard)
    private let server: PercoModel = PercoModel()
    private var now: Date { site.link.with { $0.now } }

    /// Starts the bridge. A second call is a restart, after which only the stored positions are left.
    private func start(
        passages: Set<Int64> = [17], isConnected: @escaping @Sendable (BridgedDevice) -> Bool = { _ in true }
    ) -> PercoPoller {
        PercoPoller(
            PercoOptions(address: "http://perco.test", login: "zvonok", password: "secret", passages: passages),
            devices: [Self.hall, Self.yard], link: site.link, logger: site.log.logger,
            send: { [server] in try server.answer($0, token: $1, body: $2) }, clock: { [site] in site.link.with { $0.now } },
            isConnected: isConnected)
    }

    /// Stores passages whose cards have these numbers.
    private func store(_ cards: ClosedRange<Int>, device: Int = 7, ago: TimeInterval = 0) {
        for card in cards { server.store(Event(at: now - ago, "\(card)", device: device)) }
    }

    /// Takes away the readings that a device has published, and returns their cards.
    private func cards(of device: String = "hall") -> [Int] { site.readings(of: device).compactMap { $0.card.flatMap { Int($0) } } }

    private func requests() -> [String] { server.with { exchange(&$0.requests, with: []) } }

    @Test("GA-3, GA-4, GA-5: the sample row is an entry of card 526241 at 05:09:12 UTC, and Access reads it") func sample() async throws {
        let row: String = """
            {"id":5012,"event_name_id":17,"time_label":"2026-12-21 08:09:12","time_label_utc":"2026-12-21 05:09:12",
            "identifier":"8/1953","zone_exit_id":1,"zone_enter_id":42,"device_id":7}
            """
        site.pass(seconds: 21 * 86_400 - 12 * 3600)
        server.with { $0.fixedAnswer = (200, #"{"total":1,"rows":[\#(row)]}"#) }
        await start().poll()
        let readings: [BridgedReading] = site.readings()
        let at: String = "2026-12-21T05:09:12Z"
        expectEqual(readings, [BridgedReading(key: "5012/\(at)", at: at, card: "526241", form: "dec", direction: .entered)])
        let read = try ReadingMessage(["readings": readings].edgeJSON(), from: "hall", zone: .moscow, cards: Self.hall.settings.cards.read)
        let printed: CardNumber = try CardNumber("008,01953")
        expectEqual(read.readings.map { $0.card?.matches(printed) }, [true])
    }

    @Test("GA-4: an identifier is a decimal number, or a series and a number") func identifiers() {
        expectEqual(["0012345678", "188/24910", "0/5", "65535/65535"].map(PercoEvent.card), ["12345678", "12345678", "5", "4294967295"])
        let wrong: [String] = ["", "0", "0/0", "/", "8/", "8/65536", "1/2/3", "-5", "+5", "8/+1", "BC614E", "99999999999999999999", "٣"]
        expectEqual(wrong.compactMap(PercoEvent.card), [])
    }

    @Test("GA-2, GA-3: only the listed events that cross the border of zone 1 are passages", arguments: [false, true])
    func meanings(counts529: Bool) async {
        server.store(
            Event(at: now, "1"), Event(at: now, "2", zones: (42, 1)), Event(at: now, "3", zones: (42, 43)),
            Event(at: now, "4", zones: (1, 1)),
            Event(at: now, "5", kind: 112), Event(at: now, "6", kind: 529), Event(at: now, "7", device: 8))
        await start(passages: counts529 ? [17, 529] : [17]).poll()
        let readings: [BridgedReading] = site.readings()
        expectEqual(readings.filter { $0.result == .passed }.map(\.card), counts529 ? ["1", "2", "6"] : ["1", "2"])
        expectEqual(readings.prefix(2).map(\.direction), [.entered, .left])
        expectEqual(site.readings(of: "yard").map(\.direction), [.left])
        expectEqual(site.statuses.compactMap(\.problem), [BridgeProblem.uncountedEvents([112]).text])
    }

    @Test("GA-2: a passage against the rules of zones or hours is doubtful") func violations() async throws {
        for kind in [273, 529, 785] { server.store(Event(at: now, kind: kind)) }
        await start().poll()
        let read: ReadingMessage = try ReadingMessage(["readings": site.readings()].edgeJSON(), from: "hall")
        expectEqual(read.readings.map(\.result), [.doubtful, .doubtful, .doubtful])
        expectEqual(site.statuses, [GateStatus(), GateStatus()])
    }

    @Test("GA-5: an event with a reset clock is fetched when a later one leaves a gap in the numbers") func resetClock() async {
        store(1...1)
        let poller: PercoPoller = start()
        await poller.poll()
        server.store(Event(at: Date(timeIntervalSince1970: 946_684_800), "2"))
        await poller.poll()
        store(3...3)
        for _ in 1...2 { await poller.poll() }
        expectEqual(cards(), [1, 2, 3])
        expectEqual(requests(), ["auth", "1", "1", "1", "1", "1"])
    }

    @Test("GA-1, GA-5: the first start reads all pages of today, oldest first, and later polls stop at the position") func pages() async {
        server.with { $0.mostRows = 2 }
        store(90...92, ago: 86_400)
        store(1...5)
        server.with { [now] in $0.arriving = [Event(at: now, "6")] }
        let poller: PercoPoller = start()
        await poller.poll()
        expectEqual(requests(), ["auth", "1", "2", "3"])
        expectEqual(cards(), [1, 2, 3, 4, 5])
        await poller.poll()
        await poller.poll()
        expectEqual(requests(), ["1", "1"])
        expectEqual(cards(), [6])
    }

    @Test("GA-1: after status 401 or 403 the bridge signs in again once, and a refused password is tried once a minute")
    func signIn() async {
        let poller: PercoPoller = start()
        await poller.poll()
        server.with { $0.token = nil }
        store(1...1)
        await expectEqual(poller.poll(), .seconds(5))
        expectEqual(requests(), ["auth", "1", "1", "auth", "1"])
        expectEqual(cards(), [1])
        for status in [401, 403] {
            server.with { $0.fixedAnswer = (status, "") }
            await poller.poll()
            expectEqual(requests(), ["1", "auth", "1"])
        }
        server.with { $0.password = "changed" }
        await expectEqual(poller.poll(), .seconds(60))
        await expectEqual(poller.trouble, PercoClient.Failure.signInRefused.description)
    }

    @Test("GA-5: an offline controller's entry is published once, with its own time, also after a restart of the bridge")
    func late() async {
        store(1...1)
        await start().poll()
        site.pass(seconds: 3 * 3600)
        store(2...2)
        store(3...3, ago: 3 * 3600)
        store(4...4, ago: 6 * 86_400)
        for _ in 1...2 { await start().poll() }
        let readings: [BridgedReading] = site.readings()
        expectEqual(readings.map(\.card), ["1", "2", "3", "4"])
        expectEqual(readings.dropFirst(2).first?.at, "2026-12-01T05:05:12Z")
        store(5...5)
        site.pass(seconds: 30 * 86_400)
        await start().poll()
        expectEqual(cards(), [5], "the bridge was off for a month")
    }

    @Test("GA-5: neither a lost page nor a missing confirmation moves the position") func unconfirmed() async {
        server.with { $0.mostRows = 2 }
        store(1...5)
        let poller: PercoPoller = start()
        server.with { $0.lostPage = 2 }
        await poller.poll()
        server.with { $0.lostPage = nil }
        site.link.with { $0.isBrokerAway = true }
        await poller.poll()
        expectNil(site.memory.state.perco?.last)
        expectEqual(site.link.with { $0.published.count }, 0)
        site.link.with { $0.isBrokerAway = false }
        await poller.poll()
        expectEqual(cards(), [1, 2, 3, 4, 5])
        await expectNil(poller.trouble)
    }

    @Test("GA-5: a device that the broker does not let in holds no other back, and catches up later") func apart() async {
        store(1...600)
        store(601...602, device: 8)
        await start { $0.name == "hall" }.poll()
        expectEqual(cards(), Array(1...600))
        expectEqual(site.link.with { $0.published.map(\.device) }, ["hall"])
        await start().poll()
        expectEqual([cards(), cards(of: "yard")], [[], [601, 602]])
    }

    @Test("a start waits quietly for the broker, but not for ever") func firstConnection() async {
        let poller: PercoPoller = start { _ in false }
        await poller.poll()
        expectEqual(site.log.errors(with: Self.failed), [])
        await expectEqual(poller.trouble, "the server has not been polled yet")
        site.pass(seconds: 30)
        await poller.poll()
        expectEqual(site.log.errors(with: Self.failed), ["no device is connected to the broker"])
    }

    @Test("GA-5: a server that is restored from a backup uses its numbers again, and its new events get new keys") func restored() async {
        store(90...90, ago: 86_400)
        store(1...3)
        let poller: PercoPoller = start()
        await poller.poll()
        let before: Set<String> = Set(site.readings().map(\.key))
        server.with { $0.events.removeLast(2) }
        site.pass(seconds: 600)
        store(4...6)
        for _ in 1...2 { await poller.poll() }
        expectEqual(site.readings().filter { !before.contains($0.key) }.map(\.card), ["4", "5", "6"])
    }

    @Test("GA-5: unreadable passages and turnstiles that are not registered are reported, and hold nothing back") func problems() async {
        server.store(Event(at: now, nil), Event(at: now, "8/x"), Event(at: now, device: 9), Event(at: now, device: 10, kind: 112))
        store(1...1)
        await start().poll()
        expectEqual(cards(), [1])
        expectEqual(
            site.statuses.compactMap(\.problem), [BridgeProblem.unreadableRecords(2).text, BridgeProblem.unknownAccessPoint(9).text])
    }

    private static let unusable: [(status: Int, body: String, failure: PercoClient.Failure)] = [
        (500, PercoModel.holder, .status(500)), (200, "<p>\(PercoModel.holder)", .unreadable), (200, #"{"rows":[]}"#, .unreadable),
        (200, #"{"total":1,"rows":[{"id":9,"fio":"\#(PercoModel.holder)"}]}"#, .unreadable),
        (200, #"{"total":1,"rows":[{"id":8,"event_name_id":17},{"id":9,"event_name_id":17}]}"#, .disordered),
        (200, #"{"total":9223372036854775807,"rows":[{"id":-9223372036854775808,"event_name_id":17}]}"#, .disordered),
        (200, #"{"total":2,"rows":[]}"#, .disordered),
    ]

    @Test("GA-5, GA-6: an answer that cannot be used gives no sign of life, and is logged once, without names") func silence() async {
        let poller: PercoPoller = start()
        for (status, body, failure) in Self.unusable {
            server.with { $0.fixedAnswer = (status, body) }
            for _ in 1...2 { await poller.poll() }
            await expectEqual(poller.trouble, failure.description, "\(body)")
        }
        expectEqual(site.statuses, [])
        expectEqual(site.log.errors(with: Self.failed), [PercoClient.Failure.status(500), .unreadable, .disordered].map(\.description))
    }

    @Test("GA-6: a poll that has taken a minute publishes its passages, but no sign of life") func slow() async {
        store(1...1)
        let poller = PercoPoller(
            PercoOptions(address: "http://perco.test", login: "zvonok", password: "secret"), devices: [Self.hall], link: site.link,
            logger: site.log.logger,
            send: { [server, site] in
                site.pass(seconds: 30)
                return try server.answer($0, token: $1, body: $2)
            }, clock: { [site] in site.link.with { $0.now } })
        await poller.poll()
        expectEqual(cards(), [1])
        expectEqual(site.statuses, [])
    }

    @Test("GA-1: over a socket the running bridge signs in with JSON and sends its token as a Bearer") func socket() async throws {
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        let listener = HardwareListener(host: "127.0.0.1", port: 0, logger: site.log.logger) {
            port.yield($0)
        } handler: { [server] request, _ in
            let isJSON: Bool = request.method == .post && request.headers[.contentType] == "application/json"
            let body: Data? = isJSON ? (try? await request.body.collect(upTo: 1000)).map { Data($0.readableBytesView) } : nil
            let token: String? = request.headers[.authorization].flatMap { $0.hasPrefix("Bearer ") ? String($0.dropFirst(7)) : nil }
            let answer: (status: Int, body: Data) = (try? server.answer(request.uri.string, token: token, body: body)) ?? (500, Data())
            return Response(status: .init(code: answer.status), body: ResponseBody(byteBuffer: ByteBuffer(bytes: answer.body)))
        }
        let serving = Task { try await listener.run() }
        defer { serving.cancel() }
        let number: Int = try #require(await ports.first { _ in true })
        store(1...2)
        let poller = PercoPoller(
            PercoOptions(address: "http://127.0.0.1:\(number)", login: "zvonok", password: "secret", pause: .milliseconds(10)),
            devices: [Self.hall], link: site.link, logger: site.log.logger, clock: { [site] in site.link.with { $0.now } })
        let polling = Task { try await poller.run() }
        defer { polling.cancel() }
        try await eventually("the bridge has polled three times") { server.with { $0.requests.count > 3 } }
        expectEqual(cards(), [1, 2])
    }
}
