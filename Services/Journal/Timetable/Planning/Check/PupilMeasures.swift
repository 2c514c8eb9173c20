import Foundation

/// A place in the week of a class that breaks no rule but makes learning harder.
struct PupilDrawback: Sendable, Hashable {
    enum Kind: String, Sendable, CaseIterable {
        /// Mathematics is some pupil's last lesson of a day.
        case mathematicsLast
        /// Some pupil has sport directly before mathematics or Russian.
        case sportBeforeCore
        /// A subject of two hours a week stands on adjacent days.
        case adjacentDays
    }

    let kind: Kind
    let schoolClass: UUID
    let lessons: [Int]
    /// In ascending order: two for adjacent days, and otherwise one.
    let weekdays: [Int]
}

/// The drawbacks in the week of one class. Subgroups that share an hour or a subject count once.
struct PupilMeasures: Sendable, Equatable {
    private typealias Sitting = WeekIndex.Sitting
    /// The drawbacks of one kind in one week, and the number of hours or subjects that could be one.
    private typealias Tally = (found: [PupilDrawback], among: Int)

    let id: UUID
    /// Those of the worst week for each kind, in the order of the kinds.
    private(set) var drawbacks: [PupilDrawback] = []
    /// Those of every week of the cycle.
    private(set) var drawbacksOfAnyWeek: Set<PupilDrawback> = []
    /// The hours of mathematics, the hours of sport, and the subjects of two hours.
    private(set) var totals: [PupilDrawback.Kind: Int] = [:]

    /// Measures a class.
    ///
    /// - Parameter sittings: the hours of every lesson of the school, by its index.
    init(_ rules: ClassRules, _ sittings: [[WeekIndex.Sitting]]) {
        id = rules.schoolClass.id
        let weeks: [[Sitting]] = rules.index.cycle.map { week in
            rules.lessons.filter { week.holds[$0] && rules.index.week.lessons[$0].counts }.flatMap { sittings[$0] }
        }
        for kind in PupilDrawback.Kind.allCases {
            let tallies: [Tally] = weeks.map { held in
                switch kind {
                case .mathematicsLast: Self.mathematicsLast(in: held, rules)
                case .sportBeforeCore: Self.sportBeforeCore(in: held, rules)
                case .adjacentDays: Self.adjacentDays(in: held, rules)
                }
            }
            drawbacks += tallies.max { $0.found.count < $1.found.count }?.found ?? []
            drawbacksOfAnyWeek.formUnion(tallies.flatMap(\.found))
            totals[kind] = tallies.map(\.among).max()
        }
    }

    private static func mathematicsLast(in held: [Sitting], _ rules: ClassRules) -> Tally {
        tally(.mathematicsLast, of: held.filter { rules.index.week.lessons[$0.lesson].core == .mathematics }, rules) { sitting, track in
            let isFollowed: Bool = held.contains {
                $0.hour.weekday == sitting.hour.weekday && $0.hour.number > sitting.hour.number && track.mayAttend($0.lesson)
            }
            return isFollowed ? [] : [sitting.lesson]
        }
    }

    private static func sportBeforeCore(in held: [Sitting], _ rules: ClassRules) -> Tally {
        let core: [Sitting] = held.filter { rules.index.week.lessons[$0.lesson].core != nil }
        return tally(.sportBeforeCore, of: held.filter { rules.index.week.lessons[$0.lesson].isSport }, rules) { sitting, track in
            let hour: SchoolWeek.Hour = SchoolWeek.Hour(weekday: sitting.hour.weekday, number: sitting.hour.number + 1)
            return core.first { $0.hour == hour && track.mayAttend($0.lesson) }.map { [sitting.lesson, $0.lesson] } ?? []
        }
    }

    /// Judges each hour of some lessons.
    ///
    /// - Parameter culprits: returns the lessons that make a drawback of an hour for some pupils who have it.
    private static func tally(
        _ kind: PupilDrawback.Kind, of sittings: [Sitting], _ rules: ClassRules, culprits: (Sitting, PupilTrack) -> [Int]
    ) -> Tally {
        let hours: [SchoolWeek.Hour: [Sitting]] = Dictionary(grouping: sittings, by: \.hour)
        let found: [PupilDrawback] = hours.sorted { $0.key < $1.key }.compactMap { hour, same in
            let lessons: [Int] = same.flatMap { one in rules.tracks.filter { $0.mayAttend(one.lesson) }.flatMap { culprits(one, $0) } }
            guard !lessons.isEmpty else { return nil }
            return PupilDrawback(kind: kind, schoolClass: rules.schoolClass.id, lessons: Set(lessons).sorted(), weekdays: [hour.weekday])
        }
        return (found, hours.count)
    }

    private static func adjacentDays(in held: [Sitting], _ rules: ClassRules) -> Tally {
        let index: WeekIndex = rules.index
        var tally: Tally = ([], 0)
        for (_, same) in Dictionary(grouping: held, by: { index.subjects[$0.lesson] }).sorted(by: { $0.key < $1.key }) {
            let common: [Sitting] = same.filter { index.divisions[$0.lesson] == nil }
            let groups: [UUID: [Sitting]] = Dictionary(grouping: same.filter { index.divisions[$0.lesson] != nil }) {
                index.week.lessons[$0.lesson].group
            }
            let courses: [[Sitting]] = groups.isEmpty ? [common] : groups.sorted { $0.key < $1.key }.map { $0.value + common }
            let pairs: [[Sitting]] = courses.filter { $0.count == 2 }
            if !pairs.isEmpty { tally.among += 1 }
            guard let pair = pairs.first(where: { abs($0[0].hour.weekday - $0[1].hour.weekday) == 1 }) else { continue }
            tally.found.append(
                PupilDrawback(
                    kind: .adjacentDays, schoolClass: rules.schoolClass.id, lessons: pair.map(\.lesson).sorted(),
                    weekdays: pair.map(\.hour.weekday).sorted()))
        }
        return tally
    }
}
