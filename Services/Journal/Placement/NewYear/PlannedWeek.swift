import Directory
import Foundation
import Kernel

/// A school's week in the new year: the lines that are entered, and those that are about to be kept.
///
/// It finds the hours at which a teacher or a room is taken twice, and mends them by exchanging hours within a class.
struct PlannedWeek {
    struct Clash: Sendable {
        let one: TimetableLine
        let other: TimetableLine
        /// The teacher of both lessons; nil where only their room is the same.
        let teacher: UUID?
    }

    private struct Hour: Hashable, Comparable {
        let weekday: Int
        let number: Int

        static func < (one: Hour, other: Hour) -> Bool { (one.weekday, one.number) < (other.weekday, other.number) }
    }

    /// An hour with its minutes by the bells of one class.
    private struct Time {
        let hour: Hour
        /// Nil where no bell rings.
        let minutes: Range<Int>?

        func overlaps(_ other: Time) -> Bool {
            guard let minutes, let others = other.minutes else { return hour.number == other.hour.number }
            return minutes.overlaps(others)
        }
    }

    /// How often every class is gone through at most.
    private static let maximumPasses = 6

    /// The entered lines, followed by the kept ones.
    private let lines: [TimetableLine]
    private let enteredCount: Int
    /// The classes of each line.
    private let homes: [[UUID]]
    /// The teachers and rooms of each line, as indexes of ``users``.
    private let resources: [[Int]]
    private var times: [Time]
    /// The lines that use each teacher or room, by weekday.
    private var users: [[Set<Int>]] = []
    private let timetable: SchoolTimetable

    /// - Parameter first: the first day of the new year, whose shifts and bells count.
    init(
        entered: [TimetableLine], kept: [TimetableLine] = [], _ timetable: SchoolTimetable, from first: Day, classes: (UUID) -> [UUID]
    ) {
        self.timetable = timetable
        let lines: [TimetableLine] = entered + kept
        let homes: [[UUID]] = lines.map { classes($0.group) }
        var numbers: [String: Int] = [:]
        resources = lines.map { line in
            Set(line.teachers.map(\.text) + line.rooms).map { name in
                let number: Int = numbers[name] ?? numbers.count
                numbers[name] = number
                return number
            }
        }
        times = zip(lines, homes).map { line, homes in
            let bell = homes.first.flatMap {
                timetable.bell(line.number, of: $0, onEvery: line.weekday, from: max(first, line.from ?? first))
            }
            return Time(
                hour: Hour(weekday: line.weekday, number: line.number),
                minutes: bell.map { $0.starts.minutes..<max($0.starts.minutes, $0.ends.minutes) })
        }
        self.lines = lines
        self.homes = homes
        enteredCount = entered.count
        users = Array(repeating: Array(repeating: [], count: 8), count: numbers.count)
        for index in lines.indices {
            for resource in resources[index] { users[resource][lines[index].weekday].insert(index) }
        }
    }

    /// The kept lines at the hours that they have now.
    var kept: [TimetableLine] { lines.indices.dropFirst(enteredCount).map(placed) }

    /// Each pair of lessons that clash, in the order of the week.
    var clashes: [Clash] {
        lines.indices.sorted { (times[$0].hour, $0) < (times[$1].hour, $1) }.flatMap { index in
            Set(rivals(of: index, at: times[index])).filter { index < $0 }.sorted().map { other in
                Clash(
                    one: placed(index), other: placed(other),
                    teacher: lines[index].teachers.first(where: lines[other].teachers.contains))
            }
        }
    }

    private func placed(_ index: Int) -> TimetableLine {
        lines[index].at(times[index].hour.weekday, times[index].hour.number)
    }

    /// Returns the lines that need a teacher or a room of one line at some time, once for each that they need.
    private func rivals(of index: Int, at time: Time) -> [Int] {
        var found: [Int] = []
        for resource in resources[index] {
            for other in users[resource][time.hour.weekday] where other != index && times[other].overlaps(time) {
                if lines[index].meets(lines[other]), !sitTogether(index, other) { found.append(other) }
            }
        }
        return found
    }

    /// Lessons sit together as in the editor. Kept lessons of one subject without a room meet only by chance.
    private func sitTogether(_ one: Int, _ other: Int) -> Bool {
        guard timetable.sitTogether(lines[one].content, of: homes[one], lines[other].content, of: homes[other]) else { return false }
        guard max(one, other) >= enteredCount else { return true }
        return (!lines[one].rooms.isEmpty || timetable.mayCombine(homes[one], homes[other]))
            && (lines[one].weekday, lines[one].number) == (lines[other].weekday, lines[other].number)
    }

    /// Exchanges hours of kept lessons within each class for as long as that lessens the clashes.
    ///
    /// No class gets a new free hour, or a subject a third time on a day. Lessons of several classes stay.
    mutating func resolve() {
        var blocks: [UUID: [Hour: [Int]]] = [:]
        for index in lines.indices {
            for home in homes[index] { blocks[home, default: [:]][times[index].hour, default: []].append(index) }
        }
        let weeks: [[[Int]]] = blocks.sorted { $0.key < $1.key }.map { _, hours in
            hours.sorted { $0.key < $1.key }.map(\.value).filter {
                $0.allSatisfy { $0 >= enteredCount && homes[$0].count == 1 }
            }
        }
        for _ in 0..<Self.maximumPasses {
            var hasMoved = false
            for week in weeks {
                for block in week {
                    guard let other = partner(of: block, in: week) else { continue }
                    let time: Time = times[block[0]]
                    move(block, to: times[other[0]])
                    move(other, to: time)
                    hasMoved = true
                }
            }
            if !hasMoved { return }
        }
    }

    /// Returns the lessons of the same class with which those of one hour best change places; nil if none helps.
    private func partner(of block: [Int], in week: [[Int]]) -> [Int]? {
        func cost(_ block: [Int], at time: Time, beside other: [Int]) -> Int {
            block.reduce(0) { sum, index in
                sum + rivals(of: index, at: time).count { !block.contains($0) && !other.contains($0) }
            }
        }
        func isTooOften(_ block: [Int], on weekday: Int) -> Bool {
            let subject: String = lines[block[0]].subject
            return week.count { times[$0[0]].hour.weekday == weekday && lines[$0[0]].subject == subject } >= 2
        }
        let here: Time = times[block[0]]
        let present: Int = cost(block, at: here, beside: [])
        guard present > 0 else { return nil }
        var best: (gain: Int, block: [Int])?
        for other in week where other != block {
            let there: Time = times[other[0]]
            let after: Int = cost(block, at: there, beside: other) + cost(other, at: here, beside: block)
            let isSameDay: Bool = here.hour.weekday == there.hour.weekday
            // Of two equal exchanges, that within the day leaves the days' subjects as they were.
            let saved: Int = present + cost(other, at: there, beside: []) - after
            let gain: Int = 2 * saved + (isSameDay ? 1 : 0)
            guard saved > 0, gain > best?.gain ?? 0 else { continue }
            if isSameDay || !isTooOften(block, on: there.hour.weekday) && !isTooOften(other, on: here.hour.weekday) {
                best = (gain, other)
            }
        }
        return best?.block
    }

    private mutating func move(_ block: [Int], to time: Time) {
        for index in block {
            for resource in resources[index] {
                users[resource][times[index].hour.weekday].remove(index)
                users[resource][time.hour.weekday].insert(index)
            }
            times[index] = time
        }
    }
}

extension NewYearProposal {
    /// Returns the school's week if some classes keep last year's, with the teachers of their gradebooks.
    func week(keptBy keeping: [NewClass], _ books: [UUID: [Book]]) -> PlannedWeek {
        var known: Set<UUID> = []
        let kept: [TimetableLine] = keeping.filter { !$0.hasWeek }.flatMap { one in
            one.oldWeek.filter { known.insert($0.id).inserted }.map { line in
                let named: [UUID] = entered(line.group, line.subject).teachers
                let book: Book? = books[one.record.id]?.first {
                    $0.group.id == line.group && $0.subject == line.subject
                }
                return TimetableLine(
                    id: line.id, group: line.group, weekday: line.weekday, number: line.number, subject: line.subject,
                    rooms: line.rooms,
                    teachers: named.isEmpty ? [book?.teacher?.id].compactMap(\.self) : named.sorted(),
                    weeks: line.weeks, from: firstDay)
            }
        }
        return PlannedWeek(entered: lines, kept: kept, timetable, from: firstDay) { groups[$0]?.classIDs ?? [$0] }
    }
}
