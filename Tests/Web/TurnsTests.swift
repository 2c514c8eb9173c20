import Foundation
import Support
import Synchronization
import Testing

@testable import Web

@Suite("Turns of heavy work") struct TurnsTests {
    private final class Order: Sendable {
        let accounts = Mutex<[UUID]>([])
    }

    private let anna = UUID()
    private let boris = UUID()
    private let vera = UUID()

    @Test("Whoever asks for much lets in between all who came after him") func fair() async throws {
        let turns = Turns(places: 1, maximumWaiting: 9, patience: .seconds(600))
        let order = Order()
        try await turns.begin(anna)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, account) in [anna, anna, boris, boris, vera].enumerated() {
                group.addTask {
                    try await turns.begin(account)
                    order.accounts.withLock { $0.append(account) }
                    turns.end(account)
                }
                try await eventually { turns.waiting == index + 1 }
            }
            turns.end(anna)
            try await group.waitForAll()
        }
        let served = order.accounts.withLock { $0 }
        expectEqual(served, [boris, vera, anna, boris, anna])
    }

    @Test("An account has one place, all have no more than there are, and a wait that runs out takes none") func places() async throws {
        let turns = Turns(places: 2, maximumWaiting: 9, patience: .zero)
        try await turns.begin(anna)
        await #expect(throws: Problem.self) { try await turns.begin(anna) }
        try await turns.begin(boris)
        await #expect(throws: Problem.self) { try await turns.begin(vera) }
        turns.end(anna)
        try await turns.begin(vera)
        expectEqual(turns.waiting, 0)
    }

    @Test("Who stops waiting leaves the queue") func cancelled() async throws {
        let turns = Turns(places: 1, maximumWaiting: 9, patience: .seconds(600))
        try await turns.begin(anna)
        let waiting = Task { try await turns.begin(boris) }
        try await eventually { turns.waiting == 1 }
        waiting.cancel()
        await #expect(throws: Problem.self) { try await waiting.value }
        turns.end(anna)
        try await turns.begin(vera)
    }
}
