import Foundation

/// The rules about teachers and rooms, which are judged by the clock because shifts number their lessons alike.
struct ResourceRules {
    typealias Sitting = WeekIndex.Sitting

    let index: WeekIndex
    let sittings: [Sitting]

    /// The hours of each teacher, in a stable order of teachers.
    var byTeacher: [(teacher: UUID, sittings: [Sitting])] {
        var found: [UUID: [Sitting]] = [:]
        for sitting in sittings {
            for teacher in index[sitting.lesson].teachers { found[teacher, default: []].append(sitting) }
        }
        return found.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    var findings: [WeekFinding] {
        var rooms: [String: [Sitting]] = [:]
        for sitting in sittings {
            for room in sitting.rooms { rooms[room, default: []].append(sitting) }
        }
        var found: [WeekFinding] = []
        for (teacher, own) in byTeacher {
            for day in index.cycle.flatMap({ $0.days(of: own) }) {
                found += crowds(in: day, capacity: 1).map { index.finding(.teacherClash, $0.lessons, at: $0.hour, teacher: teacher) }
                found += hurried(teacher, day)
            }
            found += own.flatMap { blocked(teacher, $0) }
        }
        for (room, own) in rooms.sorted(by: { $0.key < $1.key }) {
            for day in index.cycle.flatMap({ $0.days(of: own) }) {
                found += crowds(in: day, capacity: index.week.roomCapacities[room] ?? 1).map {
                    index.finding(.roomClash, $0.lessons, at: $0.hour, room: room)
                }
            }
        }
        return found
    }

    /// Returns the moments of a day at which more lessons are running than a teacher or room can take.
    private func crowds(in day: [Sitting], capacity: Int) -> [(lessons: [Int], hour: SchoolWeek.Hour)] {
        var found: [(lessons: [Int], hour: SchoolWeek.Hour)] = []
        for (place, sitting) in day.enumerated().dropFirst() {
            // Of lessons that begin together, the last one sees them all.
            if place + 1 < day.count, day[place + 1].hour == sitting.hour, day[place + 1].span?.starts == sitting.span?.starts { continue }
            let running: [Sitting] = day[...place].filter(sitting.overlaps)
            guard running.count > capacity else { continue }
            let lessons: Set<Int> = Set(running.map(\.lesson))
            let meetings: Int = lessons.count { index[$0].meeting == nil } + Set(lessons.compactMap { index[$0].meeting }).count
            if meetings > capacity { found.append((Array(lessons), sitting.hour)) }
        }
        return found
    }

    private func blocked(_ teacher: UUID, _ sitting: Sitting) -> [WeekFinding] {
        guard let span = sitting.span else { return [] }
        return index.blocks(of: teacher, during: span).map {
            index.finding($0.isWish ? .blockedHour : .teacherBusy, [sitting.lesson], at: sitting.hour, teacher: teacher)
        }
    }

    /// Returns the breaks that are too short for a teacher to reach another building.
    private func hurried(_ teacher: UUID, _ day: [Sitting]) -> [WeekFinding] {
        zip(day, day.dropFirst()).compactMap { before, after in
            guard let ends = before.span?.ends, let starts = after.span?.starts, ends <= starts,
                starts - ends < index.week.norms.travelMinutes,
                index.home(of: before.lesson)?.building != index.home(of: after.lesson)?.building
            else { return nil }
            var finding: WeekFinding = index.finding(.travel, [before.lesson, after.lesson], at: after.hour, teacher: teacher)
            (finding.actual, finding.expected) = (Double(starts - ends), Double(index.week.norms.travelMinutes))
            return finding
        }
    }
}

extension WeekIndex.CycleWeek {
    /// Returns those of some hours that are held in this week, day by day and in the order in which they begin. No day is empty.
    func days(of sittings: [WeekIndex.Sitting]) -> [[WeekIndex.Sitting]] {
        Dictionary(grouping: sittings.filter { holds[$0.lesson] }) { $0.hour.weekday }.sorted { $0.key < $1.key }.map { _, day in
            day.sorted { ($0.span?.starts ?? .max, $0.hour.number) < ($1.span?.starts ?? .max, $1.hour.number) }
        }
    }
}
