import Foundation
import HTTPTypes
import Synchronization

/// A fair queue for heavy work: a few accounts work at once, each on one thing, and whoever has had his turn goes to the back.
final class Turns: Sendable {
    private struct Waiter {
        let ticket: UUID
        let account: UUID
        let bell: AsyncStream<Void>.Continuation
    }

    private struct Queue {
        var working: Set<UUID> = []
        var waiting: [Waiter] = []
    }

    static let busy = Problem(.tooManyRequests, "Too many files and reports are being made just now")

    private let places: Int
    private let maximumWaiting: Int
    private let patience: Duration
    private let queue = Mutex<Queue>(Queue())

    /// - Parameters:
    ///   - places: how many accounts work at once.
    ///   - maximumWaiting: of one account.
    ///   - patience: the longest wait.
    init(places: Int, maximumWaiting: Int, patience: Duration) {
        self.places = max(1, places)
        self.maximumWaiting = maximumWaiting
        self.patience = patience
    }

    /// Returns the queue for requests: a third of the pool, and an answer before the proxy gives up after 75 seconds.
    static func ofRequests(poolSize: Int) -> Turns { Turns(places: poolSize / 3, maximumWaiting: 32, patience: .seconds(45)) }

    /// Returns the queue for work that outlives its request: another third of the pool.
    ///
    /// Few may wait, because each holds its file in memory.
    static func ofBackground(poolSize: Int) -> Turns { Turns(places: poolSize / 3, maximumWaiting: 3, patience: .seconds(1800)) }

    var waiting: Int { queue.withLock { $0.waiting.count } }

    /// Returns when it is the account's turn, which lasts until ``end(_:)``.
    ///
    /// - Throws: ``busy`` when the account has too much waiting, the wait was too long, or the task was cancelled.
    func begin(_ account: UUID) async throws {
        let (ringing, bell) = AsyncStream.makeStream(of: Void.self)
        let ticket = UUID()
        try queue.withLock { queue in
            guard queue.waiting.count(where: { $0.account == account }) < maximumWaiting else { throw Self.busy }
            queue.waiting.append(Waiter(ticket: ticket, account: account, bell: bell))
            admit(&queue)
        }
        let timer = Task { [patience] in
            try? await Task.sleep(for: patience)
            bell.finish()
        }
        for await _ in ringing {}
        timer.cancel()
        // Whatever ended the wait, only the queue knows whether he was admitted.
        try queue.withLock { queue in
            guard let index = queue.waiting.firstIndex(where: { $0.ticket == ticket }) else { return }
            queue.waiting.remove(at: index)
            throw Self.busy
        }
    }

    func end(_ account: UUID) {
        queue.withLock { queue in
            queue.working.remove(account)
            queue.waiting = queue.waiting.filter { $0.account != account } + queue.waiting.filter { $0.account == account }
            admit(&queue)
        }
    }

    private func admit(_ queue: inout Queue) {
        let working = queue.working
        guard working.count < places, let index = queue.waiting.firstIndex(where: { !working.contains($0.account) }) else { return }
        let next = queue.waiting.remove(at: index)
        queue.working.insert(next.account)
        next.bell.finish()
    }
}
