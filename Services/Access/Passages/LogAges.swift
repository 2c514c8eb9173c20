import Kernel

/// Which records of a device's log are too old to be put at their arrival, though a reset clock has hidden their time.
///
/// A log is in the order of what happened. Taking an old record for today's shows an absent child at school, so in doubt it is old.
struct LogAges: Sendable, Equatable {
    /// The places of the records without a real date that are old.
    private(set) var oldWithoutTime: Set<Int> = []
    /// Whether the last record is old, by its date or by its neighbours.
    private(set) var endsOld: Bool

    /// Further back than so many days, a date comes from a clock that has started anew.
    private static let oldestRealDate = 10 * 365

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
            // A reset clock still counts days.
            let spansDays = Set(days[undated].compactMap { $0 }).count > 1
            endsOld = endsOld || nextAge ?? 0 > 0 || spansDays
            if endsOld { oldWithoutTime.formUnion(undated) }
            place = undated.upperBound
        }
    }

    /// In days; nil for a date that cannot be real. A clock that is some hours ahead shows tomorrow for today.
    static func age(of day: Day?, today: Day, oldest: Int = oldestRealDate) -> Int? {
        guard let age = day?.days(until: today), (-1...oldest).contains(age) else { return nil }
        return max(0, age)
    }
}
