import Foundation
import Synchronization

/// Keeps each push service's VAPID token for an hour: Apple asks senders not to renew it more often.
final class PushSignatures: Sendable {
    static let lifetime: TimeInterval = 3600

    private struct Key: Hashable {
        let origin: String
        let publicKey: String
    }

    private let known = Mutex<[Key: (signedAt: Date, value: String)]>([:])

    /// The value of `Authorization` for one push service.
    func authorization(for origin: String, by key: PushKey, contact: String, at now: Date) throws -> String {
        let wanted = Key(origin: origin, publicKey: key.publicKey)
        // Either way: the clock may have been set back.
        func isFresh(_ signedAt: Date) -> Bool { abs(now.timeIntervalSince(signedAt)) < Self.lifetime }
        return try known.withLock { known in
            if let kept = known[wanted], isFresh(kept.signedAt) { return kept.value }
            let value = try key.authorization(for: origin, contact: contact, at: now)
            known = known.filter { isFresh($0.value.signedAt) }
            known[wanted] = (now, value)
            return value
        }
    }
}
