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

@Suite("Up to which moment passages are complete", .database(AccessService.migrations)) struct CompletePassagesTests {
    private typealias Sent = (key: String, body: [UInt8])

    private let site: SchoolWithLibrary = SchoolWithLibrary()
    private let hearing: Hearing = ReadingQueue.hearing(report: ReadingReport(logger: Logger(label: "test")))
    /// Friday, 20 November 2026, nine in the morning in Moscow.
    private let start: Date = Date(timeIntervalSince1970: 1_795_154_400)

    private func at(_ minute: Int) -> Date { start + TimeInterval(minute * 60) }
    private func checkpoint(_ minute: Int) -> Sent { (ReadingQueue.checkpointKey, ReadingQueue.checkpoint(at: at(minute))) }
    private func status(_ gate: String) -> Sent { ("device.\(gate).status", Array("{}".utf8)) }

    private func swipe(_ gate: String, _ minute: Int) -> Sent {
        let reading: String =
            #"{"at":"\#((at(minute) + 10).iso8601)","card":"\#(SchoolWithLibrary.gateCard(minute % 3))","direction":"in"}"#
        return ("device.\(gate).reading", Array(#"{"readings":[\#(reading)]}"#.utf8))
    }

    /// Opens `gate-1`, which sends no signs of life, and further gates that do.
    private func open(_ gates: [String: Direction]) async throws {
        try await site.open()
        try await site.openGate()
        try await site.database.transaction { tx in
            var settings: DeviceSettings = DeviceSettings()
            settings.sendsSignsOfLife = true
            for (name, direction) in gates {
                _ = try RegisterDevice(school: site.school, name: name, place: "Вход", direction: direction, settings: settings)
                    .run(in: tx, outbox: site.outbox)
            }
            try tx.execute("update device set last_seen_at = \(start)")
        }
    }

    /// Takes a message from the queue of readings, and returns what a checkpoint has published.
    @discardableResult private func take(_ sent: Sent, in minute: Int, _ tx: borrowing Transaction) throws -> PassagesConfirmed? {
        let subscription: Subscription = hearing.subscriptions[try #require(hearing.subscription(for: nil, key: sent.key))]
        try subscription.handle([RawMessage(routingKey: sent.key, body: sent.body, receivedAt: at(minute) + 30)], "", tx, site.outbox)
        return try tx.first("delete from outbox where type = \(PassagesConfirmed.name) returning body", as: Bytes.self)
            .map { try Envelope.decode($0.bytes, as: PassagesConfirmed.self, with: EventCoding.decoder).event }
    }

    @Test(
        "a loss in school hours holds the moment at its start until midnight, and a loss at night holds nothing",
        arguments: [(from: -420, until: -1, isHeld: true), (from: -420, until: -300, isHeld: false)])
    func loss(from: Int, until: Int, isHeld: Bool) async throws {
        try await open([:])
        try await site.database.transaction { tx in
            try LostWrites.record(DateInterval(start: at(from), end: at(until)), in: tx, site.outbox)
            var held: [Bool] = []
            for minute in [0, 1, 2, 3, 4, 890, 901] {
                held.append(try take(checkpoint(minute), in: minute, tx)?.buildings.first?.completeUntil == at(from))
            }
            expectEqual(held, Array(repeating: isHeld, count: 6) + [false])
        }
    }

    @Test("a school is silent on a school day when all its entrances are, and a wrong topic is no sign of life") func dark() async throws {
        try await open(["gate-2": .entered, "exit": .left])
        try await site.database.transaction { tx in
            _ = try Silence.begin(at: at(20), in: tx, outbox: site.outbox)
            var schools = try SilentSchools.all(at: at(20), in: tx)
            try tx.execute("update device set ended = true where name = 'gate-1'")
            let sent = ["device.gate-2.readings", "device.gate-2.reading", "ledger.account.changed.v1"]
            try WhenTopicIsWrong.note(sent.map { RawMessage(routingKey: $0, body: Array("{}".utf8), receivedAt: at(21)) }, in: tx)
            let kept = try tx.rows("select body from device_message", as: String.self)
            expectEqual(kept, ["device/gate-2/readings: {}"])
            _ = try Silence.end(in: tx, outbox: site.outbox)
            for minute in [22, 2 * 1440] { schools += try SilentSchools.all(at: at(minute), in: tx) }
            expectEqual(schools.map(\.isSilent), [false, true, false])
        }
    }

    @Test(
        "BY-08: whatever links fail and queues stall, the moment never passes an unrecorded swipe, and it catches up",
        arguments: Seeds.of(1...8))
    func anyOrder(seed: Int) async throws {
        try await open(["gate-2": .entered])
        try await site.database.transaction { tx in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            func period() -> Range<Int> {
                let first: Int = .random(in: 1...12, using: &dice)
                return first..<first + .random(in: 1...18, using: &dice)
            }
            let offline: Range<Int> = period()
            let stopped: Range<Int> = period()
            let stalled: Range<Int> = period()
            var queue: [Sent] = []
            var backlog: [Sent] = []
            var swipes: [Date] = []
            var latest: PassagesConfirmed?
            for minute in 0..<50 {
                if !stopped.contains(minute) { queue.append(checkpoint(minute)) }
                var sent: [Sent] = []
                for gate in ["gate-1", "gate-2"] where minute < 30 && Bool.random(using: &dice) {
                    swipes.append(at(minute) + 10)
                    if gate == "gate-2", offline.contains(minute) {
                        backlog.append(swipe(gate, minute))
                    } else {
                        sent.append(swipe(gate, minute))
                    }
                }
                if !offline.contains(minute), minute == offline.upperBound || minute.isMultiple(of: seed.isMultiple(of: 2) ? 5 : 1) {
                    sent.append(status("gate-2"))
                    let overtaking: RawMessage = RawMessage(
                        routingKey: status("gate-2").key, body: status("gate-2").body, receivedAt: at(minute))
                    try WhenStatusArrives.react(to: [overtaking], replies: ModeReplies.Owed(), in: tx)
                }
                backlog.shuffle(using: &dice)
                for _ in 0..<min(3, backlog.count) where minute > offline.upperBound { sent.append(backlog.removeLast()) }
                queue += sent.shuffled(using: &dice)
                guard !stopped.contains(minute), !stalled.contains(minute) else { continue }
                for message in exchange(&queue, with: []) {
                    guard let confirmed = try take(message, in: minute, tx), let until = confirmed.buildings.first?.completeUntil else {
                        continue
                    }
                    let recorded: Int? = try tx.first("select count(*) from reading where occurred_at <= \(until)", as: Int.self)
                    expectEqual(recorded, swipes.count { $0 <= until }, "minute \(minute)")
                    latest = confirmed
                }
            }
            let last: PassagesConfirmed = try #require(latest)
            expectEqual(last.buildings.map { last.expiry(of: $0) > at(50) }, [true])
            expectEqual(last.passageCount, swipes.count)
        }
    }

    @Test("a gate without signs of life is complete until it is reported; an exit, or a gate broken since yesterday, holds nothing back")
    func silence() async throws {
        try await open(["exit": .left, "broken": .entered])
        func moments(_ minutes: Int...) async throws -> [Date?] {
            try await site.database.transaction { tx in
                try minutes.map { try take(checkpoint($0), in: $0, tx)?.buildings.first?.completeUntil }
            }
        }
        func report(_ name: String, since: Date) async throws {
            try await site.database.execute(
                """
                with silent as (update device set last_seen_at = \(since) where name = \(name) returning id, last_seen_at)
                insert into device_silence (device_id, id, since) select id, id, last_seen_at from silent
                """)
        }
        try await report("broken", since: start - 86_400)
        // A second replica's checkpoint and a repeated one are skipped. After an outage, devices get time to reconnect.
        try await expectEqual(moments(1, 1, 2, 1, 30, 31, 32), [at(1), nil, at(2), nil, at(2), at(2), at(32)])
        try await report("gate-1", since: at(5))
        try await expectEqual(moments(33), [at(5)])
        try await site.database.transaction { tx in
            try take(swipe("gate-1", 6), in: 33, tx)
            try take((ReadingQueue.checkpointKey, Array("1e999".utf8)), in: 33, tx)
            _ = try Silence.end(in: tx, outbox: site.outbox)
        }
        try await expectEqual(moments(34, 35, 36), [at(5), at(5), at(36)])
    }
}
