import Foundation
import Kernel

/// A gradebook's lesson, identified by its day and number.
struct PlanLesson: Sendable, Hashable, Comparable, Codable {
    let day: Day
    let number: Int

    static func < (left: PlanLesson, right: PlanLesson) -> Bool { (left.day, left.number) < (right.day, right.number) }
}

extension PlanLesson {
    /// `2026-11-20/3`, as a form names it.
    var key: String { "\(day.iso)/\(number)" }

    init?(key: String) {
        let parts = key.split(separator: "/")
        guard parts.count == 2, let day = Day(String(parts[0])), let number = Int(parts[1]) else { return nil }
        self.init(day: day, number: number)
    }
}

/// How one gradebook follows a plan (KT-3). Nothing here changes the plan, which others may follow too.
struct PlanUse: Sendable, Equatable {
    /// Pins a plan line to a lesson. If that lesson is not held, the next one that is takes the line.
    struct Place: Sendable, Equatable, Codable {
        let lesson: PlanLesson
        let line: Int
    }

    let plan: UUID
    /// How many lines the plan has.
    let count: Int
    /// The lines that share a lesson with the line before them.
    var joined: Set<Int> = []
    /// The lines pinned to lessons, sorted by lesson.
    var places: [Place] = []

    /// Returns line `first` with the following lines joined to it; nil beyond the plan's end.
    func lines(from first: Int) -> ClosedRange<Int>? {
        guard first >= 1, first <= count else { return nil }
        var last = first
        while last < count, joined.contains(last + 1) { last += 1 }
        return first...last
    }

    /// Returns how the gradebook follows `plan`, which is its present one without `line`.
    func following(_ plan: UUID, without line: Int) -> PlanUse {
        func renumbered(_ number: Int) -> Int { number > line ? number - 1 : number }
        // The next line takes over a lesson that the deleted one began.
        let kept: Set<Int> = joined.subtracting(joined.contains(line) ? [line] : [line + 1])
        return PlanUse(
            plan: plan, count: count - 1, joined: Set(kept.map(renumbered)),
            places: places.map { Place(lesson: $0.lesson, line: renumbered($0.line)) })
    }
}

/// The assignment of a plan's lines to a year's lessons, in order (KT-2).
struct PlanCourse: Sendable {
    let use: PlanUse
    let lessons: [PlanLesson]
    /// The plan lines of each lesson, parallel to `lessons`; nil once the plan is over.
    let taken: [ClosedRange<Int>?]
    /// The plan lines for which the year has no lesson left, one range per missing lesson.
    let left: [ClosedRange<Int>]
    /// By line, the index of the last lesson that has it.
    /// A line that was passed over counts with the lesson before the jump.
    let lessonOfLine: [Int: Int]

    /// - Parameter lessons: the gradebook's lessons of the year, in order.
    init(_ use: PlanUse, _ lessons: [PlanLesson]) {
        var next = 1
        var places = use.places[...]
        var taken: [ClosedRange<Int>?] = []
        var left: [ClosedRange<Int>] = []
        var lessonOfLine: [Int: Int] = [:]
        for (index, lesson) in lessons.enumerated() {
            while let place = places.first, place.lesson <= lesson {
                let line = min(max(1, place.line), use.count + 1)
                for passed in stride(from: next, to: line, by: 1) { lessonOfLine[passed] = max(0, index - 1) }
                for again in stride(from: line, to: next, by: 1) { lessonOfLine[again] = nil }
                next = line
                places.removeFirst()
            }
            taken.append(use.lines(from: next))
            guard let lines = use.lines(from: next) else { continue }
            for line in lines { lessonOfLine[line] = index }
            next = lines.upperBound + 1
        }
        while let lines = use.lines(from: next) {
            left.append(lines)
            next = lines.upperBound + 1
        }
        (self.use, self.lessons, self.taken, self.left, self.lessonOfLine) = (use, lessons, taken, left, lessonOfLine)
    }

    /// How many lessons come after the plan's end.
    var spare: Int { taken.reversed().prefix { $0 == nil }.count }

    func lines(of lesson: PlanLesson) -> ClosedRange<Int>? { lessons.firstIndex(of: lesson).flatMap { taken[$0] } }

    /// Returns the lesson that a line is assigned to; nil if the line was skipped or no lesson is left for it.
    func lesson(of line: Int) -> PlanLesson? { lessonOfLine[line].flatMap { taken[$0]?.contains(line) == true ? lessons[$0] : nil } }

    /// Returns the last lines joined in pairs, one range per lesson, so that the whole plan fits the year.
    /// Empty if that takes more lessons than remain from `today`; once the year is over, only its last lesson counts.
    func lastPairs(from today: Day) -> [ClosedRange<Int>] {
        let lastPlace = use.places.last?.lesson
        let free = zip(lessons, taken).filter { lesson, _ in
            (lesson.day >= today || lesson == lessons.last) && lastPlace.map { $0 <= lesson } ?? true
        }.compactMap(\.1)
        guard left.count <= free.count else { return [] }
        let last = Array(free.suffix(left.count)) + left
        return stride(from: 0, to: last.count, by: 2).map { last[$0].lowerBound...last[$0 + 1].upperBound }
    }

    /// Returns ``use`` for a plan without `line`. If that line's lesson has been held, no later topic moves.
    func following(_ plan: UUID, without line: Int, held: Set<PlanLesson>) -> PlanUse {
        let shorter: PlanUse = use.following(plan, without: line)
        guard let own = lesson(of: line), held.contains(where: { $0 >= own }),
            let next = lessons.first(where: { $0 > own }), let first = lines(of: next)?.lowerBound
        else { return shorter }
        var pinned: PlanUse = PlanCourse(shorter, lessons).placing(first > line ? first - 1 : first, at: next)
        pinned.places += shorter.places.filter { $0.lesson > next }
        return pinned
    }

    /// Returns ``use`` with a line pinned to a lesson. Existing pins on that lesson and later ones are dropped.
    func placing(_ line: Int, at lesson: PlanLesson) -> PlanUse {
        var use = use
        let before = lessons.last { $0 < lesson }
        use.places.removeAll { place in before.map { place.lesson > $0 } ?? true }
        if PlanCourse(use, lessons).lines(of: lesson)?.lowerBound != line { use.places.append(PlanUse.Place(lesson: lesson, line: line)) }
        return use
    }
}
