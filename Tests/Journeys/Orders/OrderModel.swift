import Support

/// What orders mean for a school of two classes, written apart from the services. Days are counted from today.
struct OrderModel: Sendable {
    enum Home: CaseIterable { case first, second, otherSchool }

    enum Order: Hashable {
        /// A pupil moves to a class from a day; without a class he leaves.
        case move(pupil: Int, to: Home?, from: Int)
        case endFathersRights(from: Int)
        case handOverLoad(from: Int)
    }

    enum Fact: Hashable {
        case place(service: String, pupil: Int, day: Int, Home)
        case inSubgroup(service: String, pupil: Int, day: Int)
        case inClub(service: String, pupil: Int, day: Int)
        case teachesToday(service: String, isSuccessor: Bool)
        case announcedLesson(day: Int, isBySuccessor: Bool)
        case fatherHasRights(service: String, day: Int)
        case lunch(pupil: Int, day: Int, Home, hasAllergy: Bool)
        case knownAtGate(pupil: Int)
        case mayLeaveEarly
    }

    static let pupils: Range<Int> = 0..<3
    static let days: ClosedRange<Int> = -4...6
    static let services: [String] = ["identity", "ledger", "canteen", "access", "journal", "notifier"]
    static let servicesWithGroups: [String] = ["access", "journal", "notifier"]
    /// The father has cancelled his son's lunch on this day, and permitted him to leave early.
    static let fathersDay: Int = 4

    /// The orders that are not cancelled. No two concern the same person.
    var orders: [Order] = []

    /// Returns orders about three of the five people, each dated back, today or ahead.
    static func someOrders(using dice: inout SeededGenerator) -> [Order] {
        func day() -> Int { [-3, 0, 3][dice.below(3)] }
        let moves: [Order] = pupils.map { .move(pupil: $0, to: dice.chance(60) ? nil : .second, from: day()) }
        let others: [Order] = [.endFathersRights(from: day()), .handOverLoad(from: day())] + moves.dropFirst()
        // The first pupil has the bookings and contracts, so he is always among them.
        return ([moves[0]] + others.shuffled(using: &dice).prefix(2)).shuffled(using: &dice)
    }

    func home(of pupil: Int, on day: Int) -> Home? {
        for case .move(pupil, let home, let from) in orders where from <= day { return home }
        return .first
    }

    var facts: Set<Fact> {
        var facts: Set<Fact> = Set(Self.days.flatMap { places(on: $0) + adults(on: $0) })
        for pupil in Self.pupils {
            // All three came in this morning, so they finish the day in their first class.
            facts.formUnion([.knownAtGate(pupil: pupil), .lunch(pupil: pupil, day: 0, .first, hasAllergy: pupil == 0)])
            for day in 1...Self.days.upperBound {
                guard let home = home(of: pupil, on: day), home != .otherSchool else { continue }
                if pupil == 0, day == Self.fathersDay, fatherHasRights(on: day) { continue }
                facts.insert(.lunch(pupil: pupil, day: day, home, hasAllergy: pupil == 0))
            }
        }
        // A permission to leave early is given for one class.
        if fatherHasRights(on: Self.fathersDay), home(of: 0, on: Self.fathersDay) == .first { facts.insert(.mayLeaveEarly) }
        return facts
    }

    private func isAtSchool(_ pupil: Int, on day: Int) -> Bool { [.first, .second].contains(home(of: pupil, on: day)) }

    private func fatherHasRights(on day: Int) -> Bool {
        for case .endFathersRights(let from) in orders where from <= day { return false }
        return true
    }

    private func places(on day: Int) -> [Fact] {
        Self.pupils.flatMap { pupil -> [Fact] in
            guard let home = home(of: pupil, on: day) else { return [] }
            let places: [Fact] = Self.services.map { .place(service: $0, pupil: pupil, day: day, home) }
            let subgroup: [Fact] = Self.servicesWithGroups.map { .inSubgroup(service: $0, pupil: pupil, day: day) }
            let club: [Fact] = Self.servicesWithGroups.map { .inClub(service: $0, pupil: pupil, day: day) }
            return places + (home == .first ? subgroup : []) + (isAtSchool(pupil, on: day) ? club : [])
        }
    }

    private func adults(on day: Int) -> [Fact] {
        // Rights and announced lessons concern only today and later days.
        guard day >= 0 else { return [] }
        var isSuccessor: Bool = false
        for case .handOverLoad(let from) in orders where from <= day { isSuccessor = true }
        let teachers: [Fact] = day == 0 ? Self.servicesWithGroups.map { .teachesToday(service: $0, isSuccessor: isSuccessor) } : []
        let father: [Fact] = fatherHasRights(on: day) ? Self.services.map { .fatherHasRights(service: $0, day: day) } : []
        return [.announcedLesson(day: day, isBySuccessor: isSuccessor)] + teachers + father
    }
}
