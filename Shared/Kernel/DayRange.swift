/// A range of days with both ends included; nil stands for an open end.
public struct DayRange: Sendable, Hashable {
    public var from: Day?
    public var until: Day?

    public init(from: Day?, until: Day?) {
        self.from = from
        self.until = until
    }

    /// Creates the range of a single day.
    public init(_ day: Day) { self.init(from: day, until: day) }

    /// Whether the last day precedes the first.
    public var isEmpty: Bool { until.map { $0 < from ?? $0 } ?? false }

    public func includes(_ day: Day) -> Bool { (from ?? day) <= day && day <= (until ?? day) }

    /// Returns the days that both ranges have, which may be none.
    public func shared(with other: DayRange) -> DayRange {
        DayRange(from: [from, other.from].compactMap(\.self).max(), until: [until, other.until].compactMap(\.self).min())
    }

    public func overlaps(_ other: DayRange) -> Bool { !shared(with: other).isEmpty }
}

/// A set of days, kept as ranges that neither overlap nor touch.
public struct DayRangeSet: Sendable, Hashable {
    /// The ranges, the earliest first. None is empty.
    public let ranges: [DayRange]

    /// Creates the union of some ranges, which may come in any order.
    public init(_ ranges: [DayRange] = []) {
        let ordered: [DayRange] = ranges.filter { !$0.isEmpty }.sorted { one, other in
            other.from.map { start in one.from.map { $0 < start } ?? true } ?? false
        }
        self.ranges = ordered.reduce(into: []) { joined, next in
            guard let last = joined.last else { return joined.append(next) }
            guard let end = last.until else { return }
            guard next.from ?? end <= end + 1 else { return joined.append(next) }
            joined[joined.count - 1].until = next.until.map { max($0, end) }
        }
    }

    public var isEmpty: Bool { ranges.isEmpty }

    public func includes(_ day: Day) -> Bool { ranges.contains { $0.includes(day) } }

    public func overlaps(_ range: DayRange) -> Bool { ranges.contains { $0.overlaps(range) } }
}
