import Events
import Foundation
import Kernel
import Postgres
import Testing

@testable import Messaging

/// Lets a service hear every message that it listens to, with each value of its example at an edge.
///
/// A message may be refused, for then it is parked. It must not trap, and neither must the pages that show what was kept of it.
struct EdgeMessages {
    let school: EdgeSchool
    let database: Database
    let outbox: Outbox

    /// What turnstiles say.
    private static let readings: [JSONValue] = [
        ["device": "main-door", "boot": 3, "seq": 17, "at": "2026-11-20T08:09:12+03:00", "card": "188,24910", "direction": "in"],
        ["sentAt": "2026-11-20T08:09:12Z", "readings": [["at": "2026-11-20T08:00:00Z", "card": "00BC614E", "form": "hex"]]],
    ]

    /// - Returns: how many were taken.
    func send(to hearings: [Hearing], _ edges: inout EdgeValues) async throws -> Int {
        var taken = 0
        var version = 1000
        for hearing in hearings {
            for subscription in hearing.subscriptions where edges.goTo(subscription.name) {
                let type = EventCatalogue.all.first { $0.name == subscription.name }
                let examples = try type.map { [try example($0)] } ?? Self.readings
                for example in examples {
                    for edge in edges.instead(of: example) + [(what: " as it is", value: example)] {
                        version += 1
                        let message = subscription.isRaw ? edge.value : envelope(subscription.name, edge.value, version: version)
                        let said = "\(hearing.queue) hears \(subscription.name)\(edge.what) (seed \(edges.seed))"
                        if try await hear(message, subscription, of: hearing.queue, said) { taken += 1 }
                    }
                }
            }
        }
        return taken
    }

    private func hear(_ message: JSONValue, _ subscription: Subscription, of queue: String, _ said: String) async throws -> Bool {
        let arrived = Subscription.Arrived(
            body: Array(try JSONEncoder().encode(message)), routingKey: "device.main-door.reading", receivedAt: Date())
        do {
            try await database.transaction { [outbox] tx in
                try Underway.$work.withValue(said) {
                    try subscription.handle([try subscription.read(arrived, EventCoding.decoder)], queue, tx, outbox)
                }
            }
            return true
        } catch {
            // Hardware is answered by nobody: whatever it says is kept.
            if subscription.isRaw { Issue.record("\(said): \(error)") }
            return false
        }
    }

    /// The example of a message, as if it were of today and of the school's own people.
    private func example<E: Event>(_ type: E.Type) throws -> JSONValue {
        let world = school.world
        var own = [1: world.school, 2: world.ownClass]
        // What is said of people themselves is said of new ones: the readers keep their rights.
        let isOfPeople = E.name.hasPrefix("identity.") && !(type is any Command.Type)
        if !isOfPeople { own.merge([3: world.child, 4: world.mother, 71: school.staff]) { $1 } }
        let written = try JSONDecoder().decode(JSONValue.self, from: EventCoding.encoder.encode(E.example))
        return written.replacingTexts { text in
            if let id = UUID(uuidString: text) {
                return isOfPeople && id == E.example.aggregate ? text : own[Int(text.suffix(2), radix: 16) ?? 0]?.text ?? text
            }
            if Date(iso8601: text) != nil { return Date().iso8601 }
            // The examples tell of Friday, 20 November 2026.
            return Day(text).map { (school.today + ($0.daysSince1970 - 20_777)).iso } ?? text
        }
    }

    /// Each message is about things of its own, so that none takes the place of another on a page.
    private func envelope(_ name: String, _ data: JSONValue, version: Int) -> JSONValue {
        let id = UUID.v7()
        let own = data.replacingTexts { $0.hasPrefix("019a0000-0000-") ? UUID.derived(from: id, $0).text : $0 }
        return [
            "specversion": "1.0", "id": .text(id.text), "source": "/school/edges", "type": .text(name),
            "sequence": .text("000001\(version)"), "data": own,
        ]
    }
}
