import Support

/// What a school's week of lunches must come to. It knows nothing of the services: days, classes and children are numbers, sums are roubles.
struct WeekModel: Sendable {
    /// Monday to Saturday.
    static let days = 0..<6
    static let children = 0..<6
    /// The price of a lunch in each of the two classes.
    static let prices = [80, 95]
    static let paidIn = 1000
    /// For each school day; it pays only for lunches with the class.
    static let subsidy = 60
    static let (mover, leaver, ill, subsidised) = (1, 2, 3, 4)

    enum Payment { case withClass, atTill }

    let holiday: Int
    let classesOnSaturday: Set<Int>
    /// The mover's first day in the second class.
    let moveDay: Int
    /// The first day on which the leaver is no longer a pupil.
    let leaveDay: Int
    let illDays: ClosedRange<Int>
    /// Whether the note of absence comes after the kitchen has begun to cook for its first day.
    let isNoteLate: Bool
    /// By day and child. One entry is one lunch paid once.
    private(set) var lunches: [[Int: Payment]] = Array(repeating: [:], count: days.count)

    init(using random: inout SeededGenerator) {
        holiday = 1 + random.below(4)
        classesOnSaturday = random.chance(50) ? [0, 1] : [1]
        moveDay = 1 + random.below(4)
        leaveDay = 1 + random.below(4)
        let firstIllDay = random.below(4)
        illDays = firstIllDay...(firstIllDay + 1)
        isNoteLate = random.chance(50)
    }

    func schoolClass(of child: Int, on day: Int) -> Int? {
        if child == Self.leaver, day >= leaveDay { return nil }
        return child >= 3 || child == Self.mover && day >= moveDay ? 1 : 0
    }

    func isSchoolDay(_ day: Int, for schoolClass: Int) -> Bool { day == 5 ? classesOnSaturday.contains(schoolClass) : day != holiday }

    func pupils(of schoolClass: Int, on day: Int) -> [Int] { Self.children.filter { self.schoolClass(of: $0, on: day) == schoolClass } }

    func portions(of schoolClass: Int, on day: Int) -> Int {
        guard isSchoolDay(day, for: schoolClass) else { return 0 }
        let isCancelled = illDays.contains(day) && !(isNoteLate && day == illDays.lowerBound)
        return pupils(of: schoolClass, on: day).count { $0 != Self.ill || !isCancelled }
    }

    /// The tutor's ticks may name children who are not in the class that day, as an outdated page does.
    mutating func confirm(_ ticked: [Int], of schoolClass: Int, on day: Int) {
        guard isSchoolDay(day, for: schoolClass) else { return }
        for child in pupils(of: schoolClass, on: day) where ticked.contains(child) && lunches[day][child] == nil {
            lunches[day][child] = .withClass
        }
    }

    /// A till that can ask its cashier sells no second lunch; one that cannot takes the place of the class's charge, unless the subsidy
    /// has paid for that. It has money on every school day.
    mutating func sell(to child: Int, on day: Int, canAsk: Bool) {
        if !canAsk && child != Self.subsidised || lunches[day][child] == nil { lunches[day][child] = .atTill }
    }

    func cost(of child: Int, on day: Int) -> Int {
        lunches[day][child] == nil ? 0 : schoolClass(of: child, on: day).map { Self.prices[$0] } ?? 0
    }

    func takings(on day: Int) -> Int { Self.children.reduce(0) { $0 + cost(of: $1, on: day) } }

    /// What the family itself has paid, without subsidies.
    func purchases(of child: Int) -> Int { Self.paidIn - balance(of: child) }

    /// What is left of the family's own money at the end of the week.
    func balance(of child: Int) -> Int {
        var own = Self.paidIn
        var subsidy = 0
        for day in Self.days {
            if child == Self.subsidised, isSchoolDay(day, for: 1) { subsidy += Self.subsidy }
            let covered = lunches[day][child] == .withClass ? min(subsidy, cost(of: child, on: day)) : 0
            subsidy -= covered
            own -= cost(of: child, on: day) - covered
        }
        return own
    }
}
