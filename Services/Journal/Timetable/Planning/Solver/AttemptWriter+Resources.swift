import Foundation

/// The rules about teachers and rooms.
extension AttemptWriter {
    /// Activities that follow the same bells in the same building.
    private struct Site {
        let members: [Int]
        let building: UUID?
        /// The slots that they could fill, in ascending order.
        let times: [(slot: Int, span: SchoolWeek.Span)]

        func has(_ slot: Int) -> Bool { times.contains { $0.slot == slot } }
    }

    mutating func write(_ exclusive: WeekResources.Exclusive) {
        let members: [Int] = competing(exclusive.members)
        guard !members.isEmpty else { return }
        var open: Set<Int> = usableSlots(of: members)
        if let teacher = exclusive.teacher, attempt.withShortDaysKept.contains(teacher), acceptedWindows(of: members, in: open) == 0 {
            let taken: Set<Int> = acceptedSlots(of: members)
            open = taken.union(grid.days(of: open).filter { $0.count(where: taken.contains) > 3 }.joined())
        }
        noteOpen(open, for: members)
        let sites: [Site] = sites(of: members)
        for (place, site) in sites.enumerated() {
            for other in sites[..<place] {
                separate(site, other, byMinutes: exclusive.teacher != nil && site.building != other.building ? norms.travelMinutes : 0)
            }
        }
        guard let teacher = exclusive.teacher else { return file.addResource(of: members, open: open) }
        let avoidsSingles: Bool = attempt.withoutSingleLessons.contains(teacher) && hours(of: members) > 1
        // The wait between two shifts is no window, so each shift gets a teacher of its own who has the limit.
        let shifts: [[Int]] = members.grouped { member -> Int? in
            guard let day = home(of: member)?.days.first else { return nil }
            return activities.slots[activities[member].classes[0]]?[SchoolWeek.Hour(weekday: day.weekday, number: day.firstNumber)]
        }
        if shifts.count > 1 {
            let most: Int? = attempt.waitChanges[teacher].map { max(0, acceptedWindows(of: members, in: open) + $0) }
            file.addResource(of: members, open: open, mostWindows: most, avoidsSingleLessons: avoidsSingles)
        }
        for shift in shifts where !attempt.free.isDisjoint(with: shift) {
            let own: Set<Int> = shifts.count > 1 ? usableSlots(of: shift) : open
            let accepted: Int = acceptedWindows(of: shift, in: own)
            // The way to another building takes a window.
            let travels: Bool = Set(shift.map { home(of: $0)?.building }).count > 1
            let general: Int? = attempt.mostWindows.map { max($0, accepted) + (travels ? 3 : 0) }
            let most: Int? = attempt.windowChanges[teacher].map { max(0, accepted + $0) } ?? general
            file.addResource(of: shift, open: own, mostWindows: most, avoidsSingleLessons: avoidsSingles && shifts.count == 1)
        }
    }

    /// Gives the vacant lessons of a subject different hours where it can, if they make at most a post, so that one person can take them.
    mutating func separateVacancies() {
        let index: WeekIndex = activities.index
        let vacant: [(member: Int, subject: String)] = activities.all.enumerated().flatMap { member, activity in
            activity.taught.filter { index[$0].teachers.isEmpty && index[$0].counts }.map { (member, index[$0].subject) }
        }
        // The check does not count these overlaps, so an improvement must not be able to add one.
        let weight: Double = attempt.concessions.isEmpty ? 100 : Self.reluctance
        for same in vacant.grouped(by: { $0.subject }) {
            let members: [Int] = same.map(\.member).withoutRepeats
            var taken: Set<Int> = []
            let rivals: [Int] = included(members).filter { acceptedSlots(of: [$0]).sorted().allSatisfy { taken.insert($0).inserted } }
            if rivals.count > 1, hours(of: members) <= norms.fullPost { file.keepApart(rivals, weight: weight) }
        }
    }

    /// Has the classes that mostly learn with one teacher placed early.
    ///
    /// FET takes them for easy and leaves them to the end, when other teachers' lessons already cut windows into their days.
    mutating func hastenClassTeachers() {
        let own: [[Int]] = resources.classes.map(\.members).filter { members in
            members.grouped { activities.index[activities[$0].lessons[0]].teachers }.contains { 2 * $0.count > members.count }
        }
        let members: [Int] = attempt.free.intersection(own.joined()).sorted()
        if members.count > 1 { file.placeInOneGo(members) }
    }

    /// Counts the open slots that stay empty between the accepted slots of a day.
    func acceptedWindows(of members: [Int], in open: Set<Int>) -> Int {
        grid.days(of: acceptedSlots(of: members)).map { ($0[0]...$0[$0.count - 1]).count(where: open.contains) - $0.count }.reduce(0, +)
    }

    mutating func writeRoomPools() {
        var next: Int = activities.all.count
        for pool in resources.pools where !attempt.free.isDisjoint(with: pool.members) {
            let needs: [[Int]] = included(pool.members).grouped { $0 }
            // Where all need as many rooms, as the two groups of each class do, those rooms count as one.
            let unit: Int = Set(needs.map(\.count)).count == 1 ? min(needs[0].count, pool.capacity) : 1
            let claims: [Int] = needs.flatMap { $0.prefix(unit > 1 ? 1 : pool.capacity) }
            var members: [Int] = claims
            // FET counts activities, so one that needs a second room gets an empty companion.
            for place in claims.indices.dropFirst() where claims[place] == claims[place - 1] {
                file.addActivity(next, length: activities[claims[place]].length)
                file.startTogether([claims[place], next])
                members[place] = next
                next += 1
            }
            let shares: [Int: Int] = shares(of: pool.capacity / unit, among: claims)
            for slots in shares.keys.sorted().grouped(by: { shares[$0] }) { file.limit(members, in: slots, atOnce: shares[slots[0]] ?? 0) }
        }
    }

    private func home(of member: Int) -> SchoolWeek.SchoolClass? { activities.index.classes[activities[member].classes[0]] }

    /// Groups activities by bells and building; returns none if they are all alike.
    private func sites(of members: [Int]) -> [Site] {
        let classes: [[Int]] = members.grouped { activities[$0].classes[0] }
        let alike: [[[Int]]] = classes.grouped { home(of: $0[0])?.building }.flatMap { $0.grouped { home(of: $0[0])?.days } }
        guard alike.count > 1 else { return [] }
        return alike.map { Array($0.joined()) }.map { own in
            let times: [(Int, SchoolWeek.Span)] = usableSlots(of: own).sorted().compactMap { slot in
                activities.span(of: slot, in: activities[own[0]].classes[0]).map { (slot, $0) }
            }
            return Site(members: own, building: home(of: own[0])?.building, times: times)
        }
    }

    /// Keeps the activities of two sites out of different slots that are too close by the clock.
    private mutating func separate(_ one: Site, _ other: Site, byMinutes minutes: Int) {
        var distance: Int = 0
        for (slot, span) in one.times {
            let reach: SchoolWeek.Span = SchoolWeek.Span(weekday: span.weekday, starts: span.starts - minutes, ends: span.ends + minutes)
            for near in other.times where near.slot != slot && reach.overlaps(near.span) {
                if one.has(near.slot) || other.has(slot) {
                    distance = max(distance, abs(slot - near.slot))
                } else {
                    limit(one.members + other.members, in: [slot, near.slot], to: 1)
                }
            }
        }
        guard distance > 0 else { return }
        for pair in one.members.flatMap({ first in other.members.map { [first, $0] } }) where !attempt.free.isDisjoint(with: pair) {
            file.separate(pair, byHours: distance)
        }
    }

    /// Returns how many rooms each slot may use. Slots of different bands that overlap divide the rooms by their needs.
    private mutating func shares(of capacity: Int, among claims: [Int]) -> [Int: Int] {
        var used: [Int: Int] = [:]
        for slot in claims.flatMap({ activities.filled(by: $0, from: attempt.accepted[$0]) }) { used[slot, default: 0] += 1 }
        var shares: [Int: Int] = [:]
        for slot in usableSlots(of: claims) { shares[slot] = max(capacity, used[slot] ?? 0) }
        let sites: [Site] = sites(of: claims)
        var needs: [Int: Double] = [:]
        for site in sites {
            for day in grid.days(of: site.times.map(\.slot)) {
                let need: Double = Double(hours(of: site.members)) / Double(site.times.count) * .random(in: 0.5..<1.5, using: &random)
                for slot in day { needs[slot, default: 0] += need }
            }
        }
        let times: [(slot: Int, span: SchoolWeek.Span)] = sites.flatMap(\.times)
        func plenty(_ slot: Int) -> Double { (Double(shares[slot] ?? 0) - 0.9) / (needs[slot] ?? 1) }
        for moment in times.map(\.span).withoutRepeats {
            let running: [Int] = times.filter { $0.span.overlaps(moment) && $0.span.starts <= moment.starts }.map(\.slot).withoutRepeats
            while running.compactMap({ shares[$0] }).reduce(0, +) > capacity {
                let spare: [Int] = running.filter { shares[$0, default: 0] > used[$0, default: 0] }
                guard let richest = spare.max(by: { plenty($0) < plenty($1) }) else { break }
                shares[richest]? -= 1
            }
        }
        return shares
    }
}
