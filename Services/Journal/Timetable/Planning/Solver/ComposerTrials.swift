import Foundation
import Glibc

/// Runs attempts within the composer's processor time, has the check judge them, and keeps the best. It stays on one thread.
final class ComposerTrials {
    /// A timetable with the check's verdict.
    struct Judged {
        let starts: [Int?]
        let placement: WeekPlacement
        let check: WeekCheck

        init(_ starts: [Int?], _ activities: WeekActivities) {
            self.starts = starts
            placement = activities.placement(starts)
            check = WeekCheck(activities.index.week, placement)
        }
    }

    let composer: TimetableComposer
    let activities: WeekActivities
    let resources: WeekResources
    /// The slots of the present timetable.
    let present: [Int?]
    var random: ComposerRandom
    private(set) var best: Judged
    /// How often the best timetable has become better.
    private(set) var improvements: Int = 0
    /// The sets of activities that differ in nothing but their present places.
    private let twins: [[Int]]
    private let isStopped: () -> Bool
    private let report: (ComposerProgress) -> Void
    private let ownStart: Double = FETProgram.seconds(on: CLOCK_THREAD_CPUTIME_ID)
    private var childSeconds: Double = 0
    private var nextReport: ContinuousClock.Instant = .now

    var used: Double { childSeconds + FETProgram.seconds(on: CLOCK_THREAD_CPUTIME_ID) - ownStart }
    var isOver: Bool { remaining <= 0 || isStopped() }
    /// The seconds left, less what writing and judging the last attempt may take.
    private var remaining: Double { Double(composer.processorSeconds) * 0.98 - used }

    init(_ week: SchoolWeek, _ composer: TimetableComposer, isStopped: @escaping () -> Bool, report: @escaping (ComposerProgress) -> Void) {
        let activities: WeekActivities = WeekActivities(week)
        self.composer = composer
        self.activities = activities
        self.isStopped = isStopped
        self.report = report
        resources = WeekResources(activities)
        random = ComposerRandom(state: composer.seed)
        present = activities.starts(in: week.presentPlacement)
        best = Judged(present, activities)
        let tied: Set<Int> = Set(activities.ties.joined())
        twins = activities.all.indices.filter { activities[$0].pinned == nil && !tied.contains($0) }.grouped { member in
            activities[member].lessons.map { week.lessons[$0] }.map { lesson -> [AnyHashable] in
                [lesson.group, lesson.subject, lesson.teachers, lesson.roomChoices, lesson.length, lesson.weeks]
            }
        }
    }

    /// Runs FET once.
    ///
    /// - Parameter seconds: the most processor time that it may take for every 700 activities in the file.
    /// - Returns: the timetable, if every free activity has a place in it.
    @discardableResult func run(_ attempt: ComposerAttempt, seconds: Double) throws -> Judged? {
        guard !isOver else { return nil }
        let writer: AttemptWriter = AttemptWriter(attempt, activities, resources, seed: random.next())
        guard !writer.attempt.free.isEmpty else { return nil }
        let size: Double = Double(writer.included(Array(activities.all.indices)).count) / 700
        let limit: Double = min(remaining, 0.05 + seconds * size)
        let answer: FETProgram.Answer = try composer.program.solve(writer.file, seed: random.next(), processorSeconds: max(0, limit)) {
            if ContinuousClock.now >= nextReport {
                nextReport = .now + .seconds(1)
                report(ComposerProgress(processorSeconds: used + $0, best: best.starts.contains { $0 != nil } ? best.placement : nil))
            }
            return !isStopped()
        }
        childSeconds += answer.processorSeconds
        let starts: [Int?] = activities.all.indices.map {
            writer.attempt.free.contains($0) ? answer.slots[$0] : activities[$0].pinned ?? attempt.accepted[$0]
        }
        let isWhole: Bool = attempt.free.allSatisfy { starts[$0] != nil || activities[$0].starts.isEmpty }
        guard isWhole || starts.count(where: { $0 == nil }) <= best.starts.count(where: { $0 == nil }) else { return nil }
        let judged: Judged = offer(starts)
        return isWhole ? judged : nil
    }

    /// Judges a timetable and keeps it unless it is worse than the best. An equal one gives the next attempt another start.
    @discardableResult func offer(_ starts: [Int?]) -> Judged {
        let judged: Judged = Judged(withTwinsAtPresent(starts), activities)
        if rank(judged).lexicographicallyPrecedes(rank(best)) { improvements += 1 }
        if !rank(best).lexicographicallyPrecedes(rank(judged)) { best = judged }
        return judged
    }

    private func rank(_ judged: Judged) -> [Int] {
        let score: WeekCheck.Score = judged.check.score
        // A lesson that cannot be held at its hour is no better than one without a place.
        let clashes: Int = judged.check.findings.count { $0.kind.isConflict && $0.kind != .blockedHour }
        let rules: [Int] = [score.unplaced + clashes, score.brokenRules, composer.keepsPresent ? score.movedLessons : 0]
        return rules + score.inconveniences + [judged.check.teachers.map(\.hoursBetweenShifts).reduce(0, +), score.movedLessons]
    }

    /// Undoes swaps of equal lessons, so that a lesson whose hour is kept also keeps its room and does not look moved.
    private func withTwinsAtPresent(_ starts: [Int?]) -> [Int?] {
        var found: [Int?] = starts
        for same in twins {
            for member in same where present[member] != nil && found[member] != present[member] {
                if let holder = same.first(where: { found[$0] == present[member] }) { found.swapAt(member, holder) }
            }
        }
        return found
    }
}
