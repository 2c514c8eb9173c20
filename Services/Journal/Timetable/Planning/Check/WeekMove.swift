import Foundation

/// What would follow from moving a lesson, with those that are tied to it, to another hour.
struct WeekMove: Sendable, Equatable {
    let hour: SchoolWeek.Hour
    /// The whole timetable after the move.
    let placement: WeekPlacement
    /// The rules that the move would break or break further. The moved lessons' own pins are not among them.
    let findings: [WeekFinding]
    /// The lessons that its pupils had at that hour, and that take its old place.
    var swapped: [Int] = []
    /// The kinds of pupils' drawbacks that the move would bring. A move to an hour that is not free is not measured.
    var drawbacks: [PupilDrawback.Kind] = []

    /// Whether pupils, teachers and a room are free then. The move may still leave a window or make a day too long.
    var isFree: Bool { !findings.contains(where: \.kind.isConflict) }
}

extension WeekFinding.Kind {
    /// Whether it says that a lesson cannot be held at its hour, wherever the lessons of other hours stand.
    var isConflict: Bool { [.teacherClash, .roomClash, .pupilClash, .teacherBusy, .blockedHour, .travel, .noBell].contains(self) }
}

extension SchoolWeek {
    /// Returns the moves of a lesson to the hours at which its pupils, its teachers and a room are free.
    func freePlaces(for lesson: Int, in placement: WeekPlacement) -> [WeekMove] { moves(of: lesson, in: placement).filter(\.isFree) }

    /// Returns the moves of a lesson to every other hour of its class, except swaps of identical lessons.
    ///
    /// What its pupils have at that hour swaps places with it, unless that is pinned. A lesson keeps its room where that is free.
    func moves(of lesson: Int, in placement: WeekPlacement) -> [WeekMove] {
        guard let mover = BundleMover(lesson, in: placement, WeekIndex(self)) else { return [] }
        return (mover.index.home(of: lesson)?.hours ?? []).filter { $0 != placement[lesson]?.hour }.map(mover.move(to:))
            .filter(mover.changesWeek)
    }
}

extension SchoolWeek.SchoolClass {
    /// Every hour for which a bell rings, in the order of the week.
    var hours: [SchoolWeek.Hour] { days.flatMap { day in day.bells.map { SchoolWeek.Hour(weekday: day.weekday, number: $0.number) } } }
}

/// Tries a bundle of lessons at other hours, and judges only the classes, teachers and rooms that a move touches.
private struct BundleMover {
    typealias Hour = SchoolWeek.Hour
    typealias Sitting = WeekIndex.Sitting

    /// A drawback with subjects in place of its lessons, so that it stays the same when two lessons of one subject swap places.
    private struct DrawbackSite: Hashable {
        let kind: PupilDrawback.Kind
        let schoolClass: UUID
        let weekdays: [Int]
        let subjects: Set<Int>
    }

    let index: WeekIndex
    private let bundle: [Int]
    /// The other bundles that have some of its pupils.
    private let rivals: [[Int]]
    private let original: WeekPlacement
    private let sittings: [[Sitting]]
    private let rules: [ClassRules]
    /// The figure of each finding that those classes have before the move, by its site.
    private let known: [WeekFinding: Double]
    private let knownDrawbacks: Set<DrawbackSite>

    init?(_ lesson: Int, in placement: WeekPlacement, _ index: WeekIndex) {
        let bundles: [[Int]] = index.week.bundles
        guard let bundle = bundles.first(where: { $0.contains(lesson) }) else { return nil }
        func competes(_ other: Int) -> Bool {
            bundle.contains { index.week.sharePupils(index[$0], index[other]) && index[$0].weeks.meets(index[other].weeks) }
        }
        let sittings: [[Sitting]] = index.week.lessons.indices.map { index.sittings(of: $0, at: placement[$0]) }
        self.index = index
        self.bundle = bundle
        self.sittings = sittings
        original = placement
        rivals = bundles.filter { $0 != bundle && $0.contains(where: competes) }
        let classes: Set<UUID> = Set((bundle + rivals.joined()).flatMap { index[$0].classes })
        rules = index.week.classes.filter { classes.contains($0.id) }.map { ClassRules($0, index) }
        known = Dictionary(rules.flatMap { $0.findings(sittings) }.map { ($0.site, $0.actual) }, uniquingKeysWith: max)
        knownDrawbacks = Self.drawbacks(of: rules, sittings)
    }

    func move(to hour: Hour) -> WeekMove {
        let swaps: [(lesson: Int, hour: Hour)] = swaps(for: hour)
        let steps: [(lesson: Int, hour: Hour)] = bundle.map { ($0, hour) } + swaps
        let moved: [Int] = steps.map(\.lesson)
        var near: [Sitting] = neighbours(of: moved, on: steps.map(\.hour.weekday))
        var placement: WeekPlacement = original
        var all: [[Sitting]] = sittings
        for (lesson, hour) in steps {
            placement[lesson] = place(of: lesson, at: hour, beside: near)
            all[lesson] = index.sittings(of: lesson, at: placement[lesson])
            near += all[lesson]
        }
        let classes: Set<UUID> = Set(moved.flatMap { index[$0].classes })
        var found: [WeekFinding] = LessonRules(index: index, placement: placement).findings(of: moved)
        found += ResourceRules(index: index, sittings: near).findings
        let touched: [ClassRules] = rules.filter { classes.contains($0.schoolClass.id) }
        found += touched.flatMap { $0.findings(all) }
        let added: [WeekFinding] = WeekFinding.merged(found.filter { $0.kind.isRule && $0.kind != .pinMoved }).filter { finding in
            finding.kind.isConflict ? finding.lessons.contains(where: moved.contains) : finding.actual > known[finding.site] ?? -1
        }
        var move: WeekMove = WeekMove(hour: hour, placement: placement, findings: added, swapped: swaps.map(\.lesson))
        guard move.isFree else { return move }
        let brought: Set<DrawbackSite> = Self.drawbacks(of: touched, all).subtracting(knownDrawbacks)
        move.drawbacks = PupilDrawback.Kind.allCases.filter { kind in brought.contains { $0.kind == kind } }
        return move
    }

    private static func drawbacks(of classes: [ClassRules], _ sittings: [[Sitting]]) -> Set<DrawbackSite> {
        let sites: [DrawbackSite] = classes.flatMap { rules in
            PupilMeasures(rules, sittings).drawbacksOfAnyWeek.map { drawback in
                DrawbackSite(
                    kind: drawback.kind, schoolClass: drawback.schoolClass, weekdays: drawback.weekdays,
                    subjects: Set(drawback.lessons.map { rules.index.subjects[$0] }))
            }
        }
        return Set(sites)
    }

    /// Whether a move gives some group another subject or teacher at some hour.
    func changesWeek(_ move: WeekMove) -> Bool {
        let moved: [Int] = bundle + move.swapped
        func isAlike(_ one: SchoolWeek.Lesson, _ other: SchoolWeek.Lesson) -> Bool {
            (one.group, one.subject, one.length, one.weeks) == (other.group, other.subject, other.length, other.weeks)
                && Set(one.teachers) == Set(other.teachers)
        }
        return moved.contains { lesson in
            !moved.contains { original[$0]?.hour == move.placement[lesson]?.hour && isAlike(index[$0], index[lesson]) }
        }
    }

    /// Gives the lessons that begin at the hours which the bundle enters the hours which it leaves.
    private func swaps(for hour: Hour) -> [(lesson: Int, hour: Hour)] {
        let old: Set<Hour> = Set(bundle.flatMap { sittings[$0] }.map(\.hour))
        let new: Set<Hour> = Set(bundle.flatMap { index.sittings(of: $0, at: SchoolWeek.Place(hour: hour)) }.map(\.hour))
        return zip(new.subtracting(old).sorted(), old.subtracting(new).sorted()).flatMap { entered, left in
            rivals.filter { $0.allSatisfy { original[$0]?.hour == entered && index[$0].pinned == nil } }.joined().map { ($0, left) }
        }
    }

    /// Returns the hours of the other lessons that have a teacher or a room of the moved ones.
    private func neighbours(of moved: [Int], on weekdays: [Int]) -> [Sitting] {
        let teachers: Set<UUID> = Set(moved.flatMap { index[$0].teachers })
        let rooms: Set<String> = Set(moved.flatMap { index[$0].roomChoices + (original[$0]?.rooms ?? []) })
        return sittings.joined().filter { other in
            guard weekdays.contains(other.hour.weekday), !moved.contains(other.lesson) else { return false }
            return !teachers.isDisjoint(with: index[other.lesson].teachers) || !rooms.isDisjoint(with: other.rooms)
        }
    }

    private func place(of lesson: Int, at hour: Hour, beside taken: [Sitting]) -> SchoolWeek.Place {
        let choices: [[String]] = ([original[lesson]?.rooms ?? []] + index[lesson].roomChoices.map { [$0] }).filter { !$0.isEmpty }
        let places: [SchoolWeek.Place] = choices.map { SchoolWeek.Place(hour: hour, rooms: $0) }
        let free: SchoolWeek.Place? = places.first { place in
            let own: [Sitting] = index.sittings(of: lesson, at: place)
            let rules: ResourceRules = ResourceRules(index: index, sittings: taken.filter { own.contains(where: $0.overlaps) } + own)
            return !rules.findings.contains { $0.kind == .roomClash && $0.lessons.contains(lesson) }
        }
        return free ?? places.first ?? SchoolWeek.Place(hour: hour)
    }
}
