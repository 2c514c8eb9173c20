import Foundation
import Kernel

/// Gives each reading of a batch whose time is implausible a place between its neighbours.
///
/// A batch is in the order of what happened. Such a reading is put as late as that order allows: just before the next reading
/// with a plausible time, or at the batch's arrival.
struct BatchClock: Sendable {
    /// Where a reading without a plausible time stands. It refers to the device's clock, so it follows every correction of that clock.
    struct Place: Sendable, Equatable {
        /// The device's time of the next plausible reading; nil if none follows.
        let anchor: Date?
        /// How long before the anchor, or before the arrival, it stands.
        let lead: TimeInterval
    }

    private let sentAt: Date?
    private let isStored: Bool
    private let receivedAt: Date
    private let delay: RecordReadings.Delay?
    private var places: [Int: Place] = [:]
    private var withoutDay: Set<Int> = []
    /// The indices of the readings that are left out, because they are of some day before today.
    private var skipped: Set<Int> = []

    /// - Parameters:
    ///   - deviceTimes: of all readable readings of the batch, in their order.
    ///   - isOrderProven: whether that order is certain enough to overrule a time that `sentAt` has corrected.
    init(
        _ deviceTimes: [Date?], isOrderProven: Bool = true, sentAt: Date?, isStored: Bool, receivedAt: Date, zone: SchoolZone,
        delay: RecordReadings.Delay? = nil
    ) {
        self.sentAt = sentAt
        self.isStored = isStored
        self.receivedAt = receivedAt
        self.delay = delay
        guard isStored else { return }
        let times: [Date?] = plausibleTimes(of: deviceTimes, isOrderProven: isOrderProven)
        guard times.contains(nil) else { return }
        let ages: LogAges = ages(of: deviceTimes, plausible: times, in: zone)
        withoutDay = ages.withoutDay.union(ages.oldWithoutTime)
        for run in LogAges.gaps(in: times) {
            let isFollowed: Bool = run.upperBound < times.count
            let latest: Date = (isFollowed ? times[run.upperBound] : nil) ?? receivedAt
            // A reset clock still counts days.
            let dayBefore: Date = (deviceTimes[run.upperBound - 1] ?? .distantPast) - 86_400
            let isPast: Bool = zone.day(of: latest) < zone.day(of: receivedAt)
            skipped.formUnion(run.filter { ages.oldWithoutTime.contains($0) && (isPast || deviceTimes[$0] ?? dayBefore < dayBefore) })
            let previous: Date? = run.lowerBound > 0 ? times[run.lowerBound - 1] : nil
            let earliest: Date = max(zone.start(of: zone.day(of: latest)), previous.flatMap { $0 <= latest ? $0 : nil } ?? .distantPast)
            let leads: [TimeInterval] = Self.leads(of: deviceTimes[run], within: latest.timeIntervalSince(earliest), isFollowed: isFollowed)
            for (index, lead) in zip(run, leads) {
                places[index] = Place(anchor: isFollowed ? deviceTimes[run.upperBound] : nil, lead: lead)
            }
        }
    }

    /// Whether the device has counted some readings, and has sent them in the order of its count.
    static func areInOrder(_ readings: [Reading]) -> Bool {
        let counts: [[Int64]] = readings.compactMap { UntimedReadings.counts(in: $0.key) }
        return counts.count == readings.count && zip(counts, counts.dropFirst()).allSatisfy { $0.lexicographicallyPrecedes($1) }
    }

    /// Returns a reading with all that is needed to date it apart from its batch; nil if it is left out.
    func arrival(of reading: Reading, at index: Int) -> RecordReadings.Arrival? {
        guard !skipped.contains(index) else { return nil }
        var reading: Reading = reading
        if withoutDay.contains(index), reading.result == .passed { reading.result = .doubtful }
        return RecordReadings.Arrival(
            reading: reading, receivedAt: receivedAt, sentAt: sentAt, isStored: isStored, place: places[index], delay: delay)
    }

    /// Whether nothing tells the day of a reading, so that it is doubtful or left out.
    func lacksDay(at index: Int) -> Bool { withoutDay.contains(index) }

    /// Returns how long before the end of their room consecutive readings without a plausible time stand.
    ///
    /// A reset clock still counts seconds, which tell a double touch from two passages. So its intervals are kept where they fit.
    static func leads(of deviceTimes: ArraySlice<Date?>, within room: TimeInterval, isFollowed: Bool) -> [TimeInterval] {
        let count: Int = deviceTimes.count
        let step: TimeInterval = min(0.001, room / Double(count + 1))
        let steps: [TimeInterval] = (0..<count).map { Double(count - $0 - (isFollowed ? 0 : 1)) * step }
        let shown: [Date] = deviceTimes.compactMap(\.self)
        guard shown.count == count, let first = shown.first, let last = shown.last, zip(shown, shown.dropFirst()).allSatisfy(<=),
            last.timeIntervalSince(first) + steps[0] < room
        else { return steps }
        return zip(shown, steps).map { last.timeIntervalSince($0) + $1 }
    }

    /// Returns the time of each reading; nil where it is implausible, or is an estimate that contradicts the order of the batch.
    private func plausibleTimes(of deviceTimes: [Date?], isOrderProven: Bool) -> [Date?] {
        var times: [Date?] = []
        var estimated: Set<Int> = []
        var lastCertain: Date = .distantPast
        for (index, shown) in deviceTimes.enumerated() {
            let verdict = DeviceClock.verdict(deviceTime: shown, sentAt: sentAt, receivedAt: receivedAt, isStored: true)
            let time: Date = verdict.occurredAt
            // A clock may have been reset twice, and `sentAt` corrects only the times since the last reset.
            let isEstimate: Bool =
                verdict.isRepaired && (time == receivedAt || abs(time.timeIntervalSince(shown ?? time)) > DeviceClock.oldestStored)
            if isEstimate, isOrderProven { estimated.insert(index) } else { lastCertain = time }
            times.append(verdict.isTimeUnknown || time < lastCertain ? nil : time)
        }
        var next: Date = receivedAt
        for index in times.indices.reversed() {
            guard let time = times[index] else { continue }
            if time > next, estimated.contains(index) { times[index] = nil } else { next = time }
        }
        return times
    }

    private func ages(of deviceTimes: [Date?], plausible: [Date?], in zone: SchoolZone) -> LogAges {
        let today: Day = zone.day(of: receivedAt)
        let oldest: Int = LogAges.oldestTaken
        let days: [Day?] = zip(deviceTimes, plausible).map { shown, time in
            if let time { return zone.day(of: time) }
            guard let shifted = shown?.addingTimeInterval(receivedAt.timeIntervalSince(sentAt ?? receivedAt)) else { return nil }
            // A calendar is asked only about the centuries around ours.
            guard abs(shifted.timeIntervalSince(receivedAt)) < 100 * 365 * 86_400 else { return nil }
            let day: Day = zone.day(of: shifted)
            // A clock that is some hours ahead still shows that the reading is of today.
            return shifted > receivedAt || LogAges.age(of: day, today: today, oldest: oldest) == nil ? day : nil
        }
        return LogAges(of: days, today: today, oldest: oldest)
    }
}
