import Foundation

/// Decides what FET is asked next: first for whole timetables, then for a better part of the best one while the rest stands still.
struct ComposerSearch {
    /// The number of attempts in a row without an improvement after which the search ends.
    private static let patience: Int = 150

    private let trials: ComposerTrials
    private let movable: [Int]

    private var activities: WeekActivities { trials.activities }
    private var best: ComposerTrials.Judged { trials.best }
    private var blank: ComposerAttempt { ComposerAttempt(accepted: activities.all.map(\.pinned), free: Set(movable)) }
    private var budget: Double { Double(trials.composer.processorSeconds) }
    private var isEarly: Bool { trials.used < budget / 6 }
    /// Whether there is time to win back what an attempt gives up for something weightier.
    private var hasTime: Bool { trials.used < budget / 3 }
    private var putsPupilsFirst: Bool { !activities.index.week.norms.putsTeachersFirst }
    private var allClasses: Set<UUID> { Set(activities.index.classes.keys) }
    private var keepsPresent: Bool { trials.composer.keepsPresent && movable.contains { trials.present[$0] != nil } }

    init(_ trials: ComposerTrials) {
        self.trials = trials
        movable = trials.activities.all.indices.filter { trials.activities[$0].pinned == nil && !trials.activities[$0].starts.isEmpty }
    }

    func run(from earlier: WeekPlacement?) throws {
        let present: ComposerTrials.Judged = best
        if let earlier { trials.offer(activities.starts(in: earlier)) }
        guard !movable.isEmpty else { return }
        for reach in 0...3 where keepsPresent && !faults(of: best).isEmpty { try mend(faults(of: present), of: present, reach: reach) }
        // One rule that cannot be kept must not make all lessons move for the sake of the others.
        for fault in keepsPresent ? faults(of: best) : [] {
            for reach in 2...3 where !trials.isOver && trials.used < budget / 3 && faults(of: best).contains(fault) {
                try mend([fault], of: best, reach: reach)
            }
        }
        if !faults(of: best).isEmpty { try placeAll() }
        if !keepsPresent, faults(of: best).isEmpty { try tightenAll() }
        var idle: Int = 0
        while !trials.isOver, idle < min(Self.patience, 5 + movable.count / 4) {
            let before: Int = trials.improvements
            guard let step = steps(present: present).randomElement(using: &trials.random) else { return }
            try step()
            idle = trials.improvements > before ? 0 : idle + 1
        }
    }

    /// Returns the steps that could improve the best timetable. The weightier ones are listed more often.
    private func steps(present: ComposerTrials.Judged) -> [() throws -> Void] {
        let score: WeekCheck.Score = best.check.score
        let broken: [[Int]] = faults(of: best)
        var found: [() throws -> Void] = []
        func add(_ weight: Int, if isNeeded: Bool, _ step: @escaping () throws -> Void) {
            if isNeeded { found += repeatElement(step, count: weight) }
        }
        add(isEarly ? 48 : 12, if: !broken.isEmpty) {
            try mend(some(broken, count: number(1...(broken.count + 2) / 3)), of: best, reach: number(1...3))
        }
        add(1, if: score.movedLessons > 0, moveBack)
        guard !keepsPresent else {
            add(1, if: score.movedLessons > 0) { try mend(faults(of: present), of: present, reach: number(1...3)) }
            return found
        }
        let lacksLightDays: Bool = score.classesWithoutLightDay > 0
        let isPupilsTurn: Bool = hasTime && !(isEarly && lacksLightDays)
        add(isEarly ? 16 : hasTime && putsPupilsFirst ? 8 : 1, if: lacksLightDays, lightenDays)
        add(putsPupilsFirst ? (isPupilsTurn ? 72 : 8) : 4, if: !drawbacks.isEmpty, removeDrawbacks)
        add(24, if: score.teacherWindows > 0, closeWindows)
        add(1, if: score.singleLessonDays > 0, joinSingleLessons)
        add(2, if: best.check.teachers.contains { $0.hoursBetweenShifts > 0 }, shortenWaits)
        return found
    }

    // MARK: Whole timetables

    /// Asks for a timetable that keeps every rule, and failing that for drafts that give up one rule, or several.
    private func placeAll() throws {
        var attempt: ComposerAttempt = blank
        let isImpossible: Bool = WeekObstacle.all(in: activities.index.week).contains { $0.kind != .pinned }
        if try trials.run(attempt, seconds: isImpossible ? 1 : 1 + budget / 20) != nil { return }
        attempt.concessions = [.evenDays]
        for seconds in isImpossible ? [1] : [budget / 12, budget / 4] where try trials.run(attempt, seconds: seconds) != nil { return }
        if keepsPresent { attempt.preferred = trials.present }
        var isPlaced: Bool = false
        for concession in ComposerAttempt.Concession.allCases.dropFirst() {
            attempt.concessions = [concession]
            if try trials.run(attempt, seconds: 0.5 + budget / 40) != nil { isPlaced = true }
        }
        for count in 2...ComposerAttempt.Concession.allCases.count where !isPlaced {
            attempt.concessions = Set(ComposerAttempt.Concession.allCases.prefix(count))
            isPlaced = try trials.run(attempt, seconds: 0.5 + budget / 40) != nil
        }
    }

    /// Asks for light days in most classes and for few windows, or failing that for one of the two.
    ///
    /// Where pupils come first, it begins by asking for few drawbacks as well.
    private func tightenAll() throws {
        let score: WeekCheck.Score = best.check.score
        guard score.classesWithoutLightDay > best.check.classes.count / 5 || score.teacherWindows > 2 * best.check.teachers.count else {
            return
        }
        let aims: [(sparesPupils: Bool, hasLightDays: Bool, mostWindows: Int?)] = [
            (true, true, 3), (false, true, 2), (false, true, 3), (false, true, nil), (false, false, 2),
        ]
        for (sparesPupils, hasLightDays, mostWindows) in aims where putsPupilsFirst || !sparesPupils {
            var attempt: ComposerAttempt = blank
            if sparesPupils { attempt.sparedClasses = allClasses }
            let turn: Int = number(0...59)
            if hasLightDays {
                attempt.lightDays = best.check.classes.enumerated().compactMap { lightDay(of: $1, turn: turn + $0, .likely) }
            }
            attempt.mostWindows = mostWindows
            if try trials.run(attempt, seconds: 1 + budget / 40) != nil { return }
        }
    }

    // MARK: Broken rules and moved lessons

    /// Returns the movable activities of each broken rule that has any.
    private func faults(of judged: ComposerTrials.Judged) -> [[Int]] {
        var owners: [Int: Int] = [:]
        for member in movable {
            for lesson in activities[member].lessons { owners[lesson] = member }
        }
        return judged.check.brokenRules.map { $0.lessons.compactMap { owners[$0] } }.filter { !$0.isEmpty }
    }

    /// Places the activities of some broken rules anew, and lets others give way.
    private func mend(_ faults: [[Int]], of judged: ComposerTrials.Judged, reach: Int) throws {
        let faulty: Set<Int> = Set(faults.joined())
        let others: Set<Int> = neighbours(of: faulty, reach: reach).filter { judged.starts[$0] != nil }
        var attempt: ComposerAttempt = ComposerAttempt(accepted: judged.starts, free: faulty.union(others), concessions: [.evenDays])
        for member in faulty { attempt.accepted[member] = nil }
        if keepsPresent { attempt.preferred = trials.present }
        try trials.run(attempt, seconds: reach < 3 ? 0.5 : 2)
    }

    /// Returns more activities the greater the reach is: none, those of the same classes, those of the same teachers too, or all.
    private func neighbours(of members: Set<Int>, reach: Int) -> Set<Int> {
        guard reach < 3 else { return Set(movable) }
        var found: Set<Int> = members
        if reach == 2 {
            let rivals: [Int] = trials.resources.exclusives.map(\.members).filter { !members.isDisjoint(with: $0) }.flatMap(\.self)
            found.formUnion(some(rivals, count: 4))
        }
        return reach == 0 ? found : Set(trials.resources.classes.map(\.members).filter { !found.isDisjoint(with: $0) }.joined())
    }

    /// Frees the moved lessons, or a few classes that have some, and asks for their present hours.
    private func moveBack() throws {
        let moved: [Int] = movable.filter { best.starts[$0] != nil && best.starts[$0] != trials.present[$0] }
        let chosen: Set<Int> = Set(some(moved, count: number(1...3)))
        let free: Set<Int> = number(0...2) == 0 ? Set(moved) : neighbours(of: chosen, reach: 1)
        var attempt: ComposerAttempt = keepingMerits(on: Set(activities.grid.weekdays), freeing: free.contains)
        attempt.sparedClasses = allClasses
        if keepsPresent { attempt = ComposerAttempt(accepted: best.starts, free: attempt.free, concessions: [.evenDays]) }
        attempt.preferred = trials.present
        try trials.run(attempt, seconds: 0.5)
    }

    // MARK: Pupils' drawbacks

    /// The drawbacks of the best timetable that have a movable lesson.
    private var drawbacks: [PupilDrawback] {
        let lessons: Set<Int> = Set(movable.flatMap { activities[$0].lessons })
        return best.check.pupils.flatMap(\.drawbacks).filter { !lessons.isDisjoint(with: $0.lessons) }
    }

    /// Places some days anew without one drawback, and without a random share of the others that these days can lose.
    private func removeDrawbacks() throws {
        let all: [PupilDrawback] = drawbacks
        guard let first = some(all, count: 1).first else { return }
        let own: [Int] = some(first.weekdays, count: 2)
        let days: [Int] = activities.index.classes[first.schoolClass]?.days.map(\.weekday) ?? []
        var weekdays: Set<Int> = [own[0]]
        if own.count > 1 { weekdays.formUnion(some(days.filter { abs($0 - own[1]) > 1 }, count: 1)) }
        if number(0...2) == 0 { weekdays.formUnion(some(days.filter { !weekdays.contains($0) }, count: 1)) }
        let others: [PupilDrawback] = all.filter { other in
            let choices: [Set<Int>] = other.weekdays.map { weekdays.contains($0) ? weekdays : [$0] }
            guard other != first, choices.contains(weekdays) else { return false }
            return choices.count == 1 || choices[0].contains { one in choices[1].contains { abs($0 - one) > 1 } }
        }
        var attempt: ComposerAttempt = keepingMerits(on: weekdays)
        attempt.sparedClasses = allClasses
        attempt.mended = [first] + some(others, count: others.count >> (number(0...4) + weekdays.count - 1))
        if putsPupilsFirst, number(0...2) > 0 {
            // FET uses every window that it is allowed, so late in the search only one drawback's own teachers may gain one.
            let classes: [UUID] = hasTime ? attempt.mended.map(\.schoolClass) : []
            for lesson in first.lessons + classes.flatMap({ activities.index.lessonsOfClass[$0] ?? [] }) {
                for teacher in activities.index[lesson].teachers { attempt.windowChanges[teacher] = 1 }
            }
            attempt.withoutSingleLessons.subtract(attempt.windowChanges.filter { $0.value > 0 }.keys)
        }
        try trials.run(attempt, seconds: weekdays.count == 1 ? 0.4 : 1)
    }

    // MARK: Light days, windows and single lessons

    private func lightenDays() throws {
        let heavy: [ClassMeasures] = best.check.classes.filter { !$0.hasLightDay }
        guard let day = some(heavy.compactMap { lightDay(of: $0, turn: number(0...59), .certain) }, count: 1).first else { return }
        var attempt: ComposerAttempt = keepingMerits(around: day.weekday, otherDays: number(1...2))
        attempt.lightDays.append(day)
        // A light day weighs more than drawbacks. One that has resisted so far may cost those of other classes too.
        attempt.sparedClasses.remove(day.schoolClass)
        if !isEarly, hasTime, number(0...1) == 0 { attempt.sparedClasses = [] }
        attempt.withoutSingleLessons = []
        // A light day is worth new windows, but only while there is time to close them again.
        for lesson in activities.index.lessonsOfClass[day.schoolClass] ?? [] where isEarly {
            for teacher in activities.index[lesson].teachers { attempt.windowChanges[teacher] = 1 }
        }
        try trials.run(attempt, seconds: 0.8)
    }

    private func closeWindows() throws {
        guard let weekday = some(best.check.teachers.flatMap(\.windowWeekdays), count: 1).first else { return }
        let waiting: [TeacherMeasures] = best.check.teachers.filter { $0.windowWeekdays.contains(weekday) }
        let isOneDay: Bool = number(0...2) == 0
        var attempt: ComposerAttempt = keepingMerits(around: weekday, otherDays: isOneDay ? 0 : 1)
        for teacher in some(waiting, count: number(1...(waiting.count + 3) / 4)) { attempt.windowChanges[teacher.id] = -1 }
        attempt.withoutSingleLessons = []
        if number(0...2) > 0 { attempt.withShortDaysKept = Set(attempt.windowChanges.keys) }
        try trials.run(attempt, seconds: isOneDay ? 0.3 : 1.5)
    }

    private func joinSingleLessons() throws {
        guard let teacher = some(best.check.teachers.filter { $0.singleLessonDays > 0 }, count: 1).first else { return }
        let weekdays: Set<Int> = Set(teacher.singleLessonWeekdays + some(activities.grid.weekdays, count: number(1...2)))
        var attempt: ComposerAttempt = keepingMerits(on: weekdays)
        attempt.withoutSingleLessons.insert(teacher.id)
        try trials.run(attempt, seconds: 1)
    }

    /// Brings teachers' lessons of the two shifts closer together.
    private func shortenWaits() throws {
        var attempt: ComposerAttempt = keepingMerits(on: Set(some(activities.grid.weekdays, count: 2)))
        let waiting: [TeacherMeasures] = best.check.teachers.filter { $0.hoursBetweenShifts > 0 }
        attempt.sparedClasses = allClasses
        attempt.waitChanges = attempt.windowChanges
        for teacher in some(waiting, count: number(1...6)) { attempt.waitChanges[teacher.id] = -number(1...3) }
        try trials.run(attempt, seconds: 1)
    }

    private func keepingMerits(around weekday: Int, otherDays: Int) -> ComposerAttempt {
        keepingMerits(on: Set([weekday] + some(activities.grid.weekdays.filter { $0 != weekday }, count: otherDays)))
    }

    private func keepingMerits(on weekdays: Set<Int>) -> ComposerAttempt {
        var attempt: ComposerAttempt = keepingMerits(on: weekdays) {
            best.starts[$0].map { weekdays.contains(activities.grid.weekday(of: $0)) } ?? false
        }
        attempt.weekdays = weekdays
        attempt.keepsDayLengths = weekdays.count == 1
        return attempt
    }

    /// Returns an attempt at a part of the best timetable that loses no light day and adds no window or single lesson.
    ///
    /// Where pupils come first, it adds no drawback either.
    private func keepingMerits(on weekdays: Set<Int>, freeing isFree: (Int) -> Bool) -> ComposerAttempt {
        var attempt: ComposerAttempt = ComposerAttempt(
            accepted: best.starts, free: Set(movable.filter { best.starts[$0] != nil && isFree($0) }))
        if putsPupilsFirst { attempt.sparedClasses = allClasses }
        let atRisk: [ClassMeasures] = best.check.classes.filter { !$0.days.contains { $0.isLight && !weekdays.contains($0.weekday) } }
        attempt.lightDays = atRisk.compactMap { lightDay(of: $0, turn: number(0...59), .kept(best.starts, weekdays: weekdays)) }
        for teacher in best.check.teachers {
            attempt.windowChanges[teacher.id] = 0
            // FET would not know that a single lesson beside a club is none.
            let hasOtherWork: Bool = activities.index.blocks[teacher.id]?.contains { !$0.isWish } ?? false
            if teacher.singleLessonDays == 0, !hasOtherWork { attempt.withoutSingleLessons.insert(teacher.id) }
        }
        return attempt
    }

    /// Returns limits for one of the days that a class should have light, or for one of those that are light in a timetable to keep.
    private func lightDay(of measures: ClassMeasures, turn: Int, _ aim: LightDay.Aim) -> LightDay? {
        let weekdays: [Int] = activities.index.week.norms.lightWeekdays
        let days: [ClassMeasures.DayLoad] = measures.days.filter {
            if case .kept = aim { $0.isLight } else { weekdays.contains($0.weekday) }
        }
        guard !days.isEmpty, let own = trials.resources.classes.first(where: { $0.schoolClass.id == measures.id }) else { return nil }
        return LightDay(days[turn % days.count], of: measures, aim, own, activities, random: &trials.random)
    }

    private func number(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &trials.random) }

    private func some<Element>(_ elements: [Element], count: Int) -> [Element] {
        Array(elements.shuffled(using: &trials.random).prefix(count))
    }
}
