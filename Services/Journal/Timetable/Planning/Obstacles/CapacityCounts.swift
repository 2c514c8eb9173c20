import Foundation

/// Finds the obstacles that a plain count shows: more lessons than a class, a day, a teacher or a room can hold.
struct CapacityCounts {
    private typealias Bundle = WeekSupply.Bundle

    let supply: WeekSupply
    /// Once it is spent, a load is counted only as a whole, and a choice of rooms only with the lessons that have just that choice.
    let steps: StepBudget

    private var index: WeekIndex { supply.index }

    var obstacles: [WeekObstacle] {
        // A class without bells is one obstacle, and not one for each of its lessons.
        let silent: Set<UUID> = Set(supply.classes.filter { $0.available == 0 }.map(\.schoolClass.id))
        let movable: [Bundle] = supply.bundles.filter { !$0.isPinned && silent.isDisjoint(with: $0.classes) }
        let homeless: [WeekObstacle] = movable.filter(\.open.isEmpty).map {
            WeekObstacle(kind: .noHour, classes: $0.classes, lessons: $0.lessons).blaming(Self.blocks([$0]))
        }
        let placeable: [Bundle] = supply.bundles.filter { !$0.spans.isEmpty }
        return [supply.classes.flatMap(ofClass), homeless, movable.compactMap(clash), teachers(placeable), rooms(placeable)].flatMap(\.self)
    }

    private static func blocks(_ bundles: [Bundle]) -> [SchoolWeek.Block] { bundles.flatMap { $0.closed.values.joined() } }

    private func ofClass(_ capacity: WeekSupply.ClassCapacity) -> [WeekObstacle] {
        let id: UUID = capacity.schoolClass.id
        let own: [Bundle] = supply.bundlesOfClass[id] ?? []
        guard own.contains(where: { !$0.isPinned }) else { return [] }
        guard capacity.needed <= capacity.available else {
            return [WeekObstacle(kind: .classOverfull, classes: [id], needed: capacity.needed, available: capacity.available)]
        }
        var found: [WeekObstacle] = []
        var offered: [Int: Int] = [:]
        let counted: [(lesson: Int, bundle: Bundle)] = own.flatMap { bundle in
            bundle.lessons.filter { index[$0].counts && index[$0].classes.contains(id) }.map { ($0, bundle) }
        }
        for (_, subject) in Dictionary(grouping: counted, by: { index.subjects[$0.lesson] }).sorted(by: { $0.key < $1.key }) {
            for (group, course) in Dictionary(grouping: subject, by: { index[$0.lesson].group }).sorted(by: { $0.key < $1.key }) {
                let isWhole: Bool = index[course[0].lesson].division == nil
                let attended: [SchoolWeek.Lesson] = subject.map { index[$0.lesson] }
                    .filter { isWhole || $0.division == nil || $0.group == group }
                let spread: Int = WeekIndex.dailyShare(of: attended.map(\.length).reduce(0, +), in: capacity.schoolClass)
                let daily: Int = max(spread, attended.contains(where: \.mayDouble) ? 2 : 1)
                let days: Set<Int> = Set(course.flatMap { $0.bundle.open.keys.map { $0.weekday } })
                for day in days { offered[day, default: 0] += daily * (attended.map(\.length).max() ?? 1) }
                let needed: Int = (course.count + daily - 1) / daily
                guard !days.isEmpty, needed > days.count, course.contains(where: { !$0.bundle.isPinned }) else { continue }
                let first: Bundle = course[0].bundle
                found.append(
                    WeekObstacle(kind: .tooFewDays, classes: first.classes, lessons: first.lessons, needed: needed, available: days.count)
                        .blaming(Self.blocks(course.map(\.bundle)).filter { !days.contains($0.span.weekday) }))
            }
        }
        for day in capacity.limits.keys.sorted() {
            // A day on which nobody comes is named by its hours.
            guard let most = offered[day], most < capacity.fewest(on: day) else { continue }
            let absent: [Bundle] = own.filter { !$0.open.keys.contains { $0.weekday == day } }
            found.append(
                WeekObstacle(kind: .dayUnfilled, classes: [id], weekday: day, needed: capacity.fewest(on: day), available: most)
                    .blaming(Self.blocks(absent).filter { $0.span.weekday == day }))
        }
        return found
    }

    /// Finds two lessons of a bundle that need the same teacher, room or pupils.
    private func clash(in bundle: Bundle) -> WeekObstacle? {
        for (place, first) in bundle.lessons.enumerated() {
            for second in bundle.lessons[(place + 1)...] {
                let one: SchoolWeek.Lesson = index[first]
                let other: SchoolWeek.Lesson = index[second]
                var found: WeekObstacle = WeekObstacle(kind: .tiedClash, classes: bundle.classes, lessons: [first, second])
                if one.meeting == nil || one.meeting != other.meeting {
                    found.teacher = one.teachers.first(where: other.teachers.contains)
                    if one.roomChoices == other.roomChoices, seats(one.roomChoices) == 1 { found.rooms = one.roomChoices }
                }
                if found.teacher != nil || !found.rooms.isEmpty || index.week.sharePupils(one, other) { return found }
            }
        }
        return nil
    }

    private func seats(_ rooms: [String]) -> Int { Set(rooms).map { index.week.roomCapacities[$0] ?? 1 }.reduce(0, +) }

    private func teachers(_ bundles: [Bundle]) -> [WeekObstacle] {
        var loads: [UUID: [(bundle: Bundle, hours: Int)]] = [:]
        for bundle in bundles {
            let lengths: [(UUID, Int)] = bundle.lessons.flatMap { lesson in index[lesson].teachers.map { ($0, index[lesson].length) } }
            for (teacher, hours) in Dictionary(lengths, uniquingKeysWith: max) { loads[teacher, default: []].append((bundle, hours)) }
        }
        return loads.sorted { $0.key < $1.key }.compactMap { teacher, load in
            shortage(WeekObstacle(kind: .teacherOverfull, teacher: teacher), of: load, seats: 1)
        }
    }

    private func rooms(_ bundles: [Bundle]) -> [WeekObstacle] {
        var loads: [Set<String>: [(bundle: Bundle, hours: Int)]] = [:]
        for bundle in bundles {
            var meetings: Set<Int> = []
            for lesson in bundle.lessons.map({ index[$0] }) where lesson.meeting.map({ meetings.insert($0).inserted }) ?? true {
                let pinned: [String] = lesson.pinned?.rooms ?? []
                loads[Set(pinned.isEmpty ? lesson.roomChoices : pinned), default: []].append((bundle, lesson.length))
            }
        }
        loads[[]] = nil
        return loads.keys.map { $0.sorted() }.sorted { $0.lexicographicallyPrecedes($1) }.compactMap { rooms in
            let choice: Set<String> = Set(rooms)
            let load: [(bundle: Bundle, hours: Int)] =
                steps.isSpent ? loads[choice] ?? [] : loads.filter { $0.key.isSubset(of: choice) }.flatMap(\.value)
            steps.spend(loads.count)
            return shortage(WeekObstacle(kind: .roomsOverfull, rooms: rooms), of: load, seats: seats(rooms))
        }
    }

    /// Completes an obstacle if a load does not fit its hours: as a whole, or in a part that is confined to fewer, such as a shift's.
    private func shortage(_ obstacle: WeekObstacle, of load: [(bundle: Bundle, hours: Int)], seats: Int) -> WeekObstacle? {
        let movable: [Bundle] = load.map(\.bundle).filter { !$0.isPinned }.sorted { $0.lessons[0] < $1.lessons[0] }
        guard !movable.isEmpty else { return nil }
        var tried: Set<Set<SchoolWeek.Span>> = []
        for spans in [Set(load.flatMap(\.bundle.spans))] + movable.map(\.spans) where tried.insert(spans).inserted {
            if tried.count > 1, steps.isSpent { break }
            steps.spend(load.count * spans.count)
            let confined: [(bundle: Bundle, hours: Int)] = load.filter { $0.bundle.spans.isSubset(of: spans) }
            var found: WeekObstacle = obstacle
            found.needed = confined.map(\.hours).reduce(0, +)
            found.available = seats * SchoolWeek.Span.mostDisjoint(spans)
            guard found.needed > found.available else { continue }
            found.classes = Set(confined.flatMap(\.bundle.classes)).sorted()
            // A wish for an hour that another of these lessons can use takes nothing away.
            let lost: [SchoolWeek.Block] = confined.flatMap { one, _ in
                one.closed.filter { hour, _ in index.home(of: one.lessons[0])?.span(of: hour).map(spans.contains) != true }.values.joined()
            }
            return found.blaming(lost)
        }
        return nil
    }
}
