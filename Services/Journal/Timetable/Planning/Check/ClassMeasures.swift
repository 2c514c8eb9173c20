import Foundation

/// How the lessons and their difficulty spread over the week of a class, for the pupil who has most.
struct ClassMeasures: Sendable, Equatable {
    struct DayLoad: Sendable, Equatable {
        let weekday: Int
        var lessons: Int = 0
        var points: Double = 0
        /// Whether it is one of the weekdays that should be light, and is.
        var isLight: Bool = false
    }

    let id: UUID
    private(set) var days: [DayLoad]
    private(set) var weeklyLessons: Int = 0
    let weeklyLimit: Int
    private(set) var hardLessons: Int = 0
    /// The hard lessons that stand outside the hours in which they belong.
    private(set) var misplacedHardLessons: Int = 0
    /// Also true if the class learns on none of the weekdays that should be light.
    private(set) var hasLightDay: Bool = true

    var meanPoints: Double { days.map(\.points).reduce(0, +) / Double(max(1, days.count)) }

    /// Measures a class.
    ///
    /// - Parameter sittings: the hours of every lesson of the school, by its index.
    init(_ rules: ClassRules, _ sittings: [[WeekIndex.Sitting]]) {
        let index: WeekIndex = rules.index
        let norms: WeekNorms = index.week.norms
        id = rules.schoolClass.id
        weeklyLimit = rules.weeklyLimit
        days = rules.schoolClass.days.map { DayLoad(weekday: $0.weekday) }
        for week in index.cycle {
            let held: [WeekIndex.Sitting] = rules.lessons.filter { week.holds[$0] }.flatMap { sittings[$0] }
            for (place, weekday) in days.map(\.weekday).enumerated() {
                let day: [WeekIndex.Sitting] = held.filter { $0.hour.weekday == weekday }
                days[place].lessons = max(days[place].lessons, rules.load(of: day))
                days[place].points += week.share * Double(rules.load(of: day) { index.week.lessons[$0].points })
            }
            let hard: [WeekIndex.Sitting] = held.filter { index.week.lessons[$0.lesson].points >= norms.hardPoints }
            let misplaced: [WeekIndex.Sitting] = hard.filter { sitting in
                let position: Int = sitting.hour.number + 1 - (rules.schoolClass.day(sitting.hour.weekday)?.firstNumber ?? 1)
                return position < norms.firstHardLesson || position > norms.lastHardLesson
            }
            weeklyLessons = max(weeklyLessons, rules.load(of: held))
            hardLessons = max(hardLessons, rules.load(of: hard))
            misplacedHardLessons = max(misplacedHardLessons, rules.load(of: misplaced))
        }
        // The margin keeps a day of exactly the allowed share light in spite of rounding.
        let most: Double = meanPoints * Double(norms.lightDayPercent) / 100 + 1e-9
        let candidates: [Int] = days.indices.filter { norms.lightWeekdays.contains(days[$0].weekday) }
        for place in candidates { days[place].isLight = days[place].points <= most }
        hasLightDay = candidates.isEmpty || days.contains(where: \.isLight)
    }
}
