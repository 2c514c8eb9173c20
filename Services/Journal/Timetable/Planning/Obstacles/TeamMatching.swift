import Foundation

/// Finds how many classes can have a lesson at once, if each needs one of its teams of teachers and a teacher serves one class.
///
/// With one teacher in every team this is a bipartite matching. A divided lesson needs several, which makes it set packing: the
/// classes are matched to the teams' first teachers, and the search branches wherever two chosen teams overlap.
struct TeamMatching {
    /// Classes that compete for too few teachers.
    struct Shortage: Equatable {
        /// Their indices. Without any one of them, fewer would be left without a lesson.
        let classes: [Int]
        /// How many of them can have a lesson at most.
        let served: Int
    }

    /// The sorted numbers of some teachers.
    private typealias Team = [Int]

    /// The most branchings of one search. Beyond them a branch counts with its upper bound, so a shortage may be missed but not invented.
    private static let branchings: Int = 100

    private let choices: [[Team]]
    private let teacherCount: Int
    /// Once it is spent, no search branches, and a shortage may name more classes than compete.
    private let steps: StepBudget

    /// Takes the teams of each class, of which none may be empty.
    init(_ teams: [Set<Set<UUID>>], steps: StepBudget = StepBudget()) {
        self.steps = steps
        let numbers: [UUID: Int] = Dictionary(zip(Set(teams.joined().joined()).sorted(), 0...)) { first, _ in first }
        teacherCount = numbers.count
        choices = teams.map { own in
            let numbered: [Team] = own.map { $0.compactMap { numbers[$0] }.sorted() }
            return numbered.sorted { $0.count == $1.count ? $0.lexicographicallyPrecedes($1) : $0.count < $1.count }
        }
    }

    /// Nil if every class can have a lesson.
    var shortage: Shortage? {
        var classes: [Int] = Array(choices.indices)
        let missing: Int = unserved(among: classes)
        guard missing > 0 else { return nil }
        for left in choices.indices where !steps.isSpent {
            let rest: [Int] = classes.filter { $0 != left }
            if unserved(among: rest) >= missing { classes = rest }
        }
        return Shortage(classes: classes, served: classes.count - missing)
    }

    private func unserved(among classes: [Int]) -> Int {
        var budget: Int = Self.branchings
        var best: Int = 0
        func search(_ choices: [[Team]]) {
            steps.spend(choices.reduce(teacherCount) { $0 + $1.count })
            let chosen: [Team] = matching(choices)
            guard chosen.count > best else { return }
            var uses: [Int] = Array(repeating: 0, count: teacherCount)
            for teacher in chosen.joined() { uses[teacher] += 1 }
            guard budget > 0, !steps.isSpent, let contested = chosen.first(where: { $0.count > 1 && $0.contains { uses[$0] > 1 } }) else {
                best = chosen.count
                return
            }
            budget -= 1
            search(choices.map { $0.filter { $0 == contested || !$0.contains(where: contested.contains) } })
            if chosen.count > best { search(choices.map { $0.filter { $0 != contested } }) }
        }
        search(classes.map { choices[$0] })
        return classes.count - best
    }

    /// Returns the teams of a maximum matching between classes and first teachers, found by augmenting paths.
    private func matching(_ choices: [[Team]]) -> [Team] {
        var taken: [(schoolClass: Int, team: Team)?] = Array(repeating: nil, count: teacherCount)
        var visitor: [Int?] = Array(repeating: nil, count: teacherCount)
        func seat(_ schoolClass: Int, for newcomer: Int) -> Bool {
            if schoolClass != newcomer { steps.spend(choices[schoolClass].count) }
            if let free = choices[schoolClass].first(where: { taken[$0[0]] == nil }) {
                taken[free[0]] = (schoolClass, free)
                return true
            }
            for team in choices[schoolClass] where visitor[team[0]] != newcomer {
                visitor[team[0]] = newcomer
                guard let holder = taken[team[0]], seat(holder.schoolClass, for: newcomer) else { continue }
                taken[team[0]] = (schoolClass, team)
                return true
            }
            return false
        }
        for schoolClass in choices.indices { _ = seat(schoolClass, for: schoolClass) }
        return taken.compactMap { $0?.team }
    }
}
