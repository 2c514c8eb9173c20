import Kernel
import Support
import Testing

@Suite("The bounded cache") struct BoundedCacheTests {
    private let cache: BoundedCache<Int, Int> = BoundedCache(megabytes: 1)

    private func kept(among keys: Range<Int>) -> [Int] { keys.compactMap { cache[$0] } }

    @Test("it evicts by size, and never the entry that is being stored") func evictsBySize() {
        for key in 0..<100 {
            cache.store(key, for: key, bytes: 100_000)
            expectEqual(cache[key], key)
            #expect(cache.bytes <= 1 << 20)
        }
        expectEqual(kept(among: 0..<100).count, 10)
        cache.store(100, for: 100, bytes: 1_000_000)
        expectEqual(kept(among: 0..<101), [100])
    }

    @Test("entries that hold nothing on the heap are bounded too") func countsItsOwnEntries() {
        for key in 0..<20_000 { cache.store(key, for: key, bytes: 0) }
        #expect(kept(among: 0..<20_000).count < 20_000)
    }

    @Test("a replaced value counts once, and one that is too large removes only its predecessor") func replaces() {
        cache.store(1, for: 1, bytes: 1000)
        let one: Int = cache.bytes
        cache.store(2, for: 1, bytes: 1000)
        expectEqual(cache.bytes, one)
        cache.store(3, for: 0, bytes: 1000)
        expectEqual(kept(among: 0..<2), [3, 2])
        cache.store(4, for: 1, bytes: 2 << 20)
        expectEqual(kept(among: 0..<2), [3])
        expectEqual(cache.bytes, one)
    }

    @Test("removing entries leaves the others under their keys, and frees their bytes") func removes() {
        for key in 0..<10 { cache.store(key, for: key, bytes: 1000) }
        cache.removeAll { $0.isMultiple(of: 2) }
        cache.remove(3)
        cache.remove(4)
        expectEqual(kept(among: 0..<10), [1, 5, 7, 9])
        cache.removeAll()
        expectEqual(cache.bytes, 0)
    }
}
