import Foundation

/// Decides what FET is asked next: first for whole timetables, then for a better part of the best one while the rest stands still.
struct ComposerSearch {
    /// The number of attempts in a row without an improvement after which the search ends.
    private static let patience: Int = 60

    private let trials: ComposerTrials
    private let movable: [Int]

    private var activities: WeekActivities { trials.activities }
    private var best: ComposerTrials.Judged { trials.best }
    private var blank: ComposerAttempt { ComposerAttempt(accepted: activities.all.map(\.pinned), free: Set(movable)) }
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
        add(8, if: !broken.isEmpty) { try mend(some(broken, count: number(1...(broken.count + 2) / 3)), of: best, reach: number(1...3)) }
        add(1, if: score.movedLessons > 0, moveBack)
        guard !keepsPresent else {
            add(1, if: score.movedLessons > 0) { try mend(faults(of: present), of: present, reach: number(0...3)) }
            return found
        }
        add(4, if: score.classesWithoutLightDay > 0, lightenDays)
        add(8, if: score.teacherWindows > 0, closeWindows)
        add(1, if: score.singleLessonDays > 0, joinSingleLessons)
        return found
    }

    // MARK: Whole timetables

    /// Asks for a timetable that keeps every rule, and failing that for drafts that give up one rule, or several.
    private func placeAll() throws {
        var attempt: ComposerAttempt = blank
        let isImpossible: Bool = WeekObstacle.all(in: activities.index.week).contains { $0.kind != .pinned }
        if try trials.run(attempt, share: isImpossible ? 0.02 : 0.08) != nil { return }
        attempt.concessions = [.evenDays]
        for share in isImpossible ? [0.02] : [0.08, 0.25] where try trials.run(attempt, share: share) != nil { return }
        if keepsPresent { attempt.preferred = trials.present }
        var isPlaced: Bool = false
        for concession in ComposerAttempt.Concession.allCases.dropFirst() {
            attempt.concessions = [concession]
            if try trials.run(attempt, share: 0.04) != nil { isPlaced = true }
        }
        for count in 2...ComposerAttempt.Concession.allCases.count where !isPlaced {
            attempt.concessions = Set(ComposerAttempt.Concession.allCases.prefix(count))
            isPlaced = try trials.run(attempt, share: 0.04) != nil
        }
    }

    /// Asks for light days in all classes and ever fewer windows, until FET finds no timetable soon.
    private func tightenAll() throws {
        var attempt: ComposerAttempt = blank
        attempt.lightDays = best.check.classes.enumerated().compactMap { lightDay(of: $1, turn: $0, keeping: nil) }
        for most in [3, 1, 0]
        where best.check.score.classesWithoutLightDay > 0 || best.check.teachers.contains(where: { $0.windows > most }) {
            attempt.mostWindows = most
            if try trials.run(attempt, share: 0.06) != nil { continue }
            guard most == 3 else { return }
            attempt.lightDays = []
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
        try trials.run(attempt, share: reach < 3 ? 0.01 : 0.03)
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
        var attempt: ComposerAttempt = keepingMerits(freeing: free.contains)
        if keepsPresent { attempt = ComposerAttempt(accepted: best.starts, free: attempt.free, concessions: [.evenDays]) }
        attempt.preferred = trials.present
        try trials.run(attempt, share: 0.01)
    }

    // MARK: Light days, windows and single lessons

    private func lightenDays() throws {
        let heavy: [ClassMeasures] = best.check.classes.filter { !$0.hasLightDay }
        let possible: [LightDay] = heavy.compactMap { lightDay(of: $0, turn: number(0...59), keeping: nil) }
        let days: [LightDay] = some(possible, count: number(1...4))
        let own: Set<Int> = Set(movable.filter { member in days.contains { activities[member].classes.contains($0.schoolClass) } })
        guard !own.isEmpty else { return }
        var attempt: ComposerAttempt = keepingMerits(freeing: neighbours(of: own, reach: number(1...2)).contains)
        attempt.lightDays += days
        for member in own { attempt.accepted[member] = nil }
        attempt.withoutSingleLessons = []
        try trials.run(attempt, share: 0.01)
    }

    private func closeWindows() throws {
        guard let weekday = some(best.check.teachers.flatMap(\.windowWeekdays), count: 1).first else { return }
        var attempt: ComposerAttempt = keepingMerits(around: weekday, otherDays: number(0...1))
        let waiting: [TeacherMeasures] = best.check.teachers.filter { $0.windowWeekdays.contains(weekday) }
        for teacher in some(waiting, count: number(1...(waiting.count + 1) / 2)) { attempt.windowChanges[teacher.id] = -1 }
        attempt.withoutSingleLessons = []
        try trials.run(attempt, share: 0.01)
    }

    private func joinSingleLessons() throws {
        guard let teacher = some(best.check.teachers.filter { $0.singleLessonDays > 0 }, count: 1).first else { return }
        let weekdays: Set<Int> = Set(teacher.singleLessonWeekdays + some(activities.grid.weekdays, count: 2))
        var attempt: ComposerAttempt = keepingMerits(on: weekdays)
        attempt.withoutSingleLessons.insert(teacher.id)
        try trials.run(attempt, share: 0.02)
    }

    private func keepingMerits(around weekday: Int, otherDays: Int) -> ComposerAttempt {
        keepingMerits(on: Set([weekday] + some(activities.grid.weekdays.filter { $0 != weekday }, count: otherDays)))
    }

    private func keepingMerits(on weekdays: Set<Int>) -> ComposerAttempt {
        keepingMerits { best.starts[$0].map { weekdays.contains(activities.grid.weekday(of: $0)) } ?? false }
    }

    /// Returns an attempt at a part of the best timetable that loses no light day and adds no window or single lesson.
    private func keepingMerits(freeing isFree: (Int) -> Bool) -> ComposerAttempt {
        var attempt: ComposerAttempt = ComposerAttempt(
            accepted: best.starts, free: Set(movable.filter { best.starts[$0] != nil && isFree($0) }))
        attempt.lightDays = best.check.classes.filter(\.hasLightDay).compactMap {
            lightDay(of: $0, turn: number(0...59), keeping: best.starts)
        }
        for teacher in best.check.teachers {
            attempt.windowChanges[teacher.id] = 0
            // FET would not know that a single lesson beside a club is none.
            let hasOtherWork: Bool = activities.index.blocks[teacher.id]?.contains { !$0.isWish } ?? false
            if teacher.singleLessonDays == 0, !hasOtherWork { attempt.withoutSingleLessons.insert(teacher.id) }
        }
        return attempt
    }

    /// Returns limits for one of the days that a class should have light, or for one of those that are light in a timetable to keep.
    private func lightDay(of measures: ClassMeasures, turn: Int, keeping starts: [Int?]?) -> LightDay? {
        let weekdays: [Int] = activities.index.week.norms.lightWeekdays
        let days: [ClassMeasures.DayLoad] = measures.days.filter { starts == nil ? weekdays.contains($0.weekday) : $0.isLight }
        guard !days.isEmpty, let own = trials.resources.classes.first(where: { $0.schoolClass.id == measures.id }) else { return nil }
        return LightDay(days[turn % days.count], of: measures, keeping: starts, own, activities, random: &trials.random)
    }

    private func number(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &trials.random) }

    private func some<Element>(_ elements: [Element], count: Int) -> [Element] {
        Array(elements.shuffled(using: &trials.random).prefix(count))
    }
}
