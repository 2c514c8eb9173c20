import Support

/// A small school of an odd shape, and what its deputy head and a parent enter in one week. Classes, pupils and days are numbers.
struct DayPlan: Sendable {
    /// From a Monday to the next Monday.
    static let days: ClosedRange<Int> = 0...7
    /// The grade of each class. The second and the third class are a класс-комплект.
    static let grades: [Int] = [1, 2, 4, 5, 7, 9]
    static let classes: Range<Int> = grades.indices
    static let combined: [Int] = [1, 2]
    static let pupils: Range<Int> = 0..<12
    static let lessons: [Int] = [1, 2]
    /// The number of the lesson that only a subgroup has.
    static let dividedLesson: Int = 3

    enum Shape: CaseIterable {
        case secondShift, shiftOfOneWeekday, sixDays, holidaysInsideTrimester, holidaysOfOneGrade, buildingWithoutGate, pupilWithoutCard
        case substituteInCombinedClass, lateQuarantine, remoteDays, prolongation, earlyEnd, withdrawal, frostDay
        case cancelledDay, cancelledLesson
        case moveAtNoon, backdatedLeaver, cancelledOrder, partDayNote, pupilInNoSubgroup, cardLeftAtHome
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
        /// An order that takes effect at once puts a pupil into a class from a day; without a class he leaves.
        case order(Shape, pupil: Int, to: Int?, from: Int)
        case cancelOrder(Shape)
        /// A parent says that a pupil will miss a day from its second lesson on. He stays all the same.
        case note(pupil: Int, day: Int)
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
    private(set) var takesPart: [[Bool]]
    /// A class whose two subgroups each have a third lesson on one day. Its first pupil is in the second subgroup.
    private(set) var divided: (schoolClass: Int, days: [Int])?
    /// Whether the divided class's other pupil is in the first subgroup, and not in none.
    private(set) var isEverybodyPlaced: Bool = false
    /// A pupil who comes without his card on one day, and gets a mark in the first lesson.
    private(set) var cardAtHome: (pupil: Int, day: Int)?
    private(set) var classesWithoutTimetable: [Int] = []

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
        sortSteps()
        addPupilsShapes(using: &dice)
        sortSteps()
    }

    private mutating func sortSteps() {
        steps = steps.enumerated().sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
    }

    /// Gives each shape a pupil of its own, on a day that no period or cancellation touches. A shape that finds none is left out.
    private mutating func addPupilsShapes(using dice: inout SeededGenerator) {
        let model = DayModel(plan: self)
        var free: [(pupil: Int, day: Int)] = Self.pupils.flatMap { pupil in
            (0..<5).filter { model.isUntouched(Self.schoolClass(of: pupil), on: $0) }.map { (pupil: pupil, day: $0) }
        }.shuffled(using: &dice)
        func take(_ fits: (_ pupil: Int, _ day: Int) -> Bool) -> (pupil: Int, day: Int)? {
            guard let found = free.first(where: fits) else { return nil }
            free.removeAll { $0.pupil == found.pupil }
            return found
        }
        func isUntouched(_ pupil: Int, _ day: Int) -> Bool { day >= 0 && model.isUntouched(Self.schoolClass(of: pupil), on: day) }
        let (gateless, isLater) = (classesWithoutGate, dice.chance(50))
        func nextClass(_ pupil: Int, _ day: Int) -> Int? {
            let own: Int = Self.schoolClass(of: pupil)
            return Self.classes.first {
                $0 != own && model.isUntouched($0, on: day) && gateless.contains($0) == gateless.contains(own)
                    && (model.plan.shift(of: $0, on: day) > model.plan.shift(of: own, on: day)) == isLater
            }
        }
        let mover: (pupil: Int, day: Int)? = take { nextClass($0, $1) != nil }
        if let (pupil, day) = mover {
            takesPart[pupil][day] = true
            add(.moveAtNoon, at: Moment(day, 12), .order(.moveAtNoon, pupil: pupil, to: nextClass(pupil, day), from: day))
        }
        if let (pupil, day) = take({ isUntouched($0, $1 - 1) }) {
            takesPart[pupil][day - 1] = true
            add(.backdatedLeaver, at: Moment(day, 7), .order(.backdatedLeaver, pupil: pupil, to: nil, from: day - 1))
        }
        if let (pupil, day) = take({ isUntouched($0, $1 + 1) }) {
            takesPart[pupil][day] = true
            add(.cancelledOrder, at: Moment(day, 18), .order(.cancelledOrder, pupil: pupil, to: nil, from: day))
            add(.cancelledOrder, at: Moment(day, 21), .cancelOrder(.cancelledOrder))
        }
        // The first grade gets no marks. An unwatched classmate's empty cell would count once the lesson has a mark.
        cardAtHome = take { pupil, day in pupil > 1 && model.isWatched(pupil) && model.isWatched(pupil ^ 1) && day != mover?.day }
        if let (pupil, day) = cardAtHome { takesPart[pupil][day] = true }
        if let (pupil, day) = dice.chance(50) ? mover : take({ _, _ in true }) {
            takesPart[pupil][day] = true
            add(.partDayNote, at: Moment(day - 1, 17), .note(pupil: pupil, day: day))
        }
        guard let (pupil, day) = take({ pupil, day in pupil % 2 == 1 && (0..<day).contains { isUntouched(pupil, $0) } }) else { return }
        divided = (Self.schoolClass(of: pupil), (0..<day).filter { isUntouched(pupil, $0) }.suffix(1) + [day])
    }

    private mutating func add(_ shape: Shape, at moment: Moment, _ act: Act) { steps.append(Step(shape: shape, at: moment, act: act)) }

    private mutating func enter(_ shape: Shape, at moment: Moment, _ period: Period) { add(shape, at: moment, .enter(shape, period)) }

    /// Returns the class in which a pupil begins the week.
    static func schoolClass(of pupil: Int) -> Int { pupil / 2 }

    func shift(of schoolClass: Int, on day: Int) -> Int {
        lateClasses.contains(schoolClass) || lateOnce?.schoolClass == schoolClass && lateOnce?.day == day % 7 ? 2 : 1
    }

    /// Whether the weekly timetable has lessons for a class on a day.
    func isInTimetable(_ schoolClass: Int, on day: Int) -> Bool {
        !classesWithoutTimetable.contains(schoolClass) && day % 7 < (sixDayClasses.contains(schoolClass) ? 6 : 5)
    }

    /// Returns the same buildings and cards with one shift and an empty week, in which only some classes have a timetable.
    func withTimetable(onlyFor listed: [Int]) -> DayPlan {
        var plain: DayPlan = self
        (plain.steps, plain.lateClasses, plain.lateOnce, plain.divided, plain.cardAtHome) = ([], [], nil, nil, nil)
        plain.classesWithoutTimetable = Self.classes.filter { !listed.contains($0) }
        return plain
    }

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
        case .pupilInNoSubgroup: plain.isEverybodyPlaced = true
        case .cardLeftAtHome: plain.cardAtHome = nil
        default: break
        }
        return plain
    }
}
