import Events
import Kernel

/// The arithmetic of a change of year: everybody who is there before it is in exactly one count.
struct YearTally: Codable, Sendable, Equatable {
    struct SchoolClass: Codable, Sendable, Equatable {
        let name: ClassName
        var before: Int = 0
        var after: Int = 0
    }

    private(set) var graduates: Int = 0
    /// How many pupils leave having finished a level of school, as after grade 9.
    private(set) var finished: Int = 0
    private(set) var leavers: Int = 0
    private(set) var promoted: Int = 0
    private(set) var conditional: Int = 0
    private(set) var repeating: Int = 0
    private(set) var awaiting: Int = 0
    private(set) var placed: Int = 0
    let firstGraders: Int
    let arrivals: Int
    private(set) var classes: [SchoolClass] = []

    var going: Int { graduates + finished + leavers }
    var staying: Int { promoted + conditional + repeating + awaiting + placed }
    var coming: Int { firstGraders + arrivals }
    var before: Int { going + staying }
    var after: Int { staying + coming }

    init(_ plan: YearPlan) {
        let newcomers = plan.arriving.map(\.className) + plan.enrolled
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
            case .graduates: graduates += 1
            case .leaves: if move.choice.reason == .finished { finished += 1 } else { leavers += 1 }
            }
        }
        classes = sizes.values.sorted { $0.name < $1.name }
    }
}
