import Events
import Foundation
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Messaging

@Suite("Long batches of readings", .database(AccessService.migrations)) struct LongBatchTests {
    private struct Undone: Error {}

    private let site: SchoolWithLibrary = SchoolWithLibrary()
    /// Friday, 20 November 2026, three in the afternoon in Moscow.
    private let now: Date = Date(timeIntervalSince1970: 1_795_176_000)

    private var job: RecordWaitingBatches { RecordWaitingBatches(context: JobContext(site.database, site.outbox)) }

    private func open() async throws {
        try await site.open()
        try await site.openGate()
    }

    private func message(_ readings: [String], gate: String = "gate-1", sentAt: Date? = nil) -> RawMessage {
        let body: String =
            #"{"note":{"readings":["]"]},"boot":1,"readings" : [\#(readings.joined(separator: ", "))],"#
            + #""sentAt":"\#((sentAt ?? now).iso8601)"}"#
        return RawMessage(routingKey: "device.\(gate).reading", body: Array(body.utf8), receivedAt: now)
    }

    /// Three pupils go in and out by turns, each every two and a half minutes, until ten minutes ago.
    private func swipes(_ count: Int, from first: Int = 0) -> [String] {
        (0..<count).map { place in
            let time: Date = now - 600 - Double(count - place) * 50
            let way: String = (place / 3).isMultiple(of: 2) ? "in" : "out"
            let card: String = SchoolWithLibrary.gateCard(place % 3)
            return #"{"seq":\#(first + place),"at":"\#(time.iso8601)","card":"\#(card)","direction":"\#(way)"}"#
        }
    }

    private func receive(_ messages: [RawMessage]) async throws {
        try await site.database.transaction { try WhenReadingArrives.react(to: messages, in: $0, outbox: site.outbox) }
    }

    private func counts(_ tables: String...) async throws -> [Int] {
        try await site.database.read { tx in try tables.map { try tx.first("select count(*) from \(unescaped: $0)", as: Int.self) ?? 0 } }
    }

    /// Whether a checkpoint finds the day's data missing.
    private func areDataMissing(at moment: Date) async throws -> Bool {
        try await site.database.transaction { tx in
            try ConfirmPassages(checkpoint: moment).run(at: moment, in: tx, outbox: site.outbox)
            let gaps: [PassagesConfirmed.Building] = try GateGaps.of(school: site.school, at: moment, in: tx)
            return gaps.map(\.completeUntil) == [SchoolZone.moscow.start(of: SchoolZone.moscow.day(of: moment))]
        }
    }

    /// A log of three days with double touches, repeats, unreadable readings and runs of a reset clock.
    private func log(error: TimeInterval, using dice: inout SeededGenerator) -> [String] {
        var time: Date = now - 3 * 86_400
        let pauses: [TimeInterval] = [5, 90, 400, 1800, 16_000]
        var resetFor: Int = 0
        var readings: [String] = []
        for number in 0..<70 {
            time = min(now - 200, time + pauses[Int.random(in: pauses.indices, using: &dice)])
            resetFor -= 1
            if resetFor < 0, Int.random(in: 0..<8, using: &dice) == 0 { resetFor = Int.random(in: 1...9, using: &dice) }
            let shown: Date = resetFor > 0 ? Date(timeIntervalSince1970: 946_684_800 + Double(number) * 70) : time + error
            let card: String = SchoolWithLibrary.gateCard(.random(in: 0..<3, using: &dice))
            let way: String = ["in", "out", ""][Int.random(in: 0..<3, using: &dice)]
            readings.append(#"{"seq":\#(number),"at":"\#(shown.iso8601)","card":"\#(card)","direction":"\#(way)","x":["\"],{\\"]}"#)
            let extras: [String] = [readings[readings.count - 1], #"{"seq":"one","card":"1"}"#, "7"]
            if Int.random(in: 0..<6, using: &dice) == 0 { readings += extras.randomElement(using: &dice).map { [$0] } ?? [] }
        }
        return readings
    }

    private static func outcome(in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            """
            select concat_ws(' ', person_id, direction, occurred_at, day, repaired, is_time_unknown) from passage
            union all select concat_ws(' ', key, occurred_at, outcome) from reading
            union all select concat_ws(' ', person_id, is_inside, since) from presence order by 1
            """, as: String.self)
    }

    @Test("BY-09: any split into portions gives the same passages as the whole, whatever the clock did", arguments: Seeds.of(1...8))
    func anySplit(seed: Int) async throws {
        try await open()
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        let error: TimeInterval = [0, 420, -10_800, -600][seed % 4]
        let batch: RawMessage = message(log(error: error, using: &dice), sentAt: now + error)
        // Ten minutes behind is a right clock, whose batch has waited through an outage.
        if error == -600 { try await site.database.execute("insert into uptime (seen_at) values (\(now - 900))") }
        let whole: [String] = try await site.database.transaction { tx in
            try tx.script("savepoint whole")
            try WhenReadingArrives.react(to: [batch], in: tx, outbox: site.outbox)
            let found: [String] = try Self.outcome(in: tx)
            try tx.script("rollback to savepoint whole")
            return found
        }
        let outline: BatchOutline = try #require(BatchOutline(batch.body, portion: [1, 2, 3, 7, 30][Int.random(in: 0..<5, using: &dice)]))
        try await site.database.transaction { tx in
            for device in try Device.named(["gate-1"], in: tx).values { try WaitingBatch.store(batch, outline, from: device, in: tx) }
            try tx.execute("delete from uptime")
        }
        let waiting: WaitingBatch = try #require(try await WaitingBatch.claim(in: site.database).first)
        var isUnfinished: Bool = true
        var surveyed: SurveyedBatch?
        while isUnfinished {
            // Now and then another replica takes over.
            if surveyed == nil || Int.random(in: 0..<20, using: &dice) == 0 {
                surveyed = try await SurveyedBatch(waiting, in: site.database)
            }
            let replica: SurveyedBatch = try #require(surveyed)
            isUnfinished = try await site.database.transaction { try replica.recordNextPortion(at: now, in: $0, outbox: site.outbox) }
        }
        #expect(whole.count > 40)
        try await expectEqual(site.database.read { try Self.outcome(in: $0) }, whole)
    }

    @Test("a long batch waits behind a live reading, and its building's data are missing until it is recorded") func behind() async throws {
        try await open()
        var readings: [String] = swipes(450)
        readings[301] = #"{"seq":"301"}"#
        let long: RawMessage = message(readings)
        let live: RawMessage = message([#"{"key":"live","at":"\#(now.iso8601)","card":"\#(SchoolWithLibrary.gateCard(0))"}"#])
        let older: RawMessage = message([#"{"key":"old","at":"\#((now - 300).iso8601)","card":"\#(SchoolWithLibrary.gateCard(1))"}"#])
        try await receive([long, live])
        try await receive([older])
        try await expectEqual(counts("passage", "waiting_batch"), [1, 2])
        try await expect(areDataMissing(at: now))
        let device: UUID = try #require(try await site.database.rows("select device_id from waiting_batch", as: UUID.self).first)
        try await expectEqual(site.database.read { try WaitingBatch.progress(of: device, in: $0)?.all }, 451)
        try await expectEqual(job.round(at: now), 4)
        try await expectEqual(counts("passage", "waiting_batch", "device_message where body like 'readings[301].%'"), [451, 0, 1])
        try await expectEqual(site.database.rows("select count(*) from raw_reading where body = \(Bytes(long.body))", as: Int.self), [1])
        try await expect(!areDataMissing(at: now + 60))
    }

    @Test("BY-09: after a power cut in the night the entry is doubtful, and the day's data are missing") func powerCut() async throws {
        try await open()
        let card: String = SchoolWithLibrary.gateCard(0)
        let yesterday: String = #"{"seq":1,"at":"\#((now - 86_400).iso8601)","card":"\#(card)","direction":"out"}"#
        try await receive([message([yesterday, #"{"seq":2,"at":"2000-01-01T00:30:00","card":"\#(card)","direction":"in"}"#])])
        let doubtful: String = "refusal where is_doubtful and direction = 'entered' and day = '2026-11-20'"
        try await expectEqual(counts("passage", doubtful, "device where clock_ahead_seconds is not null"), [1, 1, 0])
        try await expect(areDataMissing(at: now + 3600))
    }

    @Test("many short batches of one device are bounded like a long one") func flood() async throws {
        try await open()
        let readings: [String] = swipes(500)
        try await receive(stride(from: 0, to: 500, by: 100).map { message(Array(readings[$0..<$0 + 100])) })
        try await expectEqual(counts("passage", "waiting_batch"), [200, 3])
        try await job.round()
        try await expectEqual(counts("passage", "waiting_batch", "raw_reading"), [500, 0, 5])
    }

    @Test("two replicas, a crash and a renamed device lose and double nothing") func replicas() async throws {
        try await open()
        try await receive([message(swipes(700))])
        try await site.database.execute("update device set name = 'renamed'")
        let waiting: WaitingBatch = try #require(try await WaitingBatch.claim(in: site.database).first)
        try await expectEqual(WaitingBatch.claim(in: site.database).count, 0)
        let surveyed: SurveyedBatch = try #require(try await SurveyedBatch(waiting, in: site.database))
        await #expect(throws: Undone.self) {
            try await site.database.transaction { tx in
                if try surveyed.recordNextPortion(at: now, in: tx, outbox: site.outbox) { throw Undone() }
            }
        }
        try await site.database.execute("update waiting_batch set due_at = now()")
        async let other: Int = job.round(at: now)
        while try await site.database.transaction(.readCommitted, { try surveyed.recordNextPortion(at: now, in: $0, outbox: site.outbox) })
        {}
        _ = try await other
        try await expectEqual(counts("passage", "outbox where type = '\(PassageRecorded.name)'", "raw_reading"), [700, 700, 1])
    }

    @Test("a batch that fails keeps no other device's waiting, and is recorded once it can be") func poisoned() async throws {
        try await open()
        try await site.openGate("gate-2")
        try await receive([message(swipes(201, from: 1000)), message(swipes(201), gate: "gate-2")])
        try await site.database.execute("alter table reading add constraint poison check (key <> '1/1000')")
        await #expect(throws: ItemsFailed.self) { try await job.round() }
        try await expectEqual(counts("reading", "waiting_batch"), [201, 1])
        try await site.database.execute("alter table reading drop constraint poison")
        try await site.database.execute("update waiting_batch set due_at = now()")
        try await job.round()
        try await expectEqual(counts("reading", "waiting_batch"), [402, 0])
    }

    @Test("erasing a pupil takes his card out of a waiting batch, and leaves the others' readings") func erased() async throws {
        try await open()
        try await site.pass(0, .entered, at: now - 86_400)
        try await receive([message(swipes(300))])
        try await site.database.transaction { try EraseReadings.of(site.pupils[0], in: $0) }
        let holding: String = "waiting_batch where position('\(SchoolWithLibrary.gateCard(0))' in body) > 0"
        try await expectEqual(counts(holding), [0])
        try await job.round()
        try await expectEqual(counts("passage where day = '2026-11-20'"), [200])
    }

    @Test("a message at the limits is taken, and one beyond either is refused") func limits() async throws {
        try await open()
        func sized(readings: Int, bytes: Int = 0) -> RawMessage {
            let body: [UInt8] = Array((#"{"readings":["# + String(repeating: "{},", count: readings - 1) + "{}]}").utf8)
            let padding: [UInt8] = Array(repeating: 32, count: max(0, bytes - body.count))
            return RawMessage(routingKey: "device.gate-1.reading", body: body + padding, receivedAt: now)
        }
        try await receive([sized(readings: 100_000, bytes: 16 << 20)])
        for tooLarge in [sized(readings: 100_001), sized(readings: 1, bytes: 16 << 20 + 1)] {
            await #expect(throws: Unacceptable.self) { try await receive([tooLarge]) }
        }
        try await expectEqual(counts("waiting_batch", "raw_reading"), [1, 0])
    }

    @Test("a parked batch is named on the device's page and costs its day, and its replay keeps its times", arguments: [false, true])
    func parked(isReplayed: Bool) async throws {
        try await open()
        let large: RawMessage = message(swipes(300) + Array(repeating: "0", count: 100_000))
        let hearing: Hearing = ReadingQueue.hearing(report: ReadingReport(logger: Logger(label: "test")))
        let note = try #require(hearing.subscription(for: nil, key: large.routingKey).flatMap { hearing.subscriptions[$0].noteParked })
        for _ in 0..<2 { try await site.database.transaction { try note(large, $0) } }
        let health: [UUID: DeviceHealth] = try await site.database.read { try DeviceHealth.all(of: site.school, at: now, in: $0) }
        expectEqual(health.values.map(\.fault), [.tooLarge])
        try await expectEqual(counts("device_message where body like '100300 readings: %'"), [2])
        try await expect(areDataMissing(at: now + 3600))
        guard isReplayed else {
            // By the second checkpoint of the next day the gates have had their time to reconnect.
            _ = try await areDataMissing(at: now + 86_400)
            return try await expect(!areDataMissing(at: now + 86_400 + 120))
        }
        let again: RawMessage = RawMessage(
            routingKey: large.routingKey, body: large.body, receivedAt: now + 7200, firstReceivedAt: now, isReplayed: true)
        try await receive([again])
        try await expectEqual(counts("parked_batch", "waiting_batch", "device_message where fault = 'tooLarge'"), [0, 1, 0])
        let waiting: WaitingBatch = try #require(try await WaitingBatch.claim(in: site.database).first)
        let surveyed: SurveyedBatch = try #require(try await SurveyedBatch(waiting, in: site.database))
        for _ in 0..<2 { _ = try await site.database.transaction { try surveyed.recordNextPortion(at: now, in: $0, outbox: site.outbox) } }
        try await expectEqual(site.database.rows("select max(occurred_at) from passage", as: Date.self), [now - 650])
    }
}
