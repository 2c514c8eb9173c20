import Foundation

/// What one run of FET is asked for. FET minimises nothing, so every improvement is a new set of limits.
struct ComposerAttempt: Sendable {
    /// What an attempt gives up for the sake of placing every lesson.
    enum Concession: Sendable, CaseIterable {
        /// Days of about equal length, «внеурочная деятельность» right after the lessons, and vacant lessons apart. None is a rule.
        case evenDays
        case subjectOnceADay, wishes, dailyLimit, pupilWindows
    }

    /// The slots that are accepted for the activities. Every limit is widened so far that these slots keep it.
    var accepted: [Int?]
    /// The activities that FET places. The others stay in their accepted slots, or without a place.
    var free: Set<Int>
    /// The slots that the free activities should have if they can.
    var preferred: [Int?] = []
    /// The only weekdays that FET is shown, which makes a run much quicker; nil for all.
    var weekdays: Set<Int>?
    /// Whether every day of a class stays as long as it is in the accepted slots.
    var keepsDayLengths: Bool = false
    var concessions: Set<Concession> = []
    var lightDays: [LightDay] = []
    /// The classes that must gain no drawback. Activities without an accepted slot avoid most drawbacks only where that is easy.
    var sparedClasses: Set<UUID> = []
    /// The accepted drawbacks of those classes that must go.
    var mended: [PupilDrawback] = []
    /// The most windows of any teacher.
    var mostWindows: Int?
    /// How many windows some teachers may gain over the accepted slots, or must lose if the number is negative.
    var windowChanges: [UUID: Int] = [:]
    /// The same for all their empty hours, with those between the shifts.
    var waitChanges: [UUID: Int] = [:]
    /// The teachers whose short days keep their hours. Such days make room for the others' long ones, and FET seldom finds them again.
    var withShortDaysKept: Set<UUID> = []
    /// The teachers who must have no day with a single lesson.
    var withoutSingleLessons: Set<UUID> = []
}

/// The source of the composer's random choices: a linear congruential generator with its high bits mixed in.
struct ComposerRandom: RandomNumberGenerator, Sendable {
    var state: UInt64

    mutating func next() -> UInt64 {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return state ^ state >> 32
    }
}
