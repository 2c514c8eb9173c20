import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support

@testable import Access

/// What the guard's tests do at the school of `SchoolWithLibrary`.
extension SchoolWithLibrary {
    /// The card of a pupil, by his place in the class.
    static func gateCard(_ place: Int) -> String { "000\(2_001_000 + place * 7)" }

    /// A gate, and a card for every pupil.
    @discardableResult func openGate(_ name: String = "gate-1", place: String = "Главный вход") async throws -> Device? {
        try await database.transaction { [self] tx in
            _ = try RegisterDevice(school: school, name: name, place: place, direction: nil).run(in: tx, outbox: outbox)
            for (place, pupil) in pupils.enumerated() where name == "gate-1" {
                try AssignCard(person: pupil, number: CardNumber(Self.gateCard(place)), kind: .serviceCard).run(in: tx, outbox: outbox)
            }
            return try Device.named([name], in: tx)[name]
        }
    }

    /// A pupil passes a gate, which says so at once.
    func pass(_ place: Int, _ way: Direction, at time: Date, gate: String = "gate-1") async throws {
        let body = #"{"at":"\#(time.iso8601)","card":"\#(Self.gateCard(place))","direction":"\#(way == .entered ? "in" : "out")"}"#
        let message = RawMessage(routingKey: "device.\(gate).reading", body: Array(body.utf8), receivedAt: time)
        try await database.transaction { [outbox] in try WhenReadingArrives.react(to: [message], in: $0, outbox: outbox) }
    }

    /// Another school in the same installation, and its guard.
    func neighbour() async throws -> (school: UUID, gateGuard: UUID) {
        let school = UUID.v7()
        let person = UUID.v7()
        let record = SchoolChanged(
            schoolID: school, version: 1, name: "Заречная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        let rights = RightsChanged(
            personID: person, version: 1, roles: [RoleHeld(schoolID: school, role: .gateGuard, classID: nil)], children: [])
        try await database.transaction { tx in
            try Directory.apply([Told(record)], in: tx)
            try Directory.apply([Told(rights)], in: tx)
        }
        return (school, person)
    }
}
