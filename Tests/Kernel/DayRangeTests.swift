import Kernel
import Support
import Testing

@Suite("Ranges of days") struct DayRangeTests {
    private let first = Day(daysSince1970: 20_000)

    private func range(using dice: inout SeededGenerator) -> DayRange {
        let from: Day? = dice.chance(85) ? first + dice.below(20) : nil
        return DayRange(from: from, until: dice.chance(85) ? (from ?? first) + (dice.below(8) - 2) : nil)
    }

    @Test("a range and a set have exactly the days that were put into them", arguments: 0..<4)
    func days(seed: Int) {
        var dice = SeededGenerator(seed: 11_100 + seed)
        let all: [Day] = Array((first - 5)...(first + 30))
        for _ in 0..<100 {
            let ranges: [DayRange] = (0..<dice.below(5)).map { _ in range(using: &dice) }
            let other: DayRange = range(using: &dice)
            let set = DayRangeSet(ranges)
            let days: [Day] = all.filter { day in ranges.contains { $0.includes(day) } }
            expectEqual(all.filter(set.includes), days, "\(ranges)")
            expectEqual(set.isEmpty, days.isEmpty, "\(ranges)")
            expectEqual(set.overlaps(other), days.contains(where: other.includes), "\(ranges) \(other)")
            expectEqual(DayRangeSet(ranges.reversed()), set)
            for (one, next) in zip(set.ranges, set.ranges.dropFirst()) {
                expect((one.until ?? first + 99) + 1 < next.from ?? first - 99, "\(set)")
            }
            for one in ranges { expectEqual(all.filter(one.shared(with: other).includes), all.filter(one.includes).filter(other.includes)) }
        }
    }
}
