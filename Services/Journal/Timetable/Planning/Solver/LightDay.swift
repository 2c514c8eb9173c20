import Foundation

/// Limits that make one day of a class light.
///
/// FET cannot add points, but it can count lessons. So the hardest lesson of the day gets a ceiling, the second hardest another, and so
/// on, and the ceilings add up to no more than a light day may have.
struct LightDay: Sendable {
    let schoolClass: UUID
    let weekday: Int
    /// The points of each activity that counts.
    private let points: [Int: Int]
    /// One for each lesson of the day, in descending order.
    private var ceilings: [Int]

    /// For some sets of activities, the most hours that they may have on the day.
    var limits: [(members: [Int], most: Int)] {
        ([-1] + ceilings).withoutRepeats.map { floor in (points.filter { $0.value > floor }.keys.sorted(), ceilings.count { $0 > floor }) }
    }

    /// Chooses the ceilings; nil if even the easiest day that the class can have is not light.
    ///
    /// - Parameter starts: the slots of a timetable whose day, if it is light, keeps within the ceilings.
    init?(
        _ day: ClassMeasures.DayLoad, of measures: ClassMeasures, keeping starts: [Int?]?, _ own: WeekResources.ClassActivities,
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
        if let starts, day.isLight {
            ceilings = hours(counted.filter { starts[$0].map(activities.grid.weekday) == day.weekday })
        } else {
            let limit: Int = index.week.norms.dailyLimit(grade: own.schoolClass.grade)
            let weekly: Int = measures.weeklyLessons
            let lessons: Int = max(min(weekly - (days - 1) * limit, weekly / days), weekly * 9 / (10 * days))
            ceilings = (daily + occasional.suffix(max(0, lessons - daily.count))).sorted(by: >)
            guard ceilings.reduce(0, +) <= allowed else { return nil }
        }
        raise(toSum: allowed, below: (daily + occasional).sorted(by: >), among: hours(counted), random: &random)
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
