import Foundation

/// A week's lessons as the activities that FET places, and the way back from their slots to a placement.
struct WeekActivities: Sendable {
    /// The lessons of one bundle that fill the same slots.
    struct Activity: Sendable {
        /// The lessons whose pupils it occupies.
        let lessons: [Int]
        /// Those of them whose teachers and rooms it occupies too: all, unless their classes have different slots.
        let taught: [Int]
        let classes: [UUID]
        let length: Int
        /// The slots at which it can begin.
        let starts: Set<Int>
        /// Those of them that no teacher's wish excludes.
        let wishedStarts: Set<Int>
        let pinned: Int?
    }

    let index: WeekIndex
    let grid: SlotGrid
    /// The slot of each hour of each class.
    let slots: [UUID: [SchoolWeek.Hour: Int]]
    /// The hour of each slot of each class.
    let hours: [UUID: [Int: SchoolWeek.Hour]]
    private(set) var all: [Activity] = []
    /// The activities that must begin together although their lengths differ.
    private(set) var ties: [[Int]] = []
    /// The lessons that FET cannot take: their classes have no slot in common, or no bell rings where they are pinned.
    private(set) var setAside: [Int] = []
    /// The places of the lessons that are pinned, tied to a pinned one or set aside.
    private(set) var fixed: WeekPlacement

    init(_ week: SchoolWeek) {
        index = WeekIndex(week)
        grid = SlotGrid(week.classes)
        slots = index.classes.mapValues(grid.slots(of:))
        hours = slots.mapValues { Dictionary($0.map { ($1, $0) }, uniquingKeysWith: min) }
        fixed = WeekPlacement(places: week.lessons.map(\.pinned))
        for bundle in week.bundles { add(bundle) }
    }

    subscript(activity: Int) -> Activity { all[activity] }

    /// Returns the slots that an activity fills if it begins at one.
    func filled(by activity: Int, from start: Int?) -> Range<Int> { start.map { $0..<$0 + all[activity].length } ?? 0..<0 }

    func span(of slot: Int, in schoolClass: UUID) -> SchoolWeek.Span? {
        hours[schoolClass]?[slot].flatMap { index.classes[schoolClass]?.span(of: $0) }
    }

    /// Returns where a placement has each activity; nil for one that cannot begin there.
    func starts(in placement: WeekPlacement) -> [Int?] {
        var found: [Int?] = all.map { activity in
            let own: [Int] = activity.lessons.compactMap { placement[$0].flatMap { slots[activity.classes[0]]?[$0.hour] } }
            return activity.pinned ?? own.first(where: activity.starts.contains)
        }
        for tie in ties {
            for member in tie { found[member] = found[tie[0]] }
        }
        return found
    }

    /// Returns the placement that the activities' slots mean, with rooms.
    func placement(_ starts: [Int?]) -> WeekPlacement {
        var found: WeekPlacement = fixed
        for case (let activity, let start?) in zip(all, starts) where activity.pinned == nil {
            for lesson in activity.lessons { found[lesson] = hours[activity.classes[0]]?[start].map { SchoolWeek.Place(hour: $0) } }
        }
        return RoomAllocation(found, index).placement
    }

    private mutating func add(_ bundle: [Int]) {
        let classes: [UUID] = bundle.flatMap { index[$0].classes }.withoutRepeats
        let length: Int = bundle.map { index[$0].length }.reduce(1, max)
        let own: [SchoolWeek.Hour: Int] = bundle.contains { index.home(of: $0) == nil } ? [:] : slots[classes[0]] ?? [:]
        let common: [SchoolWeek.Hour: Int] = own.filter { hour, slot in classes.allSatisfy { start(hour, of: $0, length: length) == slot } }
        var starts: Set<Int> = Set(common.values)
        var wished: Set<Int> = starts
        for lesson in bundle where index[lesson].teachers.contains(where: { index.blocks[$0] != nil }) {
            for (hour, slot) in common {
                let spans: [SchoolWeek.Span] = index.sittings(of: lesson, at: SchoolWeek.Place(hour: hour)).compactMap(\.span)
                for block in index[lesson].teachers.flatMap({ teacher in spans.flatMap { index.blocks(of: teacher, during: $0) } }) {
                    wished.remove(slot)
                    if !block.isWish { starts.remove(slot) }
                }
            }
        }
        let pin: SchoolWeek.Hour? = bundle.compactMap { index[$0].pinned?.hour }.first
        let isFree: Bool = pin == nil && !common.isEmpty
        if common.isEmpty || pin.map({ common[$0] == nil }) == true { setAside += bundle }
        for lesson in bundle where !isFree && fixed[lesson] == nil {
            fixed[lesson] = pin.map { SchoolWeek.Place(hour: $0) } ?? index[lesson].present
        }
        let first: Int = all.count
        for part in bundle.grouped(by: { [index[$0].length, fixed[$0]?.hour.weekday, fixed[$0]?.hour.number] }) {
            let length: Int = max(1, index[part[0]].length)
            func pinned(_ id: UUID) -> Int? { fixed[part[0]].flatMap { start($0.hour, of: id, length: length) } }
            for same in part.flatMap({ index[$0].classes }).withoutRepeats.grouped(by: pinned) where isFree || pinned(same[0]) != nil {
                let taught: [Int] = part.filter { index[$0].classes.prefix(1).contains(where: same.contains) }
                let activity: Activity = Activity(
                    lessons: part, taught: taught, classes: same, length: length, starts: starts, wishedStarts: wished,
                    pinned: pinned(same[0]))
                all.append(activity)
            }
        }
        if isFree, all.count > first + 1 { ties.append(Array(first..<all.count)) }
    }

    /// Returns the slot of an hour, if the class has bells for the whole lesson.
    private func start(_ hour: SchoolWeek.Hour, of schoolClass: UUID, length: Int) -> Int? {
        let last: SchoolWeek.Hour = SchoolWeek.Hour(weekday: hour.weekday, number: hour.number + length - 1)
        return slots[schoolClass]?[last] == nil ? nil : slots[schoolClass]?[hour]
    }
}
