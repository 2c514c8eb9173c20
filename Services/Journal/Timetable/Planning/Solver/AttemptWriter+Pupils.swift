import Foundation

/// The rules about the days of a class.
extension AttemptWriter {
    /// The activities of some pupils, and the slots that their counted lessons may fill.
    struct OpenTrack {
        let counted: [Int]
        let uncounted: [Int]
        let days: [[Int]]
        /// The fewest lessons of each day in an even week.
        let floors: [Int]
    }

    /// Chooses how long each day of a class may be, and narrows the starts of its activities to that.
    mutating func openTracks(of own: WeekResources.ClassActivities) -> [OpenTrack] {
        let rung: [SchoolWeek.Hour: Int] = (activities.slots[own.schoolClass.id] ?? [:]).filter { shown.contains($0.value) }
        let weekdays: [Int] = own.schoolClass.days.map(\.weekday)
        let ordinary: Set<Int> = Set(rung.filter { $0.key.number > 0 }.values)
        for member in included(own.members) { starts[member].formIntersection(ordinary) }
        let limit: Int = norms.dailyLimit(grade: own.schoolClass.grade)
        let hasSportDay: Bool = norms.hasSportDay(grade: own.schoolClass.grade)
        let sport: [Int] = own.members.filter { hasSportDay && activities[$0].lessons.contains { activities.index[$0].isSport } }
        let week: [[Int]] = daysToLengthen(grid.days(of: rung.filter { weekdays.contains($0.key.weekday) }.values), sport: sport)
        // A day that may become shorter leaves fewer hours to mathematics, so each attempt lets other classes change their days.
        let isSpared: Bool = attempt.sparedClasses.contains(own.schoolClass.id)
        let slack: Int? = isSpared ? (attempt.keepsDayLengths ? 0 : Int.random(in: 0...1, using: &random)) : nil
        let tracks: [OpenTrack] = own.tracks.map { open($0, in: week, of: own.schoolClass, ordinary: ordinary, slack: slack) }
        if !attempt.concessions.contains(.dailyLimit), let long = tracks.flatMap(\.days).first(where: { $0.count > limit }) {
            let there: Int? = sport.first { !acceptedSlots(of: [$0]).isDisjoint(with: long) }
            let movable: Int? = sport.first { attempt.free.contains($0) && !starts[$0].isDisjoint(with: long) }
            if let member = there ?? movable { starts[member].formIntersection(long) }
        }
        return tracks
    }

    mutating func write(_ track: OpenTrack) {
        let isEven: Bool = !attempt.concessions.contains(.evenDays)
        let all: [Int] = competing(track.counted + track.uncounted)
        if !track.uncounted.isEmpty, !all.isEmpty {
            let open: Set<Int> = usableSlots(of: all)
            file.addResource(of: all, open: open, mostWindows: isEven ? acceptedWindows(of: all, in: open) : nil)
        }
        let counted: [Int] = competing(track.counted)
        guard !counted.isEmpty else { return }
        let open: Set<Int> = acceptedSlots(of: counted).union(track.days.joined())
        noteOpen(open, for: counted)
        if attempt.concessions.contains(.pupilWindows) || hours(of: counted) == open.count {
            file.addResource(of: counted, open: open)
        } else {
            file.addPupils(of: counted, open: open)
        }
        guard isEven else { return }
        // The first hours of every day are filled if the later ones take no more than the rest.
        let weekly: Int = hours(of: counted)
        let later: [Int] = zip(track.days, track.floors).flatMap { $0.dropFirst($1) }
        if open.count - weekly > zip(track.days, track.floors).map({ $0.count - $1 }).reduce(.max, min) {
            limit(counted, in: later, to: weekly - (open.count - later.count))
        }
    }

    mutating func spreadSubjects(of own: WeekResources.ClassActivities) {
        let isConceded: Bool = attempt.concessions.contains(.subjectOnceADay)
        for members in own.subjects.map(included) where members.count > 1 && !attempt.free.isDisjoint(with: members) {
            let days: [[Int]] = grid.days(of: usableSlots(of: members))
            let counts: Bool = activities[members[0]].lessons.contains { activities.index[$0].counts }
            // A subject with more lessons than days goes round the week several times.
            var rounds: [[Int]] = []
            for member in members.sorted(by: { activities[$0].length > activities[$1].length }) {
                let day: Int? = attempt.accepted[member].map(grid.weekday)
                let round: Int? = rounds.firstIndex { round in
                    round.count < days.count && (day == nil || !round.contains { attempt.accepted[$0].map(grid.weekday) == day })
                }
                if let round { rounds[round].append(member) } else { rounds.append([member]) }
            }
            for round in rounds where round.count > 1 { file.spreadOverDays(round, weight: isConceded || !counts ? Self.reluctance : 100) }
        }
    }

    /// Returns the days in the order in which they take an extra lesson: first those that can have sport and need not be light.
    private mutating func daysToLengthen(_ days: [[Int]], sport: [Int]) -> [[Int]] {
        let withSport: Set<Int> = usableSlots(of: sport.filter(attempt.free.contains)).union(acceptedSlots(of: sport))
        let shuffled: [[Int]] = days.shuffled(using: &random)
        func rank(_ day: [Int]) -> Int {
            (withSport.isDisjoint(with: day) ? 2 : 0) + (norms.lightWeekdays.contains(grid.weekday(of: day[0])) ? 1 : 0)
        }
        return shuffled.sorted { rank($0) < rank($1) }
    }

    /// Chooses the slots of some pupils.
    ///
    /// - Parameter slack: how many lessons a day of a spared class may lose; nil for another class.
    private mutating func open(
        _ track: WeekResources.Track, in week: [[Int]], of schoolClass: SchoolWeek.SchoolClass, ordinary: Set<Int>, slack: Int?
    ) -> OpenTrack {
        let limit: Int = norms.dailyLimit(grade: schoolClass.grade)
        let counted: [Int] = included(track.counted)
        let taken: Set<Int> = acceptedSlots(of: counted)
        let early: Set<Int> = Set(week.flatMap { $0.prefix($0.lastIndex(where: taken.contains) ?? 0) })
        // A lesson that does not count, such as «Разговоры о важном», would leave a window if it moved from before one that does.
        attempt.free.subtract(track.uncounted.filter { !acceptedSlots(of: [$0]).isDisjoint(with: early) })
        var closed: Set<Int> = acceptedSlots(of: track.uncounted.filter { !attempt.free.contains($0) })
        if counted.allSatisfy({ attempt.accepted[$0] != nil }) { closed.formUnion(early) }
        let days: [[Int]] = week.map { $0.filter { taken.contains($0) || ordinary.contains($0) && !closed.contains($0) } }
        let weekly: Int = taken.count + hours(of: counted.filter { attempt.accepted[$0] == nil })
        let mean: (quotient: Int, remainder: Int) = hours(of: track.counted).quotientAndRemainder(
            dividingBy: max(1, schoolClass.days.count))
        let even: Int = min(limit, mean.quotient + (mean.remainder > 1 ? 2 : 1))
        let usual: Int = attempt.keepsDayLengths ? 0 : attempt.concessions.contains(.evenDays) ? limit : even
        let light: LightDay? = attempt.lightDays.first { $0.schoolClass == schoolClass.id }
        var lengths: [Int] = days.map { day in
            let most: Int = day.first.map(grid.weekday) == light?.weekday ? light?.lessons ?? usual : usual
            return max(min(usual, most, day.count), (day.lastIndex(where: taken.contains) ?? -1) + 1)
        }
        while lengths.reduce(0, +) < weekly {
            let longer: [Int] = days.indices.filter { lengths[$0] < days[$0].count }
            guard let day = longer.min(by: { lengths[$0] < lengths[$1] }) else { break }
            lengths[day] += 1
        }
        let shortest: Int = max(0, mean.quotient - 1)
        let kept: [Int]? = slack.flatMap { floors(of: days, with: counted, shortest: shortest, slack: $0) }
        if let kept, kept.reduce(0, +) == weekly { lengths = kept }
        if slack != nil {
            // A week that is placed anew has no lengths of days yet, so the likely ones stand in.
            let ends: [Int] = kept ?? lengths.map { min($0, mean.quotient + (mean.remainder > 1 ? 1 : 0)) }
            barMathematics(among: counted, from: Set(zip(days, ends).flatMap { $0.dropFirst(max(0, $1 - 1)) }))
        }
        let strict: [[Int]] = zip(days, lengths).map { Array($0.prefix($1)) }
        let open: [[Int]] = attempt.concessions.contains(.dailyLimit) ? days : strict
        let slots: Set<Int> = Set(open.joined())
        for member in counted {
            let last: Int = activities[member].length - 1
            starts[member] = starts[member].filter { slots.contains($0) && slots.contains($0 + last) }
            if open != strict { strictStarts[member].formIntersection(strict.joined()) }
        }
        return OpenTrack(counted: counted, uncounted: track.uncounted, days: open, floors: kept ?? days.map { _ in shortest })
    }
}
