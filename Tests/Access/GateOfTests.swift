import Foundation
import Kernel
import Messaging
import Postgres
import Support

@testable import Access

/// A school with one gate and one pupil with a card, over a test's database.
struct GateOfTests: Sendable {
    static let card = "0001000977"

    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let school = UUID.v7()
    let pupil = UUID.v7()
    let now = Date()

    func open() async throws {
        try await database.transaction { [self] tx in
            _ = try RegisterDevice(school: school, name: "gate-1", place: "Вход", direction: nil).run(in: tx, outbox: outbox)
            try AssignCard(person: pupil, number: CardNumber(Self.card), kind: .serviceCard).run(in: tx, outbox: outbox)
        }
    }

    func daysAgo(_ days: Int) -> Date { now - Double(days) * 86_400 }

    /// What the gate sends for a touch.
    ///
    /// - Parameter sequence: nil for hardware that counts nothing.
    func touch(_ sequence: Int?, at time: Date, _ direction: String = "in", card: String = Self.card, receivedAt: Date? = nil) -> RawMessage
    {
        let counted = sequence.map { #""boot":1,"seq":\#($0),"# } ?? ""
        return message(#"{\#(counted)"at":"\#(time.iso8601)","card":"\#(card)","direction":"\#(direction)"}"#, at: receivedAt ?? time)
    }

    func message(_ body: String, at time: Date) -> RawMessage {
        RawMessage(routingKey: "device.gate-1.reading", body: Array(body.utf8), receivedAt: time)
    }

    func receive(_ messages: [RawMessage], report: ReadingReport? = nil) async throws {
        try await database.transaction { [outbox] in try WhenReadingArrives.react(to: messages, in: $0, outbox: outbox, report: report) }
    }

    func count(_ rows: String) async throws -> Int {
        try await database.rows("select count(*) from \(unescaped: rows)", as: Int.self).first ?? 0
    }
}
