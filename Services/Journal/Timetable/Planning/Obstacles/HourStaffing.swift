import Foundation

/// Finds the hours that some classes must fill, and at which their free teachers cannot take them all.
struct HourStaffing {
    /// An hour at which a class must have a lesson.
    private struct Need {
        let schoolClass: UUID
        let hour: SchoolWeek.Hour
        let span: SchoolWeek.Span
        /// The teachers of each lesson that it can have then.
        let teams: Set<Set<UUID>>
        /// The blocks that keep its other lessons from this hour.
        let blocks: [SchoolWeek.Block]
    }

    let supply: WeekSupply
    let steps: StepBudget

    /// One obstacle for all hours of a day that fail in the same way.
    var obstacles: [WeekObstacle] {
        let needs: [Need] = supply.classes.flatMap(needs(of:))
        let moments: Set<SchoolWeek.Span> = Set(
            needs.map { SchoolWeek.Span(weekday: $0.span.weekday, starts: $0.span.starts, ends: $0.span.starts + 1) })
        var solved: [[Set<Set<UUID>>]: TeamMatching.Shortage?] = [:]
        var found: [WeekObstacle] = []
        var numbers: [WeekObstacle: Set<Int>] = [:]
        for moment in moments.sorted(by: { ($0.weekday, $0.starts) < ($1.weekday, $1.starts) }) {
            let running: [Need] = needs.filter { $0.span.overlaps(moment) }
            let teams: [Set<Set<UUID>>] = running.map(\.teams)
            let shortage: TeamMatching.Shortage? = solved[teams] ?? TeamMatching(teams, steps: steps).shortage
            solved.updateValue(shortage, forKey: teams)
            guard let shortage else { continue }
            let short: [Need] = shortage.classes.map { running[$0] }
            let obstacle: WeekObstacle = WeekObstacle(
                kind: .hourUnstaffed, classes: short.map(\.schoolClass), weekday: moment.weekday, needed: short.count,
                available: shortage.served
            ).blaming(short.flatMap(\.blocks))
            if numbers[obstacle] == nil { found.append(obstacle) }
            numbers[obstacle, default: []].formUnion(short.prefix(1).map(\.hour.number))
        }
        return found.map { obstacle in
            var dated: WeekObstacle = obstacle
            dated.numbers = numbers[obstacle]?.sorted() ?? []
            return dated
        }
    }

    private func needs(of capacity: WeekSupply.ClassCapacity) -> [Need] {
        let id: UUID = capacity.schoolClass.id
        let own: [WeekSupply.Bundle] = supply.bundlesOfClass[id] ?? []
        let pinned: [SchoolWeek.Hour] = own.filter(\.isPinned).flatMap(\.open.keys)
        let days: [Int] = own.allSatisfy(\.isPinned) ? [] : Array(capacity.limits.keys)
        let required: [SchoolWeek.Hour] = days.flatMap { day in
            capacity.firstHours(capacity.fewest(on: day) - (capacity.earlyDays.contains(day) ? 1 : 0), on: day)
        }
        return Set(required + pinned).sorted().compactMap { hour in
            guard let span = capacity.schoolClass.span(of: hour) else { return nil }
            let choices: [WeekSupply.Bundle] = pinned.contains(hour) ? own.filter(\.isPinned) : own
            // One of the classes of a joint lesson answers for its teachers: the one whose bells it follows.
            let teams: [Set<UUID>] = choices.compactMap { bundle in
                guard let team = bundle.open[hour], bundle.classes.count > 1 else { return bundle.open[hour] }
                guard supply.index[bundle.lessons[0]].classes.first == id else { return [] }
                let alongside: [Int] = bundle.lessons.filter { supply.index.home(of: $0)?.span(of: hour) == span }
                return team.intersection(alongside.flatMap { supply.index[$0].teachers })
            }
            guard !teams.contains([]) else { return nil }
            let blocks: [SchoolWeek.Block] = choices.flatMap { $0.open[hour] == nil ? $0.closed[hour] ?? [] : [] }
            return Need(schoolClass: id, hour: hour, span: span, teams: Set(teams), blocks: blocks)
        }
    }
}
