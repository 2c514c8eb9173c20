import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Messaging

@Suite("Ranges in messages") struct MessageRangesTests {
    private func read(amount: Int64 = 4500, attempt: Int = 1, what: String = "Обед") throws -> Charge {
        let charge = Charge(
            chargeID: .v7(), saleID: .v7(), attempt: attempt, personID: .v7(), amount: Money(kopecks: amount), kind: .personal, what: what,
            soldAt: Date())
        let body = try Envelope.encode(
            charge, id: .v7(), service: "canteen", epoch: 1, at: Date(), cause: nil, isRepublished: false, with: EventCoding.encoder)
        return try Envelope.decode(body, as: Charge.self, with: EventCoding.decoder).event
    }

    @Test("a sum, a count or a text beyond its range is never accepted; the end of the range is") func ranges() throws {
        try expectEqual(read(amount: Money.mostPossible.kopecks, attempt: Int.counts.upperBound).amount, .mostPossible)
        #expect(throws: Unacceptable.self) { try read(amount: Money.mostPossible.kopecks + 1) }
        #expect(throws: Unacceptable.self) { try read(amount: .min) }
        #expect(throws: Unacceptable.self) { try read(attempt: Int.counts.upperBound + 1) }
        #expect(throws: Unacceptable.self) { try read(what: "a\0\u{301}") }
    }
}
