import Events
import Kernel

/// The arithmetic of a change of year: everybody who is there before it is in exactly one count.
struct YearTally: Codable, Sendable, Equatable {
    struct SchoolClass: Codable, Sendable, Equatable {
        let name: ClassName
        var before = 0
        var after = 0
    }

    private(set) var graduates = 0
    /// How many pupils leave having finished a level of school, as after grade 9.
    private(set) var finished = 0
    private(set) var leavers = 0
    private(set) var promoted = 0
    private(set) var conditional = 0
    private(set) var repeating = 0
    private(set) var awaiting = 0
    private(set) var placed = 0
    let firstGraders: Int
    let arrivals: Int
    private(set) var classes: [SchoolClass] = []

    var going: Int { graduates + finished + leavers }
    var staying: Int { promoted + conditional + repeating + awaiting + placed }
    var coming: Int { firstGraders + arrivals }
    var before: Int { going + staying }
    var after: Int { staying + coming }

    init(_ plan: YearPlan) {
        let listed: [ExpectedPupil] = plan.arriving.filter { $0.personID.flatMap { plan.enrolled[$0] } == nil }
        let newcomers: [ClassName] = listed.map(\.className) + plan.enrolled.values
        firstGraders = newcomers.count { $0.grade == 1 }
        arrivals = newcomers.count { $0.grade > 1 }
        var sizes: [ClassName: SchoolClass] = [:]
        for name in newcomers + plan.moves.compactMap(\.to) { sizes[name, default: SchoolClass(name: name)].after += 1 }
        for move in plan.moves {
            sizes[move.from, default: SchoolClass(name: move.from)].before += 1
            switch move.decision {
            case .promoted: promoted += 1
            case .conditional: conditional += 1
            case .repeats: repeating += 1
            case .awaits: awaiting += 1
            case .placed: placed += 1
            case .leaves where move.choice.reason != .finished: leavers += 1
            // The grade tells the two apart, whichever kind of order says that he has finished it.
            case .graduates, .leaves: if plan.isHighest(move.from.grade) { graduates += 1 } else { finished += 1 }
            }
        }
        classes = sizes.values.sorted { $0.name < $1.name }
    }
}
