import Foundation

/// The rules about the week of one class. Limits and windows are judged for each set of subgroups that a pupil attends.
struct ClassRules {
    typealias Sitting = WeekIndex.Sitting

    let schoolClass: SchoolWeek.SchoolClass
    let index: WeekIndex
    let lessons: [Int]
    let tracks: [PupilTrack]

    init(_ schoolClass: SchoolWeek.SchoolClass, _ index: WeekIndex) {
        self.schoolClass = schoolClass
        self.index = index
        lessons = index.lessonsOfClass[schoolClass.id] ?? []
        tracks = PupilTrack.all(of: schoolClass, index)
    }

    var weeklyLimit: Int { index.week.norms.weeklyLimit(grade: schoolClass.grade, days: schoolClass.days.count) }

    /// Returns what the class's week breaks, with repeats.
    ///
    /// - Parameter sittings: the hours of every lesson of the school, by its index.
    func findings(_ sittings: [[Sitting]]) -> [WeekFinding] {
        let own: [Sitting] = lessons.flatMap { sittings[$0] }
        var found: [WeekFinding] = []
        for week in index.cycle {
            let days: [[Sitting]] = week.days(of: own)
            for day in days {
                found += Dictionary(grouping: day) { $0.hour.number }.values.compactMap { clash(among: $0) ?? loneGroup(among: $0) }
                found += repeats(on: day, of: week)
                found += tracks.flatMap { track in gaps(in: day.filter { track.mayAttend($0.lesson) }) }
            }
            found += tracks.flatMap { longDays(days, of: $0) }
            let weekly: Int = load(of: Array(days.joined()))
            if weekly > weeklyLimit {
                found.append(
                    WeekFinding(kind: .weeklyLimit, classes: [schoolClass.id], actual: Double(weekly), expected: Double(weeklyLimit)))
            }
        }
        return found
    }

    /// Returns the most that any pupil has of those of some hours that count toward the limits.
    func load(of sittings: [Sitting], weight: (Int) -> Int = { _ in 1 }) -> Int {
        let hours: [(lesson: Int, slot: SchoolWeek.Hour)] = counted(sittings)
        return tracks.map { $0.load(of: hours, index, weight: weight) }.max() ?? 0
    }

    private func counted(_ sittings: [Sitting]) -> [(lesson: Int, slot: SchoolWeek.Hour)] {
        sittings.filter { index.week.lessons[$0.lesson].counts }.map { ($0.lesson, $0.hour) }
    }

    private func finding(_ kind: WeekFinding.Kind, _ day: [Sitting], number: Int? = nil, actual: Int = 0, expected: Int = 0) -> WeekFinding
    {
        WeekFinding(
            kind: kind, lessons: Set(day.map(\.lesson)).sorted(), classes: [schoolClass.id], weekday: day.first?.hour.weekday,
            number: number, actual: Double(actual), expected: Double(expected))
    }

    private func clash(among hour: [Sitting]) -> WeekFinding? {
        let clashing: [Sitting] = hour.filter { one in
            hour.contains { $0.lesson != one.lesson && index.week.sharePupils(index[one.lesson], index[$0.lesson]) }
        }
        return clashing.first.map { index.finding(.pupilClash, clashing.map(\.lesson), at: $0.hour) }
    }

    /// Finds a group that learns while the rest of its class has nothing, although another group of its division has as many hours.
    private func loneGroup(among hour: [Sitting]) -> WeekFinding? {
        guard hour.count == 1, let division = index.divisions[hour[0].lesson] else { return nil }
        let lesson: SchoolWeek.Lesson = index[hour[0].lesson]
        guard lesson.counts, lesson.tie == nil else { return nil }
        var hours: [UUID: Double] = [:]
        for other in lessons where index.divisions[other] == division { hours[index[other].group, default: 0] += index[other].weeklyHours }
        let hasPartner: Bool = hours.contains { $0.key != lesson.group && $0.value >= hours[lesson.group] ?? 0 }
        return hasPartner ? index.finding(.tieBroken, [hour[0].lesson], at: hour[0].hour) : nil
    }

    /// Returns the empty hours before a pupil's last lesson. A pause before «внеурочная деятельность» is none.
    private func gaps(in day: [Sitting]) -> [WeekFinding] {
        let taken: Set<Int> = Set(day.map { $0.hour.number })
        guard let first = taken.min(), let last = counted(day).map({ $0.slot.number }).max() else { return [] }
        let rung: [Int] = schoolClass.day(day[0].hour.weekday)?.bells.map { $0.number } ?? []
        let empty: [Int] = (rung.isEmpty ? Array(0...max(0, last)) : rung).filter { 0 < $0 && $0 < last && !taken.contains($0) }
        let late: Int = empty.count { $0 < first }
        let windows: [WeekFinding] = empty.filter { first < $0 }.map { number in
            finding(.pupilWindow, day.filter { number < $0.hour.number }, number: number)
        }
        return late == 0 ? windows : windows + [finding(.lateStart, day, actual: first, expected: empty[0])]
    }

    private func longDays(_ days: [[Sitting]], of track: PupilTrack) -> [WeekFinding] {
        let limit: Int = index.week.norms.dailyLimit(grade: schoolClass.grade)
        var hasSportDay: Bool = index.week.norms.hasSportDay(grade: schoolClass.grade)
        return days.compactMap { day in
            guard day.count > limit else { return nil }
            let hours: [(lesson: Int, slot: SchoolWeek.Hour)] = counted(day)
            let count: Int = track.load(of: hours, index)
            if hasSportDay, count == limit + 1, hours.contains(where: { index[$0.lesson].isSport && track.mayAttend($0.lesson) }) {
                hasSportDay = false
                return nil
            }
            return count > limit ? finding(.dailyLimit, day, actual: count, expected: limit) : nil
        }
    }

    /// Returns the subjects that a group has more often on a day than a double, or an even spread over the week, explains.
    private func repeats(on day: [Sitting], of week: WeekIndex.CycleWeek) -> [WeekFinding] {
        var found: [WeekFinding] = []
        for (subject, same) in Dictionary(grouping: day, by: { index.subjects[$0.lesson] }) where same.count > 1 {
            for group in Set(same.map { index[$0.lesson].group }) {
                func isAttended(_ lesson: Int) -> Bool {
                    index[lesson].counts && (index.divisions[lesson] == nil || index[lesson].group == group)
                }
                let own: [Sitting] = same.filter { isAttended($0.lesson) }
                let hours: Int = Set(own.map(\.hour)).count
                guard hours > 1 else { continue }
                let weekly: [Int] = lessons.filter { index.subjects[$0] == subject && week.holds[$0] && isAttended($0) }
                let most: Int = WeekIndex.dailyShare(of: weekly.map { index[$0].length }.reduce(0, +), in: schoolClass)
                guard hours > most, occasions(own) > WeekIndex.dailyShare(of: weekly.count, in: schoolClass) else { continue }
                var repeated: WeekFinding = finding(.subjectRepeated, own, actual: hours, expected: most)
                repeated.subject = index[own[0].lesson].subject
                found.append(repeated)
            }
        }
        return found
    }

    /// Counts the lessons of one subject on a day, a double as one.
    private func occasions(_ own: [Sitting]) -> Int {
        let isDouble: Bool = own.count == 2 && abs(own[0].hour.number - own[1].hour.number) == 1
        return isDouble && own.allSatisfy { index[$0.lesson].mayDouble } ? 1 : Set(own.map(\.lesson)).count
    }
}

extension SchoolWeek.Lesson {
    /// Its hours in a mean week.
    var weeklyHours: Double { Double(length) * weeks.share }
}
