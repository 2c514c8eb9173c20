/// Two trips of a class, by the rules as parents would state them (PO-1 to PO-3). It uses nothing of the product.
///
/// Days count from Monday, times are minutes from midnight, and sums are roubles.
struct TripModel: Sendable {
    static let children: Range<Int> = 0..<5
    static let days: [Int] = [1, 2, 3]
    static let lessons: [Int: Range<Int>] = [1: 540..<585, 2: 630..<675]
    /// When each child tries to go out, both before the lessons are over.
    static let exits: [Int] = [550, 600]

    enum Parent: CaseIterable { case mother, father }

    struct Trip: Sendable {
        var day: Int
        let hours: Range<Int>
        var price: Int
        let cancelsMeals: Bool
        var place: String = "Планетарий"
        var terms = 1
        var isCancelled = false
        var answers: [Int: [Parent: Bool]] = [:]
        var withdrawnLate: Set<Int> = []

        /// New terms void a yes, never a no.
        mutating func askAgain() {
            terms += 1
            answers = answers.mapValues { $0.filter { !$0.value } }.filter { !$0.value.isEmpty }
        }

        func standing(of child: Int) -> String {
            answers[child].map { $0.values.contains(false) ? "refused" : "agreed" } ?? "silent"
        }
    }

    enum Act: Sendable {
        case answer(trip: Int, child: Int, Parent, isYes: Bool)
        case change(trip: Int, day: Int, price: Int)
        case reword(trip: Int, isCorrection: Bool)
        case cancel(trip: Int)
        case moveToOtherSchool(child: Int)
        case passDeadline
        /// Enough for both trips.
        case payIn(child: Int, roubles: Int)
        case noteAllAbsent(day: Int, lesson: Int)
    }

    /// Something that a service shows.
    enum Fact: Hashable, Sendable {
        case consent(trip: Int, child: Int, standing: String, isPaid: Bool)
        case balance(child: Int, kopecks: Int)
        case absence(child: Int, day: Int, lesson: Int, state: String)
        case lunch(child: Int, day: Int)
        case gate(child: Int, day: Int, time: Int, opens: Bool)
    }

    private(set) var trips: [Trip]
    private(set) var inClass: [Int] = Array(children)
    /// How often a family has come to owe a price. Ledger may skip one that was over before it heard of it.
    private(set) var mostCharges = 0
    private var isLate = false
    private var paidIn: [Int: Int] = [:]
    private var absences: [(child: Int, day: Int, lesson: Int)] = []

    init(trips: [Trip]) { self.trips = trips }

    /// - Returns: false if the act is refused.
    mutating func apply(_ act: Act) -> Bool {
        switch act {
        case .answer(let trip, let child, let parent, let isYes): return answer(isYes, trip, child, parent)
        case .change(let trip, let day, let price):
            if day != trips[trip].day || price > trips[trip].price { trips[trip].askAgain() }
            trips[trip].day = day
            trips[trip].price = price
        case .reword(let trip, let isCorrection):
            trips[trip].place += ", вход со двора"
            if !isCorrection { trips[trip].askAgain() }
        case .cancel(let trip): trips[trip].isCancelled = true
        case .moveToOtherSchool(let child): inClass.removeAll { $0 == child }
        case .passDeadline: isLate = true
        case .payIn(let child, let roubles): paidIn[child, default: 0] += roubles
        case .noteAllAbsent(let day, let lesson): absences += inClass.map { ($0, day, lesson) }
        }
        return true
    }

    private mutating func answer(_ isYes: Bool, _ trip: Int, _ child: Int, _ parent: Parent) -> Bool {
        let before: Trip = trips[trip]
        guard inClass.contains(child), !before.isCancelled else { return false }
        if isLate, isYes { return before.answers[child]?[parent] == true }
        trips[trip].answers[child, default: [:]][parent] = isYes
        if isLate, goes(child, on: before) { trips[trip].withdrawnLate.insert(child) }
        if !goes(child, on: before), goes(child, on: trips[trip]) { mostCharges += 1 }
        return true
    }

    private func goes(_ child: Int, on trip: Trip) -> Bool {
        inClass.contains(child) && !trip.isCancelled && trip.standing(of: child) == "agreed"
    }

    private func hasPaid(_ child: Int, for trip: Trip) -> Bool {
        paidIn[child] != nil && !trip.isCancelled && (goes(child, on: trip) || trip.withdrawnLate.contains(child))
    }

    private func trip(of child: Int, on day: Int) -> Trip? { trips.first { $0.day == day && goes(child, on: $0) } }

    var facts: Set<Fact> {
        var facts: Set<Fact> = []
        for (number, trip) in trips.enumerated() where !trip.isCancelled {
            for child in inClass {
                let isPaid: Bool = hasPaid(child, for: trip)
                facts.insert(.consent(trip: number, child: child, standing: trip.standing(of: child), isPaid: isPaid))
            }
        }
        for child in Self.children {
            let spent: Int = trips.filter { hasPaid(child, for: $0) }.map(\.price).reduce(0, +)
            facts.insert(.balance(child: child, kopecks: (paidIn[child, default: 0] - spent) * 100))
            for day in Self.days {
                let own: Trip? = trip(of: child, on: day)
                if own?.cancelsMeals != true { facts.insert(.lunch(child: child, day: day)) }
                for time in Self.exits where inClass.contains(child) {
                    facts.insert(.gate(child: child, day: day, time: time, opens: own?.hours.contains(time) == true))
                }
            }
        }
        for (child, day, lesson) in absences {
            let isExcused: Bool = trip(of: child, on: day)?.hours.overlaps(Self.lessons[lesson] ?? 0..<0) == true
            facts.insert(.absence(child: child, day: day, lesson: lesson, state: isExcused ? "excused" : "absent"))
        }
        return facts
    }
}
