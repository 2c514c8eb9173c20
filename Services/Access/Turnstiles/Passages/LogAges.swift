import Kernel

/// Tells the day of the records of a device's log that have no real date, after a clock reset.
///
/// A log is in the order of what happened, so a record between two of one day is of that day.
/// Taking an old record for today's shows an absent child at school, so in doubt it is no passage.
struct LogAges: Sendable, Equatable {
    /// The indices of the undated records that are judged old.
    private(set) var oldWithoutTime: Set<Int> = []
    /// The indices of the undated records that stand between two different days.
    private(set) var withoutDay: Set<Int> = []
    /// Whether the last record is old, by its date or by its neighbours.
    private(set) var endsOld: Bool

    /// The age in days beyond which a date is taken to come from a reset clock.
    private static let oldestRealDate = 10 * 365
    /// The age in days from which Access takes no record, even with a real date.
    static let oldestTaken: Int = Int(DeviceClock.oldestStored / 86_400)

    /// - Parameters:
    ///   - days: of each record, by the device's clock.
    ///   - today: the school's.
    ///   - followsOld: whether the record before the first one was old.
    ///   - oldest: the age in days beyond which a date is not believed.
    init(of days: [Day?], today: Day, followsOld: Bool = false, oldest: Int = oldestRealDate) {
        let ages = days.map { Self.age(of: $0, today: today, oldest: oldest) }
        endsOld = followsOld
        var place = 0
        while place < ages.count {
            if let age = ages[place] {
                endsOld = age > 0
                place += 1
                continue
            }
            let undated = ages[place...].prefix { $0 == nil }.indices
            let nextAge = undated.upperBound < ages.count ? ages[undated.upperBound] : nil
            defer { place = undated.upperBound }
            if place > 0, let previousAge = ages[place - 1], let nextAge, max(previousAge, nextAge) < Self.oldestTaken {
                if previousAge != nextAge { withoutDay.formUnion(undated) }
                continue
            }
            // A reset clock still counts days.
            let spansDays = Set(days[undated].compactMap { $0 }).count > 1
            endsOld = endsOld || nextAge ?? 0 > 0 || spansDays
            if endsOld { oldWithoutTime.formUnion(undated) }
        }
    }

    /// Returns the ranges of consecutive missing values.
    static func gaps<Value>(in values: [Value?]) -> [Range<Int>] {
        var gaps: [Range<Int>] = []
        for index in values.indices where values[index] == nil {
            let start: Int = gaps.last?.upperBound == index ? gaps.removeLast().lowerBound : index
            gaps.append(start..<index + 1)
        }
        return gaps
    }

    /// Returns a record's age in days; nil for a date that cannot be real.
    /// Tomorrow, from a fast clock, counts as today.
    static func age(of day: Day?, today: Day, oldest: Int = oldestRealDate) -> Int? {
        guard let age = day?.days(until: today), (-1...oldest).contains(age) else { return nil }
        return max(0, age)
    }
}
