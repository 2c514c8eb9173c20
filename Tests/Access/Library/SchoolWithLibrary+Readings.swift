import Foundation
import Kernel
import Messaging
import Postgres

@testable import Access

extension SchoolWithLibrary {
    func addGate(_ name: String, of school: UUID? = nil, _ settings: DeviceSettings = DeviceSettings()) async throws {
        let device = RegisterDevice(school: school ?? self.school, name: name, place: "Вход", direction: nil, settings: settings)
        _ = try await database.transaction { try device.run(in: $0, outbox: outbox) }
    }

    /// A gate sends what it has stored.
    func deliver(_ readings: [[String: String]], from gate: String = "gate-1") async throws {
        let body = try JSONEncoder().encode(["readings": readings])
        let message = RawMessage(routingKey: "device.\(gate).reading", body: Array(body), receivedAt: Date())
        try await database.transaction { try WhenReadingArrives.react(to: [message], in: $0, outbox: outbox) }
    }

    /// Masha's card at a time of the school's clock, such as `08:10:00`.
    func held(_ daysAgo: Int, _ time: String, _ more: [String: String] = [:]) -> [String: String] {
        ["card": Self.card, "at": "\(today - daysAgo) \(time)"].merging(more) { $1 }
    }
}
