import Support

/// A week of a school whose classes have no timetable, and what its pages must say. It knows nothing of the services.
struct RoutineWeek: Sendable {
    typealias Moment = DayPlan.Moment
    typealias Fact = DayModel.Fact

    struct Routine {
        /// The days of the week, with 0 for Monday.
        var days: [Int] = [0, 1, 2, 3, 4]
        /// The usual start in minutes.
        var start: Int?
    }

    /// A class teacher records that a pupil is ill for a day.
    struct Illness {
        let pupil: Int
        let day: Int
        let isBeforeDeadline: Bool
    }

    static let days: ClosedRange<Int> = 0...5
    /// When the pages are read during lessons, and after the gate has let everybody out.
    static func morning(of day: Int) -> Moment { Moment(day, 9, 50) }
    static func dusk(of day: Int) -> Moment { Moment(day, 18) }

    let plan: DayPlan
    let keepsMarks: Bool
    /// What the school has entered, by class. One class without a timetable has no entry.
    let entered: [Int: Routine]
    let quarantine: (schoolClass: Int, day: Int)
    private(set) var illnesses: [Illness] = []

    /// - Parameter hasTimetable: whether one class has a timetable all the same.
    init(keepsMarks: Bool, hasTimetable: Bool, using dice: inout SeededGenerator) {
        let drawn = DayPlan(using: &dice)
        let seniors: [Int] = [3, 4, 5].shuffled(using: &dice)
        plan = drawn.withTimetable(onlyFor: hasTimetable ? [seniors[0]] : [])
        self.keepsMarks = keepsMarks
        let others: [Int] = ([0, 1, 2] + seniors.dropFirst()).shuffled(using: &dice)
        let free: Int = dice.below(5)
        entered = [
            others[0]: Routine(days: Array(Self.days), start: 8 * 60 + 30), others[1]: Routine(start: 13 * 60 + 30),
            others[2]: Routine(days: Self.days.filter { $0 != free }), others[3]: Routine(start: 8 * 60 + 30),
        ]
        quarantine = (others[3], dice.below(5))
        for day in Self.days {
            let absent: [Int] = DayPlan.pupils.filter { isDue(DayPlan.schoolClass(of: $0), on: day) && !comes($0, on: day) }
            guard let pupil = absent.shuffled(using: &dice).first else { continue }
            illnesses.append(Illness(pupil: pupil, day: day, isBeforeDeadline: day.isMultiple(of: 2)))
        }
    }

    func passing(on day: Int) -> [Int] { DayPlan.pupils.filter { comes($0, on: day) && isWatched($0) } }

    /// Nil for a class that has a timetable.
    private func routine(of schoolClass: Int) -> Routine? {
        plan.classesWithoutTimetable.contains(schoolClass) ? entered[schoolClass] ?? Routine() : nil
    }

    private func isDue(_ schoolClass: Int, on day: Int) -> Bool {
        (routine(of: schoolClass)?.days.contains(day) ?? plan.isInTimetable(schoolClass, on: day)) && quarantine != (schoolClass, day)
    }

    private func comes(_ pupil: Int, on day: Int) -> Bool { isDue(DayPlan.schoolClass(of: pupil), on: day) && plan.takesPart[pupil][day] }

    private func isWatched(_ pupil: Int) -> Bool { DayModel(plan: plan).isWatched(pupil) }

    // MARK: - What the pages say

    var facts: Set<Fact> {
        Set(
            Self.days.flatMap { day in
                kitchen(on: day) + head(on: day) + DayPlan.pupils.flatMap { family(of: $0, on: day) + guarding($0, on: day) }
            })
    }

    private enum Place: String {
        case here, excused, missing, others, atHome
    }

    /// Returns where a pupil is in the morning; nil on his class's free day.
    private func place(of pupil: Int, on day: Int) -> Place? {
        let home: Int = DayPlan.schoolClass(of: pupil)
        guard isDue(home, on: day) else { return quarantine == (home, day) ? .atHome : nil }
        if passing(on: day).contains(pupil) { return .here }
        if illnesses.contains(where: { $0.pupil == pupil && $0.day == day }) { return .excused }
        let hasBegun: Bool = routine(of: home).map { ($0.start ?? .max) <= Self.morning(of: day).minute } ?? true
        return hasBegun && isWatched(pupil) && !passing(on: day).isEmpty ? .missing : .others
    }

    private func kitchen(on day: Int) -> [Fact] {
        DayPlan.classes.filter { isDue($0, on: day) }.map { schoolClass in
            let off: Int = illnesses.count { $0.day == day && $0.isBeforeDeadline && DayPlan.schoolClass(of: $0.pupil) == schoolClass }
            return .portions(schoolClass: schoolClass, day: day, askedOn: day, 2 - off)
        }
    }

    private func head(on day: Int) -> [Fact] {
        Dictionary(grouping: DayPlan.pupils.compactMap { place(of: $0, on: day) }, by: \.rawValue)
            .map { .counted(day: day, as: $0.key, $0.value.count) }
    }

    private func family(of pupil: Int, on day: Int) -> [Fact] {
        let home: Int = DayPlan.schoolClass(of: pupil)
        let place: Place? = place(of: pupil, on: day)
        let status: DayModel.Status =
            switch place {
            case nil: .lessons(0)
            case .here?: .passedGate
            case .atHome?: .atHome(.suspended)
            case .excused?: .unknown("отсутствует, школа знает")
            case .missing? where routine(of: home) == nil: .noEntry
            case .missing?, .others?: routine(of: home).map { .unknown(unseen(in: home, $0)) } ?? .lessons(DayPlan.lessons.count)
            }
        return [.letter(pupil: pupil, day: day, status, topics: 0)]
            + (place == .missing ? [.alarm(pupil: pupil, day: day, inShift: 1)] : [])
    }

    /// Returns what the letter says of a pupil whom nothing has seen. It speaks of an entry only where there is a gate.
    private func unseen(in schoolClass: Int, _ routine: Routine) -> String {
        guard plan.classesWithoutGate.contains(schoolClass) else { return "вход не отмечен" }
        return routine.start.map { "уроки с \($0 / 60):\($0 % 60)" } ?? "учебный день"
    }

    private func guarding(_ pupil: Int, on day: Int) -> [Fact] {
        let routine: Routine? = routine(of: DayPlan.schoolClass(of: pupil))
        let (morning, dusk) = (Self.morning(of: day).minute, Self.dusk(of: day).minute)
        switch place(of: pupil, on: day) {
        case .here?:
            return [.onRoll(pupil: pupil, day: day, minute: morning)]
                + (routine == nil ? [.heldAtGate(pupil: pupil, day: day, minute: morning)] : [])
        case .others? where !isWatched(pupil) || passing(on: day).isEmpty:
            let minutes: [Int] = routine.map { own in [morning, dusk].filter { (own.start ?? 0) - 15 <= $0 } } ?? [morning]
            return minutes.map { .onRoll(pupil: pupil, day: day, minute: $0) }
        default: return []
        }
    }
}
