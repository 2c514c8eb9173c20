import Synchronization

/// A dictionary that all requests share, with a limit to its size. Its user checks whether a value is still current.
final class BoundedCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let capacity: Int
    private let values: Mutex<[Key: Value]> = Mutex([:])

    init(capacity: Int) { self.capacity = capacity }

    subscript(key: Key) -> Value? { values.withLock { $0[key] } }

    func removeAll(where isOutdated: (Value) -> Bool) {
        values.withLock { values in
            for key in values.filter({ isOutdated($0.value) }).keys { values[key] = nil }
        }
    }

    func store(_ value: Value, for key: Key) {
        values.withLock { values in
            // At random: the rounds go through all schools in order, and would always evict the one that they need next.
            if values[key] == nil, values.count >= capacity, let evicted = values.keys.randomElement() { values[evicted] = nil }
            values[key] = value
        }
    }
}
