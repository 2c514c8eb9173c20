import Support

/// A small school of an odd shape, and what its deputy head enters in one week. Classes, pupils and days are numbers.
struct DayPlan: Sendable {
    /// From a Monday to the next Monday.
    static let days: ClosedRange<Int> = 0...7
    /// The grade of each class. The second and the third class are a класс-комплект.
    static let grades: [Int] = [1, 2, 4, 5, 7, 9]
    static let classes: Range<Int> = grades.indices
    static let combined: [Int] = [1, 2]
    static let pupils: Range<Int> = 0..<12
    static let lessons: [Int] = [1, 2]

    enum Shape: CaseIterable {
        case secondShift, shiftOfOneWeekday, sixDays, holidaysInsideTrimester, holidaysOfOneGrade, buildingWithoutGate, pupilWithoutCard
        case substituteInCombinedClass, lateQuarantine, remoteDays, prolongation, earlyEnd, withdrawal, frostDay
        case cancelledDay, cancelledLesson
    }

    /// Where periods overlap, the first of these counts.
    enum Kind: Comparable {
        case holidays, suspended, remote, mayStayHome
    }

    enum Who: Equatable {
        case everyone
        case grade(Int)
        case schoolClass(Int)
        case shift(Int)
    }

    struct Period {
        let kind: Kind
        let who: Who
        let first: Int
        var last: Int
    }

    /// A period is named by the shape that it gives the school.
    enum Act {
        case enter(Shape, Period)
        case setLastDay(Shape, last: Int)
        case withdraw(Shape)
        case cancel(schoolClass: Int, day: Int, lesson: Int)
        case substitute(day: Int)
    }

    struct Moment: Comparable {
        let day: Int
        let minute: Int

        init(_ day: Int, _ hour: Int, _ minute: Int = 0) {
            self.day = day
            self.minute = hour * 60 + minute
        }

        static func < (one: Moment, other: Moment) -> Bool { (one.day, one.minute) < (other.day, other.minute) }
    }

    struct Step {
        let shape: Shape
        let at: Moment
        let act: Act
    }

    private(set) var lateClasses: [Int]
    /// A class of the first shift that learns in the second on one weekday.
    private(set) var lateOnce: (schoolClass: Int, day: Int)?
    private(set) var sixDayClasses: [Int]
    private(set) var classesWithoutGate: [Int]
    private(set) var pupilWithoutCard: Int?
    /// In the order of time.
    private(set) var steps: [Step]
    /// Whether a teacher writes «н» for everybody while her class's quarantine is not yet entered.
    let recordsEmptyLessons: Bool
    /// By pupil and day, whether he takes part in the lessons that are held.
    let takesPart: [[Bool]]

    init(using dice: inout SeededGenerator) {
        let seniors: [Int] = [3, 4, 5].shuffled(using: &dice)
        let frostDay: Int = 1 + dice.below(4)
        let frostShift: Int = 1 + dice.below(2)
        lateClasses = [seniors[0]] + (dice.chance(50) ? [seniors[1]] : Self.combined)
        lateOnce = (seniors[2], frostDay)
        sixDayClasses = Array((3 + dice.below(3))...5)
        classesWithoutGate = dice.chance(50) ? Self.combined : [seniors[dice.below(3)]]
        pupilWithoutCard = dice.below(Self.pupils.count)
        recordsEmptyLessons = dice.chance(50)
        takesPart = Self.pupils.map { _ in Self.days.map { _ in dice.chance(60) } }
        steps = []

        let before = Moment(-1, 12)
        let roles: [Int] = Self.classes.dropFirst().shuffled(using: &dice)
        add(.substituteInCombinedClass, at: before, .substitute(day: dice.below(5)))
        add(.cancelledLesson, at: before, .cancel(schoolClass: roles[0], day: dice.below(5), lesson: 2))
        enter(.holidaysInsideTrimester, at: before, Period(kind: .holidays, who: .everyone, first: 7, last: 11))
        enter(.holidaysOfOneGrade, at: before, Period(kind: .holidays, who: .grade(1), first: 1 + dice.below(3), last: 4))
        let ill: Int = dice.below(3)
        enter(
            .lateQuarantine, at: Moment(ill + 1, 10), Period(kind: .suspended, who: .schoolClass(roles[1]), first: ill, last: ill + 2))
        let remote: Int = dice.below(3)
        enter(.remoteDays, at: Moment(remote - 1, 16), Period(kind: .remote, who: .schoolClass(roles[2]), first: remote, last: remote))
        add(.prolongation, at: Moment(remote - 1, 18), .setLastDay(.remoteDays, last: 4))
        add(.earlyEnd, at: Moment(remote + 1, 16), .setLastDay(.remoteDays, last: remote + 1))
        let mistaken: Int = 1 + dice.below(3)
        let mistake = Period(kind: .suspended, who: .schoolClass(roles[3]), first: mistaken, last: mistaken + 1)
        enter(.withdrawal, at: Moment(mistaken - 2, 16), mistake)
        add(.withdrawal, at: dice.chance(50) ? Moment(mistaken, 10) : Moment(mistaken - 1, 16), .withdraw(.withdrawal))
        // At ten the first shift's ordering has closed, and the second shift's has not.
        let frost = Period(kind: .mayStayHome, who: .shift(frostShift), first: frostDay, last: frostDay)
        enter(.frostDay, at: Moment(frostDay, frostShift == 1 ? 7 : 10), frost)
        let empty: Int = dice.below(5)
        for lesson in Self.lessons {
            let moment: Moment = shift(of: roles[4], on: empty) == 2 ? Moment(empty, 10) : Moment(empty - 1, 16)
            add(.cancelledDay, at: moment, .cancel(schoolClass: roles[4], day: empty, lesson: lesson))
        }
        steps = steps.enumerated().sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
    }

    private mutating func add(_ shape: Shape, at moment: Moment, _ act: Act) { steps.append(Step(shape: shape, at: moment, act: act)) }

    private mutating func enter(_ shape: Shape, at moment: Moment, _ period: Period) { add(shape, at: moment, .enter(shape, period)) }

    static func schoolClass(of pupil: Int) -> Int { pupil / 2 }

    func shift(of schoolClass: Int, on day: Int) -> Int {
        lateClasses.contains(schoolClass) || lateOnce?.schoolClass == schoolClass && lateOnce?.day == day % 7 ? 2 : 1
    }

    /// Whether the weekly timetable has lessons for a class on a day.
    func isInTimetable(_ schoolClass: Int, on day: Int) -> Bool { day % 7 < (sixDayClasses.contains(schoolClass) ? 6 : 5) }

    /// Returns the same school and week without one of its oddities.
    func without(_ shape: Shape) -> DayPlan {
        var plain: DayPlan = self
        plain.steps.removeAll { $0.shape == shape }
        switch shape {
        case .secondShift: plain.lateClasses = []
        case .shiftOfOneWeekday: plain.lateOnce = nil
        case .sixDays: plain.sixDayClasses = []
        case .buildingWithoutGate: plain.classesWithoutGate = []
        case .pupilWithoutCard: plain.pupilWithoutCard = nil
        default: break
        }
        return plain
    }
}
