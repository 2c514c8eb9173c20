import Foundation
import Kernel
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

/// What an operator does with parked messages.
@Suite(.database(.messaging, School.table)) struct DeadLetterTests {
    @Test("two parked copies of one message hide no other, and one replay of them is enough") func twins() async throws {
        let school = try School()
        try await school.declare([bells()])
        let twin = UUID().uuidString
        let other = UUID().uuidString
        for id in [twin, twin, other] {
            try await school.say([
                BrokerMessage(
                    exchange: school.prefix + "school.dead", routingKey: school.prefix + "school.bells", body: Array("{}".utf8),
                    messageID: id, type: "x")
            ])
        }
        let dead = school.dead()
        try await expectEqual(Set(dead.list().map(\.id)), [twin, other])
        try await expectEqual(dead.drop(other), 1)
        try await expectEqual(dead.replay(twin), 1)
        let channel = BrokerChannel(school.broker)
        try await expectEqual(channel.get(from: school.prefix + "school.bells")?.messageID, twin)
        try await expect(channel.get(from: school.prefix + "school.bells") == nil)
        await channel.close()
        try await school.clean([bells()])
    }

    @Test("looking at what is parked costs nothing, however often and however short the broker's patience") func looks() async throws {
        let school = try School()
        try await school.declare([bells()], looks: 20)
        // One that says who it is, and hardware's, which does not.
        for id in [UUID.v7().text, nil] {
            try await school.say([
                BrokerMessage(
                    exchange: school.prefix + "school.dead", routingKey: school.prefix + "school.bells", body: Array("{}".utf8),
                    messageID: id, headers: [HearingLoop.Header.reason: "broken", HearingLoop.Header.key: "device.gate-7.reading"])
            ])
        }
        let dead = school.dead()
        let first = try await dead.list()
        #expect(first.count == 2)
        for _ in 0..<45 { try await expectEqual(Set(dead.list().map(\.id)), Set(first.map(\.id))) }
        try await expectEqual(dead.list().sorted { $0.id < $1.id }, first.sorted { $0.id < $1.id })
        try await expectEqual(dead.drop(), 2)
        try await school.clean([bells()])
    }

    @Test("a device is who its routing key says, whatever header it adds") func headerOfDevice() {
        var properties = MessageProperties()
        properties.headers[HearingLoop.Header.key] = "device.gate-8.reading"
        func key(_ exchange: String, _ routingKey: String) -> String {
            HearingLoop.Taken.key(
                of: Delivery(
                    tag: 1, generation: 1, isRedelivered: false, exchange: exchange, routingKey: routingKey, body: [], properties: properties))
        }
        #expect(key("school.edge", "device.gate-7.reading") == "device.gate-7.reading")
        #expect(key("school.requeue", "l1.access.edge") == "device.gate-8.reading")
    }

    @Test("what the broker itself gave up keeps the key under which it came, and is replayed under it") func givenUp() async throws {
        let school = try School()
        let edge = readings(order: .competing)
        try await school.declare([edge])
        try await school.say([
            BrokerMessage(
                exchange: school.prefix + "school.edge", routingKey: "device.gate-7.reading", body: Array("71".utf8),
                headers: [HearingLoop.Header.key: "device.gate-8.reading"])
        ])
        let channel = BrokerChannel(school.broker)
        try await eventually("the broker gives it up") {
            guard let delivery = try await channel.get(from: school.prefix + "school.edge") else {
                return try await !school.dead("school.edge").list().isEmpty
            }
            try await channel.reject(delivery, requeue: true)
            return false
        }
        await channel.close()
        let letter = try #require(try await school.dead("school.edge").list().first)
        #expect(letter.key == "device.gate-7.reading")
        #expect(letter.reason.contains("the broker gave it up"))
        // Under a name that stays the same however often one looks.
        try await expectEqual(school.dead("school.edge").show(letter.id), letter)
        try await withThrowingTaskGroup(of: Void.self) { group in
            let loop = school.loop(edge)
            group.addTask { try await loop.run() }
            try await expectEqual(school.dead("school.edge").replay(letter.id), 1)
            try await eventually {
                try await school.count("select count(*) from reading where key = 'device.gate-7.reading' and body = '71'") == 1
            }
            group.cancelAll()
        }
        try await school.clean([edge])
    }
}
