import Synchronization

/// A dictionary that all requests share, with a limit to the memory that it takes. Its user checks whether a value is still current.
///
/// A full cache evicts at random, because jobs go through all schools in order and would always evict the one that they need next.
public final class BoundedCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct Entry {
        let key: Key
        let value: Value
        let bytes: Int
    }

    private struct Contents {
        var entries: [Entry] = []
        /// The places in `entries`.
        var places: [Key: Int] = [:]
        var bytes: Int = 0

        mutating func remove(at place: Int) {
            entries.swapAt(place, entries.count - 1)
            places[entries[place].key] = place
            let gone: Entry = entries.removeLast()
            places[gone.key] = nil
            bytes -= gone.bytes
        }
    }

    private let capacity: Int
    private let contents: Mutex<Contents> = Mutex(Contents())

    public init(megabytes: Int) { capacity = megabytes << 20 }

    /// The estimated size of all entries.
    public var bytes: Int { contents.withLock { $0.bytes } }

    public subscript(key: Key) -> Value? {
        contents.withLock { contents in
            guard let place = contents.places[key] else { return nil }
            return contents.entries[place].value
        }
    }

    /// Replaces a key's value, and evicts others until it fits. A value that is larger than the whole cache is not stored.
    ///
    /// - Parameter bytes: an estimate of what the key and the value hold on the heap. The cache adds the size of its own entry.
    public func store(_ value: Value, for key: Key, bytes: Int) {
        // An array and a dictionary may each be half empty.
        let entry: Entry = Entry(key: key, value: value, bytes: bytes + 2 * (MemoryLayout<Entry>.stride + MemoryLayout<(Key, Int)>.stride))
        contents.withLock { contents in
            if let place = contents.places[key] { contents.remove(at: place) }
            guard entry.bytes <= capacity else { return }
            while contents.bytes + entry.bytes > capacity { contents.remove(at: Int.random(in: contents.entries.indices)) }
            contents.places[key] = contents.entries.count
            contents.entries.append(entry)
            contents.bytes += entry.bytes
        }
    }

    public func remove(_ key: Key) {
        contents.withLock { contents in
            if let place = contents.places[key] { contents.remove(at: place) }
        }
    }

    public func removeAll(where isOutdated: (Value) -> Bool = { _ in true }) {
        contents.withLock { contents in
            for place in contents.entries.indices.reversed() where isOutdated(contents.entries[place].value) { contents.remove(at: place) }
        }
    }
}
