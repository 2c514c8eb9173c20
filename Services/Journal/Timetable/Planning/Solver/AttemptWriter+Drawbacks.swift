import Foundation

/// The limits that keep a class from gaining a ``PupilDrawback``. An accepted drawback may stay unless the attempt mends it.
extension AttemptWriter {
    /// Returns the fewest lessons that each day of some pupils must keep; nil if their days may change freely.
    ///
    /// FET has no rule «not the last lesson». But a lesson is not the last if it stands before an hour that must be filled.
    ///
    /// - Parameter slack: how many lessons a day may lose, if its mathematics is early enough for that.
    func floors(of days: [[Int]], with counted: [Int], shortest: Int, slack: Int) -> [Int]? {
        let mathematics: Set<Int> = acceptedSlots(of: counted.filter { has($0) { $0.core == .mathematics } })
        guard !mathematics.isEmpty, counted.allSatisfy({ attempt.accepted[$0] != nil }) else { return nil }
        let taken: Set<Int> = acceptedSlots(of: counted)
        return days.map { day in
            let needed: Int = day.lastIndex(where: mathematics.contains).map { $0 + 2 } ?? 0
            let length: Int = day.count(where: taken.contains)
            return min(length, max(length - slack, needed, shortest))
        }
    }

    /// Bars mathematics from the hours with which some pupils' days may end.
    mutating func barMathematics(among counted: [Int], from late: Set<Int>) {
        for member in counted where attempt.free.contains(member) && has(member, where: { $0.core == .mathematics }) {
            var slots: Set<Int> = Set(late.map { $0 + 1 - activities[member].length })
            if let accepted = attempt.accepted[member], !mends(.mathematicsLast, of: member) { slots.remove(accepted) }
            barred[member, default: []].formUnion(slots)
        }
    }

    /// Keeps mathematics and Russian out of the hour after sport, and the lessons of a two-hour subject off adjacent days.
    mutating func writeOrder(of own: WeekResources.ClassActivities) {
        for orders in own.tracks.map({ sportAndCore(among: competing($0.counted)) }).withoutRepeats where !orders.contains([]) {
            file.keep(orders[1], fromFollowing: orders[0])
        }
        for pair in own.subjects where pair.count == 2 && hours(of: pair) == 2 && has(pair[0], where: { _ in true }) { separateDays(pair) }
    }

    /// Whether an activity has a lesson of some kind that counts.
    private func has(_ member: Int, where isMeant: (SchoolWeek.Lesson) -> Bool) -> Bool {
        activities[member].lessons.contains { activities.index.week.lessons[$0].counts && isMeant(activities.index.week.lessons[$0]) }
    }

    private func mends(_ kind: PupilDrawback.Kind, of member: Int) -> Bool {
        attempt.mended.contains { $0.kind == kind && $0.lessons.contains(where: activities[member].lessons.contains) }
    }

    /// Returns two lists: the sport that nothing of the second list may follow, and the lessons of mathematics and Russian.
    private func sportAndCore(among members: [Int]) -> [[Int]] {
        let sport: [Int] = members.filter { has($0, where: \.isSport) }
        let core: [Int] = members.filter { !sport.contains($0) && has($0) { $0.core != nil } }
        let guarded: [Int] = sport.filter { member in
            guard let next = attempt.accepted[member].map({ $0 + activities[member].length }), next % grid.width > 0,
                let follower = core.first(where: { attempt.accepted[$0] == next })
            else { return true }
            return mends(.sportBeforeCore, of: member) && !attempt.free.isDisjoint(with: [member, follower])
        }
        return [guarded, core]
    }

    private mutating func separateDays(_ pair: [Int]) {
        let free: [Int] = pair.filter(attempt.free.contains)
        let accepted: [Int] = pair.compactMap { acceptedWeekdays[$0] }
        guard !free.isEmpty, accepted.count < 2 || abs(accepted[0] - accepted[1]) > 1 || mends(.adjacentDays, of: pair[0]) else { return }
        if let fixed = pair.first(where: { !free.contains($0) }) {
            guard let weekday = acceptedWeekdays[fixed] else { return }
            let near: Set<Int> = shown.filter { abs(grid.weekday(of: $0) - weekday) <= 1 }
            return barred[free[0], default: []].formUnion(near)
        }
        let weekdays: [Int] = grid.days(of: shown).map { grid.weekday(of: $0[0]) }
        let adjacent: [Int] = weekdays.filter { weekdays.contains($0 + 1) }
        guard weekdays.count > 2 else { return }
        if adjacent.count == weekdays.count - 1 {
            return file.spreadOverDays(pair, weight: accepted.count < 2 ? Self.preference : 100, distance: 2)
        }
        // FET takes the days of its file for consecutive, so its own rule would separate Monday from Wednesday.
        for first in adjacent {
            let slots: [Int] = usableSlots(of: pair).filter { (first...first + 1).contains(grid.weekday(of: $0)) }.sorted()
            limit(pair, in: slots, to: 1, isNew: true)
        }
    }
}
