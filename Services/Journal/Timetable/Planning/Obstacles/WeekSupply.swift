import Foundation

/// The hours that each class must fill and that each lesson can take, in one week of the cycle.
///
/// Every figure errs toward the possible, so that an obstacle is a proof.
struct WeekSupply {
    /// How many lessons a class has, and how many its days hold.
    struct ClassCapacity {
        let schoolClass: SchoolWeek.SchoolClass
        /// The weekly lessons of the pupil who has most.
        let needed: Int
        /// The most lessons of each weekday, without the one that a day with sport adds.
        let limits: [Int: Int]
        /// 1 if one day may be longer for its sport, or else 0.
        let extra: Int
        /// The hours that can push a lesson beyond the daily limit, because some pupil does not have them or they do not count.
        let padding: Int
        /// The weekdays on which a lesson is pinned before the first.
        let earlyDays: Set<Int>

        var available: Int { limits.values.reduce(extra, +) }

        /// Returns the lessons that a day must have, because the other days cannot hold them.
        func fewest(on weekday: Int) -> Int { max(0, min(needed, available) - available + (limits[weekday] ?? 0)) }

        /// Returns the first hours of a day, a lesson 0 apart.
        func firstHours(_ count: Int, on weekday: Int) -> [SchoolWeek.Hour] {
            let bells: [SchoolWeek.Bell] = schoolClass.day(weekday)?.bells.filter { $0.number > 0 } ?? []
            return bells.prefix(max(0, count)).map { SchoolWeek.Hour(weekday: weekday, number: $0.number) }
        }
    }

    /// Lessons that are placed as one.
    struct Bundle {
        let lessons: [Int]
        let classes: [UUID]
        let isPinned: Bool
        /// The hours that its lessons can take, each with the teachers whom it surely needs then.
        var open: [SchoolWeek.Hour: Set<UUID>] = [:]
        /// The clock times of those hours.
        var spans: Set<SchoolWeek.Span> = []
        /// The blocks that keep it from other hours.
        var closed: [SchoolWeek.Hour: [SchoolWeek.Block]] = [:]
    }

    let index: WeekIndex
    let classes: [ClassCapacity]
    let bundles: [Bundle]
    let bundlesOfClass: [UUID: [Bundle]]

    init(_ index: WeekIndex, in week: WeekIndex.CycleWeek) {
        self.index = index
        let held: [[Int]] = index.week.bundles.map { $0.filter { week.holds[$0] } }.filter { !$0.isEmpty }
        let places: [Int: Int] = Dictionary(held.flatMap { bundle in bundle.map { ($0, bundle[0]) } }) { first, _ in first }
        classes = index.week.classes.map { Self.capacity(of: $0, bundleOfLesson: places, index) }
        var reach: [UUID: [SchoolWeek.Hour]] = [:]
        for one in classes {
            reach[one.schoolClass.id] = one.limits.flatMap { one.firstHours($0.value + one.extra + one.padding, on: $0.key) }
        }
        bundles = held.map { Self.bundle(of: $0, reach: reach, index) }
        var own: [UUID: [Bundle]] = [:]
        for bundle in bundles {
            for id in bundle.classes { own[id, default: []].append(bundle) }
        }
        bundlesOfClass = own
    }

    private static func capacity(of schoolClass: SchoolWeek.SchoolClass, bundleOfLesson: [Int: Int], _ index: WeekIndex) -> ClassCapacity {
        let hours: [(lesson: Int, slot: [Int])] = (index.lessonsOfClass[schoolClass.id] ?? []).flatMap { lesson in
            bundleOfLesson[lesson].map { bundle in (0..<max(1, index[lesson].length)).map { (lesson, [bundle, $0]) } } ?? []
        }
        let counted: [(lesson: Int, slot: [Int])] = hours.filter { index[$0.lesson].counts }
        let loads: [Int] = PupilTrack.all(of: schoolClass, index).map { $0.load(of: counted, index) }
        let limit: Int = index.week.norms.dailyLimit(grade: schoolClass.grade)
        let early: Set<Int> = Set(counted.compactMap { index[$0.lesson].pinned?.hour }.filter { $0.number == 0 }.map(\.weekday))
        let rung: [(Int, Int)] = schoolClass.days.map { day in
            (day.weekday, day.bells.count { $0.number > 0 || early.contains(day.weekday) })
        }
        let hasSportDay: Bool = index.week.norms.hasSportDay(grade: schoolClass.grade) && counted.contains { index[$0.lesson].isSport }
        return ClassCapacity(
            schoolClass: schoolClass, needed: loads.max() ?? 0,
            limits: Dictionary(rung, uniquingKeysWith: max).mapValues { min($0, limit) },
            extra: hasSportDay && rung.contains { $0.1 > limit } ? 1 : 0, padding: Set(hours.map(\.slot)).count - (loads.min() ?? 0),
            earlyDays: early)
    }

    /// Finds the hours of a bundle. A pinned one has its own whatever that breaks, which is an obstacle of its own kind.
    private static func bundle(of lessons: [Int], reach: [UUID: [SchoolWeek.Hour]], _ index: WeekIndex) -> Bundle {
        let pin: SchoolWeek.Hour? = lessons.lazy.compactMap { index[$0].pinned?.hour }.first
        var bundle: Bundle = Bundle(lessons: lessons, classes: Set(lessons.flatMap { index[$0].classes }).sorted(), isPinned: pin != nil)
        guard let home = index.home(of: lessons[0]) else { return bundle }
        // The teacher of a single lesson that is tied to a double is free in the second hour.
        let longest: Int = lessons.map { index[$0].length }.max() ?? 1
        let team: Set<UUID> = Set(lessons.filter { index[$0].length == longest }.flatMap { index[$0].teachers })
        for start in pin.map({ [$0] }) ?? (index[lessons[0]].counts ? reach[home.id] ?? [] : home.hours) {
            let sittings: [WeekIndex.Sitting] = lessons.flatMap { index.sittings(of: $0, at: SchoolWeek.Place(hour: start)) }
            guard bundle.isPinned || sittings.allSatisfy(index.ringsForAll) else { continue }
            var blocks: [SchoolWeek.Block] = []
            for sitting in sittings where !bundle.isPinned {
                guard let span = sitting.span else { continue }
                for teacher in index.week.lessons[sitting.lesson].teachers { blocks += index.blocks(of: teacher, during: span) }
            }
            for sitting in sittings {
                guard blocks.isEmpty else {
                    bundle.closed[sitting.hour, default: []] += blocks
                    continue
                }
                bundle.open[sitting.hour] = team
                if let span = sitting.span { bundle.spans.insert(span) }
            }
        }
        return bundle
    }
}
