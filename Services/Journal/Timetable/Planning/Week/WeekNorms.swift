/// The figures by which a timetable is judged. The defaults follow СанПиН 1.2.3685-21, and a school can change each of them.
struct WeekNorms: Codable, Sendable, Equatable {
    /// The most lessons that a grade may have.
    struct Limits: Codable, Sendable, Equatable {
        var fiveDays: Int
        var sixDays: Int
        var day: Int
    }

    static let grades: ClosedRange<Int> = 1...11

    /// The limits that the school has changed, by grade.
    var ownLimits: [Int: Limits] = [:]
    /// The points that the school has changed, by subject and grade.
    var ownPoints: [String: [Int: Int]] = [:]
    /// The last grade that may have one more lesson once a week, on a day with sport; 0 for none.
    var lastGradeWithSportDay: Int = 4
    /// The earliest start of a lesson, in minutes after midnight.
    var earliestStart: Int = 8 * 60
    /// The latest end of a lesson, in minutes after midnight.
    var latestEnd: Int = 19 * 60
    /// The weekdays of which one should be light.
    var lightWeekdays: [Int] = [3, 4]
    /// The most points of a light day, as a percentage of the class's daily mean.
    var lightDayPercent: Int = 90
    /// The points from which a subject is hard.
    var hardPoints: Int = 8
    /// The first of the lessons of a day in which hard subjects belong.
    var firstHardLesson: Int = 2
    var lastHardLesson: Int = 4
    /// The weekly lessons of a teacher's full post.
    var fullPost: Int = 18
    /// The minutes that a teacher needs between lessons in different buildings.
    var travelMinutes: Int = 30
    /// Whether teachers' windows and single lessons weigh more than the drawbacks of pupils' weeks.
    var putsTeachersFirst: Bool = false

    /// Returns the limits of table 6.6. The first grade has no week of six days, so a sixth day adds nothing to its limit.
    static func usualLimits(grade: Int) -> Limits {
        switch grade {
        case ...1: Limits(fiveDays: 21, sixDays: 21, day: 4)
        case 2...4: Limits(fiveDays: 23, sixDays: 26, day: 5)
        case 5: Limits(fiveDays: 29, sixDays: 32, day: 6)
        case 6: Limits(fiveDays: 30, sixDays: 33, day: 6)
        case 7: Limits(fiveDays: 32, sixDays: 35, day: 7)
        case 8...9: Limits(fiveDays: 33, sixDays: 36, day: 7)
        default: Limits(fiveDays: 34, sixDays: 37, day: 7)
        }
    }

    /// Returns the grade whose figures hold for a class, which differs for a preparatory or a twelfth one.
    static func nearestGrade(_ grade: Int) -> Int { min(max(grade, grades.lowerBound), grades.upperBound) }

    func limits(grade: Int) -> Limits { ownLimits[Self.nearestGrade(grade)] ?? Self.usualLimits(grade: grade) }

    func dailyLimit(grade: Int) -> Int { limits(grade: grade).day }

    func weeklyLimit(grade: Int, days: Int) -> Int { days > 5 ? limits(grade: grade).sixDays : limits(grade: grade).fiveDays }

    /// Whether a grade may exceed its daily limit by one lesson once a week, on a day with sport.
    func hasSportDay(grade: Int) -> Bool { Self.nearestGrade(grade) <= lastGradeWithSportDay }

    /// Returns the difficulty of one lesson.
    func points(of subject: String, grade: Int) -> Int {
        ownPoints[subject]?[Self.nearestGrade(grade)] ?? SubjectDifficulty.points(of: subject, grade: grade)
    }
}
