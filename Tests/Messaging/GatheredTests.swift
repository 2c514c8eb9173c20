import Events
import Foundation
import Kernel
import Postgres
import RabbitMQ
import Support
import Testing

@testable import Messaging

@Suite(.database(.messaging, School.table)) struct GatheredTests {
    /// No test can outwait this, so a test that ends has not waited.
    private static let forever: Duration = .seconds(86_400)

    private func loop(patience: Duration) throws -> HearingLoop {
        let patient: Subscription = Subscription.batch(BellRang.self) { _, _, _ in }.gathered(for: patience)
        let hasty: Subscription = .batch(RingBell.self) { _, _, _ in }
        let follower: Subscription = Subscription.batch(WindowBroke.self) { _, _, _ in }.afterGathered()
        return try School().loop(Hearing(queue: "school.bells", batch: 3, [patient, hasty, follower]))
    }

    @Test("gathered messages wait until the batch is full, another kind comes or the consumer stops") func gathers() async throws {
        let loop: HearingLoop = try loop(patience: Self.forever)
        let rang: Delivery = try .bell(BellRang(bell: .v7(), version: 1))
        let again: Delivery = try .bell(BellRang(bell: .v7(), version: 1), isRedelivered: true)
        let ring: Delivery = try .bell(RingBell(bell: .v7()))
        let cases: [(first: [Delivery], later: [Delivery])] = [
            ([rang], [rang, rang]), ([rang], [ring]), ([rang], [again]), ([ring], []), ([again], []), ([rang, ring], []),
            ([rang, rang, rang], []),
        ]
        let inlet: Gathering<HearingLoop.Taken> = Gathering(upTo: 3)
        for (first, later) in cases {
            async let batch: [HearingLoop.Taken] = loop.gather(loop.taken(first), from: inlet, after: .now)
            for delivery in later {
                inlet.add(loop.taken([delivery]))
                await inlet.whenTaken()
            }
            await expectEqual(batch.map(\.delivery), first + later)
        }
        inlet.add(loop.taken([rang, rang, rang]))
        await expectEqual(loop.gather(loop.taken([rang]), from: inlet, after: .now).count, 3)
        inlet.end()
        await expectEqual(loop.gather(loop.taken([rang]), from: inlet, after: .now).count, 2)
    }

    @Test("the wait counts from the previous batch, so a message in a quiet queue is not held") func quiet() async throws {
        let loop: HearingLoop = try loop(patience: Self.forever)
        let rang: [HearingLoop.Taken] = loop.taken([try .bell(BellRang(bell: .v7(), version: 1))])
        await expectEqual(loop.gather(rang, from: Gathering(upTo: 3), after: nil).count, 1)
        await expectEqual(loop.gather(rang, from: Gathering(upTo: 3), after: .now - Self.forever).count, 1)
    }

    @Test("a message that must follow other replicas' gathered ones waits without holding back its batch") func follows() async throws {
        let school: School = try School()
        let waiting: HearingLoop = try loop(patience: Self.forever)
        let rang: UUID = .v7()
        let deliveries: [Delivery] = try [.bell(WindowBroke(bell: .v7())), .bell(BellRang(bell: .v7(), version: 1), id: rang)]
        let handling: Task<Void, Never> = Task { await waiting.handle(gathered: waiting.taken(deliveries)) }
        try await eventually { try await school.count("select count(*) from inbox") > 0 }
        handling.cancel()
        await handling.value
        try await expectEqual(school.database.rows("select message_id from inbox", as: UUID.self), [rang])

        let brief: HearingLoop = try loop(patience: .milliseconds(1))
        await brief.handle(gathered: brief.taken(deliveries))
        try await expectEqual(school.count("select count(*) from inbox"), 2)
    }
}
