import Foundation

/// A week with the look-ups that the check and the obstacles share.
struct WeekIndex: Sendable {
    /// One hour of a placed lesson. A double has two.
    struct Sitting: Sendable {
        let lesson: Int
        let hour: SchoolWeek.Hour
        /// Nil if no bell rings for it.
        let span: SchoolWeek.Span?
        let rooms: [String]

        /// Whether two overlap by the clock; by their numbers where a bell is missing.
        func overlaps(_ other: Sitting) -> Bool {
            guard let span, let otherSpan = other.span else { return hour == other.hour }
            return span.overlaps(otherSpan)
        }
    }

    /// The weeks of a year in which the same lessons are held.
    struct CycleWeek: Sendable {
        /// Whether each lesson is held.
        let holds: [Bool]
        /// The share of all weeks that are like this.
        var share: Double
    }

    /// The number of weeks that are looked at: more than a year, and a multiple of every cycle of up to six weeks.
    private static let horizon: Int = 60

    let week: SchoolWeek
    let classes: [UUID: SchoolWeek.SchoolClass]
    let lessonsOfClass: [UUID: [Int]]
    let blocks: [UUID: [SchoolWeek.Block]]
    let cycle: [CycleWeek]
    /// The subgroups whose pupils are known.
    let filledGroups: Set<UUID>
    /// A number for each lesson's subject, because comparing Russian names is slow.
    let subjects: [Int]
    /// A number for each lesson's division; nil for whole classes.
    let divisions: [Int?]

    init(_ week: SchoolWeek) {
        self.week = week
        classes = Dictionary(week.classes.map { ($0.id, $0) }) { first, _ in first }
        blocks = Dictionary(grouping: week.blocks, by: \.teacher)
        filledGroups = Set(week.classes.flatMap(\.pupilSets).joined())
        var own: [UUID: [Int]] = [:]
        for (index, lesson) in week.lessons.enumerated() {
            for id in Set(lesson.classes) { own[id, default: []].append(index) }
        }
        lessonsOfClass = own
        var numbers: [String: Int] = [:]
        func number(of name: String) -> Int {
            let found: Int = numbers[name] ?? numbers.count
            numbers[name] = found
            return found
        }
        subjects = week.lessons.map { number(of: $0.subject) }
        divisions = week.lessons.map { $0.division.map(number(of:)) }
        let masks: [WeekMask] = Array(Set(week.lessons.map(\.weeks)))
        let alike: [[Int]] = Array(Dictionary(grouping: 1...Self.horizon) { number in masks.map { $0.holds(inWeek: number) } }.values)
        cycle = alike.sorted { $0[0] < $1[0] }.map { weeks in
            CycleWeek(holds: week.lessons.map { $0.weeks.holds(inWeek: weeks[0]) }, share: Double(weeks.count) / Double(Self.horizon))
        }
    }

    subscript(lesson: Int) -> SchoolWeek.Lesson { week.lessons[lesson] }

    /// Returns the class whose bells and building a lesson has.
    func home(of lesson: Int) -> SchoolWeek.SchoolClass? { week.lessons[lesson].classes.first.flatMap { classes[$0] } }

    func sittings(of lesson: Int, at place: SchoolWeek.Place?) -> [Sitting] {
        guard let place else { return [] }
        let home: SchoolWeek.SchoolClass? = home(of: lesson)
        return (0..<max(1, week.lessons[lesson].length)).map { offset in
            let hour: SchoolWeek.Hour = SchoolWeek.Hour(weekday: place.hour.weekday, number: place.hour.number + offset)
            return Sitting(lesson: lesson, hour: hour, span: home?.span(of: hour), rooms: place.rooms)
        }
    }

    func blocks(of teacher: UUID, during span: SchoolWeek.Span) -> [SchoolWeek.Block] {
        (blocks[teacher] ?? []).filter { $0.span.overlaps(span) }
    }

    /// Returns the most lessons that a subject may have on a day, if it has `weekly` of them in a class's week.
    static func dailyShare(of weekly: Int, in schoolClass: SchoolWeek.SchoolClass) -> Int {
        let days: Int = max(1, schoolClass.days.count)
        return (weekly + days - 1) / days
    }
}

extension SchoolWeek {
    /// Whether some pupil attends both lessons.
    ///
    /// While the pupils of a group are unknown, it shares them with every group of another division to which it is not tied.
    func sharePupils(_ one: Lesson, _ other: Lesson) -> Bool {
        guard one.classes.contains(where: other.classes.contains) else { return false }
        guard one.division != nil, other.division != nil, one.group != other.group else { return true }
        let sets: [Set<UUID>] = (one.classes + other.classes).compactMap(schoolClass).flatMap(\.pupilSets)
        let own: [Set<UUID>] = sets.filter { $0.contains(one.group) }
        if !own.isEmpty, sets.contains(where: { $0.contains(other.group) }) { return own.contains { $0.contains(other.group) } }
        return one.division != other.division && (one.tie == nil || one.tie != other.tie)
    }

    /// The lessons that are placed as one, because they are tied or sit together. Every lesson is in exactly one bundle.
    var bundles: [[Int]] {
        var parents: [Int] = Array(lessons.indices)
        func root(of lesson: Int) -> Int {
            var found: Int = lesson
            while parents[found] != found { found = parents[found] }
            return found
        }
        for links in [lessons.map(\.tie), lessons.map(\.meeting)] {
            var firsts: [Int: Int] = [:]
            for case (let lesson, let link?) in links.enumerated() {
                let first: Int = root(of: firsts[link] ?? lesson)
                let own: Int = root(of: lesson)
                firsts[link] = first
                parents[own] = first
            }
        }
        return Dictionary(grouping: lessons.indices, by: root(of:)).values.sorted { $0[0] < $1[0] }
    }
}
