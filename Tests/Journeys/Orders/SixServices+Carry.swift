import Events
import Foundation
import Postgres
import Support
import Testing

@testable import Messaging

extension SixServices {
    private struct Waiting {
        let member: Member
        let queue: String
        let subscription: Subscription
        let body: [UInt8]
    }

    /// Carries the messages of stopped services to every consumer until all are silent, so that a test needs no waiting.
    ///
    /// The seed chooses which queue goes first. A message that cannot be handled yet is tried again after the others.
    nonisolated func carry(using dice: inout SeededGenerator) async throws {
        var postponed: [Waiting] = []
        for _ in 0..<30 {
            let queues: [String: [Waiting]] = Dictionary(grouping: postponed + (try await takeOutboxes()), by: \.queue)
            guard !queues.isEmpty else { return }
            postponed = []
            for waiting in queues.keys.sorted().shuffled(using: &dice).flatMap({ queues[$0] ?? [] }) {
                do { try await handle(waiting) } catch is NotYet { postponed.append(waiting) }
            }
        }
        Issue.record("the services do not fall silent; waiting: \(postponed.map { "\($0.queue) \($0.subscription.name)" })")
    }

    private nonisolated func takeOutboxes() async throws -> [Waiting] {
        var waiting: [Waiting] = []
        for sender in members.keys.sorted() {
            let said: [(String, Bytes)] = try await member(sender).database.rows(
                "with taken as (delete from outbox returning seq, type, body) select type, body from taken order by seq",
                as: String.self, Bytes.self)
            for (type, body) in said {
                for member in members.values {
                    for hearing in member.hearings + member.unheard {
                        waiting += hearing.subscriptions.filter { $0.name == type }.map {
                            Waiting(member: member, queue: hearing.queue, subscription: $0, body: body.bytes)
                        }
                    }
                }
            }
        }
        return waiting
    }

    private nonisolated func handle(_ waiting: Waiting) async throws {
        let subscription: Subscription = waiting.subscription
        let message = Subscription.Arrived(body: waiting.body, routingKey: subscription.name, receivedAt: Date())
        try await waiting.member.database.transaction { [queue = waiting.queue, outbox = waiting.member.outbox] tx in
            try subscription.handle([subscription.read(message, EventCoding.decoder)], queue, tx, outbox)
        }
    }
}
