import Foundation
import Kernel

/// One event of a controller as a reading.
struct BridgedReading: Encodable, Sendable, Equatable {
    enum Result: String, Encodable, Sendable {
        case passed, refused, abandoned
    }

    /// The deduplication key, made of the event alone so that a repeat has the same key in any batch.
    let key: String
    /// The time in ISO 8601, school-local if it has no offset; nil when the device's clock showed no real date.
    let at: String?
    var card: String?
    var form: String?
    var user: Int?
    let direction: Direction?
    var result = Result.passed
    var doubtful: Bool?

    /// The reading of somebody who may have gone through. An Access that does not know the doubt takes it for a refusal.
    var inDoubt: BridgedReading {
        guard result == .passed else { return self }
        var reading: BridgedReading = self
        (reading.result, reading.doubtful) = (.refused, true)
        return reading
    }
}

/// The readings translated from the records of one call, and the count of unreadable records.
struct Translation: Sendable, Equatable {
    private(set) var readings: [BridgedReading] = []
    var unreadable = 0
    /// The day of each reading, by the device's clock.
    private(set) var days: [Day?] = []

    mutating func add(_ reading: BridgedReading, of day: Day?) {
        readings.append(reading)
        days.append(day)
    }

    /// Returns the minutes that a reset clock has counted over the undated records with which the call begins.
    func undatedSpread(today: Day) -> Int {
        let undated = days.prefix { LogAges.age(of: $0, today: today) == nil }.count
        let minutes = readings.prefix(undated).compactMap { reading -> Int? in
            let clock = (reading.at ?? "").dropFirst("2000-01-01T".count).split(separator: ":").compactMap { Int($0) }
            return clock.count < 2 ? nil : clock[0] * 60 + clock[1]
        }
        return (minutes.max() ?? 0) - (minutes.min() ?? 0)
    }

    /// Leaves out the old records that Access would move to the present, and marks those that may be of today as doubtful.
    /// A terminal sends its whole log when it is first connected.
    ///
    /// - Parameters:
    ///   - today: the school's.
    ///   - followsOld: whether the call before has ended with an old record.
    func sifted(today: Day, followsOld: Bool) -> (readings: [BridgedReading], problems: [BridgeProblem]) {
        let ages: LogAges = LogAges(of: days, today: today, followsOld: followsOld)
        let withoutTime = ages.oldWithoutTime
        let outdated = Set(days.indices.filter { LogAges.age(of: days[$0], today: today) ?? 0 >= LogAges.oldestTaken })
        var problems: [BridgeProblem] = []
        if unreadable > 0 { problems.append(.unreadableRecords(unreadable)) }
        if !outdated.isEmpty { problems.append(.outdatedRecords(outdated.count)) }
        if !withoutTime.isEmpty { problems.append(.oldRecordsWithoutTime(withoutTime.count)) }
        let lastOld: Int = days.lastIndex { LogAges.age(of: $0, today: today) ?? 0 > 0 } ?? 0
        let kept: [Int] = readings.indices.filter { !(withoutTime.contains($0) && $0 < lastOld) && !outdated.contains($0) }
        return (kept.map { ages.withoutDay.contains($0) || withoutTime.contains($0) ? readings[$0].inDoubt : readings[$0] }, problems)
    }
}
