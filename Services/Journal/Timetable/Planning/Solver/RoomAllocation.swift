/// Gives each placed lesson one of its rooms by bipartite matching. A lesson keeps its present room where it can.
struct RoomAllocation {
    private let index: WeekIndex
    private let sittings: [[WeekIndex.Sitting]]
    /// The lessons whose rooms are not given.
    private let movable: Set<Int>
    private var occupants: [String: [Int]] = [:]
    private(set) var placement: WeekPlacement

    init(_ placed: WeekPlacement, _ index: WeekIndex) {
        self.index = index
        placement = placed
        let all: Range<Int> = index.week.lessons.indices
        sittings = all.map { index.sittings(of: $0, at: placed[$0]) }
        let waiting: [Int] = all.filter { placed[$0]?.rooms == [] && !index[$0].roomChoices.isEmpty }
        movable = Set(waiting)
        for lesson in all {
            for room in placed[lesson]?.rooms ?? [] { occupants[room, default: []].append(lesson) }
        }
        for lesson in waiting.filter({ index[$0].present?.hour == placed[$0]?.hour }) + waiting where placement[lesson]?.rooms == [] {
            var asked: Set<Int> = [lesson]
            // Without a free room it takes its first one, and the check names the clash.
            if !seat(lesson, asked: &asked) { put(lesson, into: index[lesson].roomChoices[0]) }
        }
    }

    /// Moves a lesson into a room other than its own, and moves another lesson out of that if need be.
    private mutating func seat(_ lesson: Int, asked: inout Set<Int>) -> Bool {
        let choices: [String] = index[lesson].roomChoices.filter { placement[lesson]?.rooms != [$0] }
        let rooms: [String] = (index[lesson].present?.rooms ?? []).filter(choices.contains) + choices
        if let free = rooms.first(where: { rivals(of: lesson, in: $0).isEmpty }) {
            put(lesson, into: free)
            return true
        }
        for room in choices {
            for rival in rivals(of: lesson, in: room) where movable.contains(rival) && asked.insert(rival).inserted {
                guard seat(rival, asked: &asked), rivals(of: lesson, in: room).isEmpty else { continue }
                put(lesson, into: room)
                return true
            }
        }
        return false
    }

    /// Returns the lessons that fill a room at some moment of a lesson; none if there is space.
    private func rivals(of lesson: Int, in room: String) -> [Int] {
        let others: [WeekIndex.Sitting] = (occupants[room] ?? [])
            .filter { index[lesson].meeting == nil || index[$0].meeting != index[lesson].meeting }
            .flatMap { sittings[$0] }.filter { sittings[lesson].contains(where: $0.overlaps) }
        for week in index.cycle where week.holds[lesson] {
            let held: [WeekIndex.Sitting] = others.filter { week.holds[$0.lesson] }
            if held.contains(where: { held.count(where: $0.overlaps) >= index.week.roomCapacities[room] ?? 1 }) {
                return held.map(\.lesson)
            }
        }
        return []
    }

    private mutating func put(_ lesson: Int, into room: String) {
        for old in placement[lesson]?.rooms ?? [] { occupants[old]?.removeAll { $0 == lesson } }
        occupants[room, default: []].append(lesson)
        placement[lesson]?.rooms = [room]
    }
}
