import Foundation
import Kernel
import Synchronization

/// A sale that a till waits for in this process, for as long as the object lives. If this process completes the sale,
/// the till is handed what was committed, and need not read it.
final class AwaitedSale: Sendable {
    private struct Place {
        var waiters = 0
        var completed: Sale?
    }

    private static let places = Mutex<[UUID: Place]>([:])

    private let id: UUID

    init(_ id: UUID) {
        self.id = id
        Self.places.withLock { $0[id, default: Place()].waiters += 1 }
    }

    deinit {
        Self.places.withLock { places in
            places[id]?.waiters -= 1
            if places[id]?.waiters == 0 { places[id] = nil }
        }
    }

    /// Nil while it is pending, when it has ended otherwise, and when another copy has completed it.
    var completed: Sale? { Self.places.withLock { $0[id]?.completed } }

    /// Hands sales to those who wait for them. Call it only after their commit.
    static func hand(completed sales: [Sale]) {
        places.withLock { places in
            for sale in sales { places[sale.id]?.completed = sale }
        }
    }
}
