import Foundation

/// Limits that make one day of a class light.
///
/// FET cannot add points, but it can count lessons. So the hardest lesson of the day gets a ceiling, the second hardest another, and so
/// on, and the ceilings add up to no more than a light day may have.
struct LightDay: Sendable {
    enum Aim: Sendable, Equatable {
        /// Most days within the limits are light. FET keeps such limits for a whole school far sooner than the others.
        case likely
        case certain
        /// The day is light with these slots of the activities, and must stay light while the lessons of some weekdays move.
        case kept([Int?], weekdays: Set<Int>)
    }

    let aim: Aim
    let schoolClass: UUID
    let weekday: Int
    /// The points of each activity that counts.
    private let points: [Int: Int]
    /// One for each lesson of the day, in descending order.
    private var ceilings: [Int]

    var lessons: Int { ceilings.count }

    /// For some sets of activities, the most hours that they may have on the day.
    var limits: [(members: [Int], most: Int)] {
        ([-1] + ceilings).withoutRepeats.map { floor in (points.filter { $0.value > floor }.keys.sorted(), ceilings.count { $0 > floor }) }
    }

    /// Chooses the ceilings; nil if even the easiest day that the class can have is not light.
    init?(
        _ day: ClassMeasures.DayLoad, of measures: ClassMeasures, _ aim: Aim, _ own: WeekResources.ClassActivities,
        _ activities: WeekActivities, random: inout ComposerRandom
    ) {
        let index: WeekIndex = activities.index
        let counted: [Int] = own.tracks.flatMap(\.counted).withoutRepeats
        let hardest: [Int] = counted.map { member in
            activities[member].lessons.filter { index[$0].classes.contains(measures.id) }.map { index[$0].points }.reduce(0, max)
        }
        let points: [Int: Int] = Dictionary(zip(counted, hardest), uniquingKeysWith: max)
        func hours(_ members: some Sequence<Int>) -> [Int] {
            members.flatMap { repeatElement(points[$0] ?? 0, count: activities[$0].length) }.sorted(by: >)
        }
        let days: Int = max(1, measures.days.count)
        let subjects: [[Int]] = counted.grouped { index.subjects[activities[$0].lessons[0]] }
        let daily: [Int] = hours(subjects.flatMap { $0.prefix($0.count / days) })
        let occasional: [Int] = hours(subjects.filter { $0.count % days > 0 }.map { $0[0] })
        let allowed: Int = Int(measures.meanPoints * Double(index.week.norms.lightDayPercent) / 100 + 1e-9)
        schoolClass = measures.id
        weekday = day.weekday
        self.points = points
        self.aim = aim
        if case .kept(let starts, let weekdays) = aim {
            ceilings = hours(counted.filter { starts[$0].map(activities.grid.weekday) == day.weekday })
            let near: [[Int]] = subjects.map { $0.filter { starts[$0].map(activities.grid.weekday).map(weekdays.contains) == true } }
            let most: [Int] = zip(near, subjects).flatMap { $0.prefix(WeekIndex.dailyShare(of: $1.count, in: own.schoolClass)) }
            raise(toSum: allowed, below: hours(most), among: hours(near.joined()), random: &random)
        } else {
            let limit: Int = index.week.norms.dailyLimit(grade: own.schoolClass.grade)
            let weekly: Int = measures.weeklyLessons
            let short: Int = max(min(weekly - (days - 1) * limit, weekly / days), weekly * 9 / (10 * days))
            let lessons: Int = aim == .likely ? short : max(short, day.lessons - .random(in: 0...1, using: &random))
            ceilings = (daily + occasional.suffix(max(0, lessons - daily.count))).sorted(by: >)
            guard ceilings.reduce(0, +) <= allowed else { return nil }
            if aim == .likely {
                ceilings = Self.roughCeilings(above: ceilings, allowed: allowed, among: hours(counted))
            } else {
                raise(toSum: allowed, below: (daily + occasional).sorted(by: >), among: hours(counted), random: &random)
            }
        }
    }

    /// Returns ceilings that only tell hard lessons from easy ones, and make a day of average lessons of each kind light.
    private static func roughCeilings(above easiest: [Int], allowed: Int, among week: [Int]) -> [Int] {
        func mean(_ points: [Int]) -> Double { Double(points.reduce(0, +)) / Double(max(1, points.count)) }
        let easy: [Int] = week.filter { Double($0) < mean(week) }
        let hard: [Int] = week.dropLast(easy.count)
        return easiest.enumerated().map { rank, least in
            let expected: Double = Double(rank + 1) * mean(hard) + Double(easiest.count - rank - 1) * mean(easy)
            return (expected <= Double(allowed) || hard.contains(least) ? hard : easy).first ?? least
        }
    }

    /// Spends the spare points, first on the ceiling that an ordinary day would most likely exceed.
    private mutating func raise(toSum allowed: Int, below hardest: [Int], among week: [Int], random: inout ComposerRandom) {
        while true {
            let spare: Int = allowed - ceilings.reduce(0, +)
            var steps: [(rank: Int, points: Int, need: Double)] = []
            for (rank, ceiling) in ceilings.enumerated().prefix(hardest.count) {
                guard let last = week.lastIndex(where: { $0 > ceiling }), week[last] <= min(ceiling + spare, hardest[rank]),
                    rank == 0 || week[last] <= ceilings[rank - 1]
                else { continue }
                let excess: Double = Double((last + 1) * ceilings.count) / Double(week.count) - Double(rank)
                steps.append((rank, week[last], excess + .random(in: 0..<0.5, using: &random)))
            }
            guard let step = steps.max(by: { $0.need < $1.need }) else { return }
            ceilings[step.rank] = step.points
        }
    }
}
