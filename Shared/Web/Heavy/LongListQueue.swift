import Foundation
import HTTPTypes
import Kernel
import Synchronization

/// Lets a process work on one long list at a time, because the longest takes about half of a service's memory.
final class LongListQueue: Sendable {
    static let full: Problem = Problem(.tooManyRequests, "Other long lists are being processed just now")

    /// How many requests may work or wait. Each holds its upload of up to 10 MB.
    static let capacity: Int = 4
    static let capacityOfAccount: Int = 2

    private let turns: Turns = Turns(places: 1, maximumWaiting: capacityOfAccount, patience: .seconds(1800))
    private let accounts: Mutex<[UUID]> = Mutex<[UUID]>([])

    /// Takes a place in the queue until ``leave(_:)``.
    ///
    /// - Throws: ``full``, without waiting.
    func enter(_ account: UUID) throws {
        try accounts.withLock { accounts in
            guard accounts.count < Self.capacity, accounts.count(where: { $0 == account }) < Self.capacityOfAccount else { throw Self.full }
            accounts.append(account)
        }
    }

    func leave(_ account: UUID) {
        accounts.withLock { accounts in
            if let index: Int = accounts.firstIndex(of: account) { accounts.remove(at: index) }
        }
    }

    /// Runs the work when no other long list is in memory.
    func inTurn<Value>(of account: UUID, _ work: () async throws -> Value) async throws -> Value {
        try await turns.begin(account)
        defer {
            // The next list may be read on another thread.
            returnFreedMemory()
            turns.end(account)
        }
        return try await work()
    }
}
