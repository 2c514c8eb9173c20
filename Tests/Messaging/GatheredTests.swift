import Events
import Foundation
import Kernel
import RabbitMQ
import Support
import Testing

@testable import Messaging

@Suite(.database(.messaging, School.table)) struct GatheredTests {
    @Test("gathered messages take those that follow, up to a batch; no other kind waits") func gathers() async throws {
        let patient: Subscription = Subscription.batch(BellRang.self) { _, _, _ in }.gathered(for: .milliseconds(1))
        let hasty: Subscription = .batch(RingBell.self) { _, _, _ in }
        let loop: HearingLoop = try School().loop(Hearing(queue: "school.bells", batch: 3, [patient, hasty]))
        let rang: Delivery = try .bell(BellRang(bell: .v7(), version: 1))
        let ring: Delivery = try .bell(RingBell(bell: .v7()))
        for (first, taken) in [([rang], 3), ([ring], 1), ([rang, ring], 2), ([rang, rang, rang], 3)] {
            let inlet: Gathering<HearingLoop.Taken> = Gathering(upTo: 3)
            inlet.add(loop.taken([ring, rang, rang]))
            let batch: [HearingLoop.Taken] = await loop.gather(loop.taken(first), from: inlet)
            let left: [HearingLoop.Taken] = inlet.takeWaiting(upTo: 3)
            #expect((batch + left).map(\.delivery) == first + [ring, rang, rang])
            #expect(batch.count == taken)
        }
    }
}
