import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Readings with an implausible time", .database(AccessService.migrations)) struct ResetClockTests {
    private let gate: GateOfTests = GateOfTests()
    private static let reset: Date = Date(timeIntervalSince1970: 946_684_800)
    private var today: Day { SchoolZone.moscow.day(of: gate.now) }

    private func reading(_ sequence: Int, at time: Date?, _ way: String, card: String = GateOfTests.card) -> String {
        #"{"seq":\#(sequence),\#(time.map { #""at":"\#($0.iso8601)","# } ?? "")"card":"\#(card)","direction":"\#(way)"}"#
    }

    private func batch(_ readings: some Sequence<String>, boot: Int = 1, at time: Date) -> RawMessage {
        gate.message(#"{"boot":\#(boot),"readings":[\#(readings.joined(separator: ","))]}"#, at: time)
    }

    private func passages(on day: Day) async throws -> [Passage] {
        try await gate.database.read { [gate] in try Passage.of([gate.pupil], from: day, to: day, in: $0) }
    }

    @Test("BY-09: each keeps its place and has an unknown time, however the log is cut into messages and transactions")
    func anyCuts() async throws {
        try await gate.open()
        var dice: SeededGenerator = SeededGenerator(seed: 23_910)
        for number in 1...40 {
            let day: Day = today - 41 + number
            let morning: Date = SchoolZone.moscow.start(of: day) + 8 * 3600
            let times: [Date] = (0...dice.below(7)).map { morning + Double($0 * 3600 + dice.below(1800)) }
            let isLost: [Bool] = times.map { _ in dice.chance(50) }
            // The clock starts again in the past or in the future, or shows no date.
            let restart: Date? = [Self.reset, Self.reset + 90 * 365 * 86_400, nil][dice.below(3)]
            var rest: ArraySlice<String> = times.indices.map { place in
                let shown: Date? = isLost[place] ? restart?.addingTimeInterval(times[place].timeIntervalSince(morning)) : times[place]
                return reading(place, at: shown, place.isMultiple(of: 2) ? "in" : "out")
            }[...]
            var messages: [RawMessage] = []
            while !rest.isEmpty {
                let size: Int = 1 + dice.below(5)
                messages.append(batch(rest.prefix(size), boot: number, at: morning + 9 * 3600 + Double(rest.startIndex)))
                rest = rest.dropFirst(size)
                guard rest.isEmpty || dice.chance(60) else { continue }
                try await gate.receive(messages)
                messages = []
            }
            let stored: [Passage] = try await passages(on: day)
            expectEqual(stored.map(\.direction), times.indices.map { $0.isMultiple(of: 2) ? .entered : .left }, "day \(number)")
            expectEqual(stored.map(\.isTimeUnknown), isLost, "day \(number)")
            expectEqual(stored.filter { !$0.isTimeUnknown }.map(\.occurredAt), times.indices.filter { !isLost[$0] }.map { times[$0] })
            try await expectEqual(gate.count("presence where is_inside"), times.count % 2, "day \(number)")
        }
    }

    @Test("a batch of an earlier day keeps such a reading, and one between two days is only doubtful") func earlierDays() async throws {
        try await gate.open()
        let morning: Date = SchoolZone.moscow.start(of: today - 3) + 8 * 3600
        let times: [Date] = [morning, Self.reset, morning + 7200, Self.reset + 60, morning + 86_400]
        try await gate.receive([batch(times.enumerated().map { reading($0, at: $1, "") }, at: gate.now)])
        try await expectEqual(passages(on: today - 3).map(\.direction), [.entered, .left, .entered])
        try await expectEqual(passages(on: today - 2).map(\.isTimeUnknown), [false])
        try await expectEqual(gate.count("refusal where is_doubtful and is_time_unknown"), 1)
    }

    @Test(
        "BY-09: an exit at the end of a backlog stands before a live entry that it may have preceded, and alerts nobody",
        arguments: ["gate-1", "gate-2"], [false, true])
    func liveFirst(entrance: String, isOneTransaction: Bool) async throws {
        try await gate.open()
        try await gate.database.transaction { [gate] tx in
            _ = try RegisterDevice(school: gate.school, name: "gate-2", place: "Двор", direction: nil).run(in: tx, outbox: gate.outbox)
        }
        let noon: Date = SchoolZone.moscow.start(of: today - 1) + 12 * 3600
        let live: RawMessage = RawMessage(routingKey: "device.\(entrance).reading", body: gate.touch(3, at: noon).body, receivedAt: noon)
        let messages: [RawMessage] = [live, batch([reading(2, at: Self.reset, "out")], at: noon + 30)]
        for some in isOneTransaction ? [messages] : messages.map({ [$0] }) { try await gate.receive(some) }
        try await expectEqual(passages(on: today - 1).map(\.direction), [.left, .entered])
        try await expectEqual(gate.count("presence where is_inside"), 1)
        let isLive: String = "convert_from(body, 'UTF8')::jsonb -> 'republished' is null"
        try await expectEqual(gate.count("outbox where type = '\(PassageRecorded.name)' and \(isLive)"), 1)
    }

    @Test("a reading that its device has counted next is a neighbour, whoever made it") func nextByCount() async throws {
        try await gate.open()
        let noon: Date = SchoolZone.moscow.start(of: today - 1) + 12 * 3600
        try await gate.receive([gate.touch(3, at: noon, card: "4123456789")])
        try await gate.receive([batch([reading(2, at: Self.reset, "in")], at: noon + 3600)])
        try await expectEqual(passages(on: today - 1).map { (noon - 1..<noon).contains($0.occurredAt) }, [true])
    }

    @Test("the numbers inside a terminal's key are no count of its readings") func keysWithoutCount() {
        expectEqual(UntimedReadings.counts(in: "3/18"), [3, 18])
        for key in ["2000-01-01 00:00:05/0/17", "2000-01-01 00:00:05/16/000000123456", "3//18"] {
            expectNil(UntimedReadings.counts(in: key))
        }
    }

    @Test("a clock that was reset twice does not turn the order round") func twice() {
        let now: Date = Date(timeIntervalSince1970: 1_795_000_000)
        let shown: [Date?] = [now - 3600, Self.reset + 500, Self.reset + 60]
        let clock: BatchClock = BatchClock(shown, sentAt: Self.reset + 600, isStored: true, receivedAt: now, zone: .moscow)
        let touch: Reading = Reading(device: "gate-1", key: "", deviceTime: nil, card: nil, cardText: "", direction: nil)
        let places: [BatchClock.Place?] = shown.indices.map { clock.arrival(of: touch, at: $0)?.place }
        expectEqual(places, [nil, BatchClock.Place(anchor: Self.reset + 60, lead: 0.001), nil])
    }

    @Test("a shuffled batch of a clock that is decades off keeps every reading at its corrected time") func shuffled() async throws {
        try await gate.open()
        var dice = SeededGenerator(seed: 23_911)
        let (arrival, error) = (SchoolZone.moscow.start(of: today - 1) + 20 * 3600, -9000.0 * 86_400)
        let times = (0..<12).map { arrival - Double(12 - $0) * 5 * 3600 }
        let readings = times.enumerated().map { reading($0, at: $1 + error, $0.isMultiple(of: 2) ? "in" : "out") }.shuffled(using: &dice)
        let body = #"{"boot":1,"sentAt":"\#((arrival + error).iso8601)","readings":[\#(readings.joined(separator: ","))]}"#
        try await gate.receive([gate.message(body, at: arrival)])
        let recorded = try await gate.database.rows("select occurred_at from passage where not is_time_unknown order by 1", as: Date.self)
        expectEqual(recorded, times)
    }

    @Test("a terminal's stored log keeps such a mark between two of one day") func storedLog() async throws {
        try await gate.open()
        let day: Day = today - 2
        let times: [String] = ["\(day) 08:00:00", "2000-01-01 00:10:00", "\(day) 10:00:00"]
        let log: TerminalLog = TerminalLog(times.map { "1\t\($0)\t1\t0\n" }.joined())
        try await gate.database.transaction { [gate] tx in
            let device: Device = try #require(try Device.named(["gate-1"], in: tx)["gate-1"])
            let read = log.readings(of: device, whose: { _ in gate.pupil }, listed: [], in: .moscow, at: gate.now)
            _ = try RecordReadings(arrivals: read.arrivals, today: day + 2).run(in: tx, outbox: gate.outbox)
        }
        let stored: [Passage] = try await passages(on: day)
        expectEqual(stored.map(\.direction), [.entered, .left, .entered])
        expectEqual(stored.map(\.isTimeUnknown), [false, true, false])
    }

    @Test("the guard, the family and the installer read that the time is unknown, and which reading is unreadable")
    func pages() async throws {
        let school: SchoolWithLibrary = SchoolWithLibrary()
        try await school.story { [self] client in
            try await school.openGate()
            let card: String = SchoolWithLibrary.gateCard(0)
            let lost: String = reading(3, at: Self.reset, "in", card: card)
            try await gate.receive([batch([#"{"seq":"1","card":"1"}"#, "7", #"{"seq":2}"#, lost], at: Date())])
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            try await expect(keeper.get("/access/schools/\(school.school.text)/log").body.contains("Главный вход, время неизвестно"))
            let mother: Browser = try await school.browser(client, school.mother)
            try await expect(mother.get("/access/attendance").body.contains("в школе, время входа неизвестно"))
            let noted: [String] = try await gate.database.rows(
                "select body from device_message where fault = 'unreadableReading'", as: String.self)
            expectEqual(noted.map { $0.hasPrefix("readings[0].seq, readings[1], readings[2].card: ") }, [true])
            try await expectEqual(gate.count("device_message where fault = 'unknownTime'"), 1)
            let ids: [UUID] = try await gate.database.rows("select id from passage", as: UUID.self)
            let stored: [Passage] = try await gate.database.read { try Passage.these(ids, in: $0) }
            let entry: Passage = try #require(stored.first)
            let address: String = PassagePage.address(school: school.school, passage: entry.id)
            let estimate: String = SchoolZone.moscow.timeOfDay(of: entry.occurredAt).text
            for (typed, outcome) in [("", "unchanged"), (estimate, "corrected")] {
                let form: [String: String] = ["direction": "entered", "at": typed, "reason": "Видел сам"]
                try await expectEqual(keeper.post(address, form).location, address + "?done=\(outcome)")
            }
            try await expectEqual(gate.count("passage where is_time_unknown"), 0)
        }
    }
}
