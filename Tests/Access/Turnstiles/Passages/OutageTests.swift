import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite(.database(AccessService.migrations)) struct OutageTests {
    @Test("AX-01: a reading that waited at the broker keeps its time; without an outage the same reading is of a wrong clock")
    func waitingReadings() async throws {
        let site = SchoolWithLibrary()
        try await site.open()
        try await site.openGate()
        let start = Date(timeIntervalSince1970: Date().timeIntervalSince1970.rounded(.up))
        func running(_ seconds: TimeInterval...) async throws {
            for moment in seconds { try await site.database.transaction { try Outage.noteRunning(at: start + moment, in: $0) } }
        }
        /// The second at which a pupil's reading is recorded.
        func recorded(_ place: Int, clock: TimeInterval, sent: TimeInterval? = nil, taken: TimeInterval) async throws -> TimeInterval? {
            let one = #"{"at":"\#((start + clock).iso8601)","card":"\#(SchoolWithLibrary.gateCard(place))","direction":"in"}"#
            let body = sent.map { #"{"sentAt":"\#((start + $0).iso8601)","readings":[\#(one)]}"# } ?? one
            let message = RawMessage(routingKey: "device.gate-1.reading", body: Array(body.utf8), receivedAt: start + taken)
            return try await site.database.transaction { tx in
                try WhenReadingArrives.react(to: [message], in: tx, outbox: site.outbox)
                return try tx.first("select occurred_at from passage where person_id = \(site.pupils[place])", as: Date.self)
            }?.timeIntervalSince(start)
        }
        try await running(0, 30)
        // Before and after the first sign of life that follows the outage.
        try await expectEqual(recorded(0, clock: 600, taken: 3600), 600)
        try await running(3600, 3630)
        try await expectEqual(recorded(1, clock: 700, sent: 900, taken: 3640), 700)
        // This clock is far behind, which the next reading of the outage then has to allow for.
        try await expectEqual(recorded(2, clock: -3000, taken: 3650), 3650)
        try await expectEqual(recorded(3, clock: -5000, taken: 3660), 1650)
        for moment in stride(from: 3660.0, through: 4620, by: 60) { try await running(moment) }
        try await expectEqual(recorded(4, clock: 3000, taken: 4630), 4630)
    }

    @Test("an outage soon after another continues it, and a later one begins anew") func twoOutages() async throws {
        let start = Date(timeIntervalSince1970: 1_795_000_000)
        let began = try await TestDatabase.current.database.transaction { tx in
            try ([0, 30, 1000, 1030, 2000] + Array(stride(from: 2060.0, through: 3020, by: 60)) + [5000]).map { moment in
                try Outage.noteRunning(at: start + moment, in: tx)
                return try Outage.recent(at: start + moment, in: tx)?.began.timeIntervalSince(start)
            }
        }
        expect(began.prefix(5) == [nil, nil, 30, 30, 30] && began.suffix(2) == [nil, 3020])
    }
}
