import Foundation
import Kernel

/// Turns a curriculum into the lessons of a week, and finds each of them in the present timetable if it is there.
struct CurriculumLessons {
    private typealias Lesson = SchoolWeek.Lesson

    private let context: CurriculumContext
    private let frame: WeekFrame
    private let weekdays: [UUID: [Int]]
    /// The present lines that no lesson has been matched with, by group and subject.
    private var unmatched: [UUID: [String: [TimetableLine]]]
    /// The lessons of each item without their times, because reading a subject's name is slow.
    private var patterns: [UUID: [Lesson]] = [:]
    private(set) var lessons: [SchoolWeek.Lesson] = []

    /// Its ties and meetings are numbered above those of the frame's lines.
    init(_ context: CurriculumContext, _ frame: WeekFrame, weekdays: [UUID: [Int]]) {
        self.context = context
        self.frame = frame
        self.weekdays = weekdays
        unmatched = Dictionary(grouping: frame.lines, by: \.group).mapValues { Dictionary(grouping: $0, by: \.subject) }
        let bundles: [LessonBundle] = LessonBundle.all(of: context.curriculum.items, mayCombine: context.timetable.mayCombine)
        var fortnightly: [[Lesson]] = []
        // The largest go first, or single lessons would take their lines.
        for bundle in bundles.sorted(by: { ($0.halfHours, $0.items.count) > ($1.halfHours, $1.items.count) }) {
            let own: [Lesson] = matched(bundle)
            if bundle.isWeekly { add([own]) } else if !own.isEmpty { fortnightly.append(own) }
        }
        alternate(fortnightly)
    }

    /// Pairs the lessons of every second week, so that the same classes have the one or the other at one hour.
    private mutating func alternate(_ bundles: [[Lesson]]) {
        var left: [[Lesson]] = bundles
        while !left.isEmpty {
            let first: [Lesson] = left.removeFirst()
            let partner: Int? = left.firstIndex { other in
                other[0].present?.hour == first[0].present?.hour && other[0].counts == first[0].counts
                    && Set(other.flatMap(\.classes)) == Set(first.flatMap(\.classes))
                    && (first[0].present == nil || !other[0].weeks.meets(first[0].weeks))
            }
            var pair: [[Lesson]] = [first] + (partner.map { [left.remove(at: $0)] } ?? [])
            for (place, mask) in zip(pair.indices, ["10", "01"]) {
                let weeks: WeekMask = pair[place].first { $0.present != nil }?.weeks ?? WeekMask(mask) ?? .everyWeek
                for index in pair[place].indices where pair[place][index].present == nil { pair[place][index].weeks = weeks }
            }
            add(pair)
        }
    }

    /// Ties lessons to one hour. Those of one week that share a teacher, or their subject and only room, sit together.
    private mutating func add(_ weeks: [[Lesson]]) {
        let tie: Int? = weeks.joined().count > 1 ? frame.lines.count + lessons.count : nil
        for week in weeks {
            let meetings: [[Lesson]] = week.connectedComponents { one, other in
                one.meeting == other.meeting || one.teachers.contains(where: other.teachers.contains)
                    || one.roomChoices.count == 1 && one.roomChoices == other.roomChoices && one.subject == other.subject
            }
            for together in meetings {
                let meeting: Int? = together.count > 1 ? frame.lines.count + lessons.count : nil
                for var lesson in together {
                    lesson.tie = tie
                    lesson.meeting = meeting
                    lessons.append(lesson)
                }
            }
        }
    }

    /// Returns a bundle's lessons with their present places, each with the index of its item as its meeting.
    private mutating func matched(_ bundle: LessonBundle) -> [Lesson] {
        var own: [Lesson] = []
        for (index, item) in bundle.items.enumerated() {
            for var lesson in pattern(of: item) {
                lesson.length = bundle.length
                lesson.meeting = index
                own.append(lesson)
            }
        }
        // The hour at which most of them stand, best with their own teachers.
        var votes: [SchoolWeek.Hour: Int] = [:]
        for lesson in own {
            for line in starts(of: lesson, in: bundle) {
                let held: [TimetableLine] = (unmatched[lesson.group]?[lesson.subject] ?? []).filter { $0.isPart(of: lesson, from: line) }
                votes[line.hour, default: 0] += 3 + held.count { Set($0.teachers) == Set(lesson.teachers) }
            }
        }
        for index in own.indices {
            let lesson: Lesson = own[index]
            guard let line = starts(of: lesson, in: bundle).max(by: { votes[$0.hour] ?? 0 < votes[$1.hour] ?? 0 }) else { continue }
            unmatched[lesson.group]?[lesson.subject]?.removeAll { $0.isPart(of: lesson, from: line) }
            own[index].weeks = line.weeks
            own[index].present = SchoolWeek.Place(hour: line.hour, rooms: line.rooms)
            // The composer gives a lesson one room, and uses only the days of its class.
            let isOnOwnDay: Bool = lesson.classes.allSatisfy { weekdays[$0]?.contains(line.weekday) == true }
            let hasSeveralRooms: Bool = line.rooms.count > 1 && line.rooms.allSatisfy(lesson.roomChoices.contains)
            if isOnOwnDay ? hasSeveralRooms : !lesson.counts { own[index].pinned = own[index].present }
        }
        return own
    }

    /// Returns the unmatched lines with which a lesson could begin.
    private func starts(of lesson: Lesson, in bundle: LessonBundle) -> [TimetableLine] {
        let lines: [TimetableLine] = (unmatched[lesson.group]?[lesson.subject] ?? []).filter { ($0.weeks == .everyWeek) == bundle.isWeekly }
        return lines.filter { line in lesson.length == 1 || lines.contains { $0.weekday == line.weekday && $0.number == line.number + 1 } }
    }

    /// Returns one lesson for each group of an item. Teachers who have left are not named.
    private mutating func pattern(of item: CurriculumItem) -> [Lesson] {
        if let known = patterns[item.id] { return known }
        let made: [Lesson] = item.groups.compactMap { group in
            let classes: [UUID] = context.groups.homes(of: group, in: item)
            var lesson: Lesson = frame.lesson(item.subject, of: group, classes: classes, isWhole: item.groupTitle.isEmpty)
            lesson.teachers = item.teachers.filter(context.staffIDs.contains)
            lesson.roomChoices = item.rooms
            return classes.isEmpty ? nil : lesson
        }
        patterns[item.id] = made
        return made
    }
}

extension TimetableLine {
    fileprivate var hour: SchoolWeek.Hour { SchoolWeek.Hour(weekday: weekday, number: number) }

    /// Whether it is one of the hours of a lesson that begins with the line `first`.
    fileprivate func isPart(of lesson: SchoolWeek.Lesson, from first: TimetableLine) -> Bool {
        weekday == first.weekday && weeks == first.weeks && (first.number..<first.number + lesson.length).contains(number)
    }
}
