import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Readings in any order", .database(AccessService.migrations)) struct AnyOrderTests {
    private let database = TestDatabase.current.database
    private let outbox = Outbox(service: "access")
    private let now = Date()
    private var start: Date { SchoolZone.moscow.start(of: SchoolZone.moscow.day(of: now) - 6) }

    /// A touch or a passage, in whole seconds from a midnight.
    private struct Mark: Hashable, Sendable {
        var second: Int
        var device: String
        var isIn: Bool?
    }

    /// The rule said once more, for somebody who sees all touches at once. It shares no code with the service.
    private static func model(_ touches: [Mark]) -> [Mark] {
        let touches = touches.sorted { $0.second < $1.second }
        var passages: [Mark] = []
        for (index, touch) in touches.enumerated() {
            let isNear = index > 0 && touches[index - 1].device == touch.device && touch.second - touches[index - 1].second < 60
            if isNear, let last = passages.last, Set([last.isIn, touch.isIn].compactMap(\.self)).count < 2 {
                passages[passages.count - 1].isIn = last.isIn ?? touch.isIn
            } else {
                passages.append(touch)
            }
        }
        for index in passages.indices where passages[index].isIn == nil {
            let this = passages[index].second
            let last = index > 0 ? passages[index - 1] : Mark(second: 0, device: "", isIn: false)
            let days = this / 86_400 - last.second / 86_400
            let isNight = days == 1 && last.second % 86_400 >= 18 * 3600 && this % 86_400 < 7 * 3600
            passages[index].isIn = !(last.isIn == true && (days == 0 || isNight))
        }
        return passages
    }

    /// Crowded around the hours at which a rule changes.
    private static func life(_ dice: inout SeededGenerator) -> [Mark] {
        var marks: [Int: Mark] = [:]
        for _ in 0...dice.below(9) {
            var second = dice.below(4) * 86_400 + [359, 419, 480, 840, 1079, 1320, 1439][dice.below(7)] * 60
            let device = ["wall", "wall", "gate", "yard"][dice.below(4)]
            for _ in 0...dice.below(4) {
                second += 1 + dice.below(75)
                let at = dice.chance(85) ? device : "gate"
                marks[second] = Mark(
                    second: second, device: at, isIn: at == "yard" ? false : at == "gate" && dice.chance(85) ? dice.chance(60) : nil)
            }
        }
        return marks.values.sorted { $0.second < $1.second }
    }

    @Test(
        "BY-09: passages, presence and what others are told are the model's, whatever is reordered, batched and repeated",
        arguments: [100, 10])
    func anyOrder(percentLate: Int) async throws {
        let school = UUID.v7()
        let outbox = outbox
        try await database.transaction { tx in
            for name in ["wall", "gate", "yard"] {
                _ = try RegisterDevice(school: school, name: name, place: name, direction: name == "yard" ? .left : nil).run(
                    in: tx, outbox: outbox)
            }
        }
        var dice = SeededGenerator(seed: 37)
        // Each life is lived by three people, whose readings arrive in different orders.
        let lives = (0..<25).flatMap { _ in repeatElement(Self.life(&dice), count: 3) }.map { (person: dice.uuid(), touches: $0) }
        var arrivals = lives.flatMap { person, touches in touches.map { arrival($0, of: person) } }
        arrivals = (arrivals + dice.some(of: arrivals, percent: 20)).shuffled(using: &dice)
        // The last of the list comes first. What is not late comes in the order of its times.
        arrivals = arrivals.map { one in
            (one, dice.chance(percentLate) ? start + Double(dice.below(5 * 86_400)) : one.reading.deviceTime ?? now)
        }.sorted { $0.1 > $1.1 }.map(\.0)
        while !arrivals.isEmpty {
            let batch = RecordReadings(arrivals: arrivals.suffix(1 + dice.below(60)))
            arrivals.removeLast(batch.arrivals.count)
            _ = try await database.transaction { try batch.run(in: $0, outbox: outbox) }
        }
        let people = lives.map(\.person)
        let first = SchoolZone.moscow.day(of: start)
        let stored = try await database.read { try Passage.of(people, from: first, to: first + 6, in: $0) }
        let presence = try await database.rows("select person_id, is_inside, since from presence", as: UUID.self, Bool.self, Date.self)
        let heard = try await heard(&dice)
        for (person, touches) in lives {
            let expected = Self.model(touches)
            let own = stored.filter { $0.personID == person }
            expectEqual(own.map { mark($0.occurredAt, $0.place, $0.direction == .entered) }, expected, "\(touches)")
            expectEqual(own.map { heard[$0.id] }, expected)
            let last = try #require(expected.last)
            expectEqual(presence.filter { $0.0 == person }.map { mark($2, last.device, $1) }, [last])
        }
        expectEqual(heard.count, stored.count)
        try await expectEqual(database.rows("select count(*) from reading where outcome = 'passage'", as: Int.self), [stored.count])
        let merged = try await database.rows("select count(*) > 0 from ended_passage", as: Bool.self)
        expect(merged == [true] || percentLate < 100, "some were merged late")
    }

    private func mark(_ time: Date, _ place: String, _ isIn: Bool) -> Mark {
        Mark(second: Int(time.timeIntervalSince(start).rounded()), device: place, isIn: isIn)
    }

    private func arrival(_ touch: Mark, of person: UUID) -> RecordReadings.Arrival {
        let reading = Reading(
            device: touch.device, key: "\(person.text) \(touch.second)", deviceTime: start + Double(touch.second), card: nil, cardText: "1",
            direction: touch.device == "yard" ? nil : touch.isIn.map { $0 ? .entered : .left }, person: person)
        return RecordReadings.Arrival(reading: reading, receivedAt: now, sentAt: nil, isStored: true)
    }

    /// The passages of a consumer that gets the events in any order and keeps the highest version.
    private func heard(_ dice: inout SeededGenerator) async throws -> [UUID: Mark] {
        struct Message: Decodable {
            struct Told: Decodable {
                let passageID: UUID
                let version: Int?
                let place: String
                let direction: PassageDirection
                let occurredAt: Date
                let ended: Bool?
            }

            let data: Told
        }
        let bodies = try await database.rows(
            "select convert_from(body, 'UTF8') from outbox where type like 'access.passage.%' order by seq", as: String.self)
        var newest: [UUID: Message.Told] = [:]
        for body in bodies.shuffled(using: &dice) {
            let told = try EventCoding.decoder.decode(Message.self, from: Data(body.utf8)).data
            if newest[told.passageID].map({ $0.version ?? 0 < told.version ?? 0 }) ?? true { newest[told.passageID] = told }
        }
        return newest.filter { $0.value.ended != true }.mapValues { mark($0.occurredAt, $0.place, $0.direction == .entered) }
    }
}
