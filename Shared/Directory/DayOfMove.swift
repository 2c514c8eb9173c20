public import Foundation
public import Kernel

/// Whose lessons a pupil has on a day that he began in one class of a school, and from which an order puts him in another.
public enum DayOfMove: Sendable, Equatable {
    case inFormerClass, inNewClass, inBoth
}

extension SchoolDays {
    /// Returns whose lessons a pupil has on the day of his move within the school. Diary, reports, home, letters and alerts all ask here.
    ///
    /// - Parameters:
    ///   - hasFormerLessons: whether the former class holds a lesson for him on that day.
    ///   - isNotedInFormer: whether he has a mark, an absence or a lateness in one of those lessons.
    ///   - isNotedInNew: whether he has one in the new class's lessons of that day.
    public func dayOfMove(
        _ day: Day, from former: UUID, to next: UUID, hasFormerLessons: Bool, isNotedInFormer: Bool, isNotedInNew: Bool
    ) -> DayOfMove {
        // Nobody begins a school year in last year's class.
        guard hasFormerLessons, (day - 1).month != 8 else { return .inNewClass }
        if shift(of: next, on: day) > shift(of: former, on: day) { return .inBoth }
        guard isNotedInNew else { return .inFormerClass }
        // Without an entry in the former class, an order of the early morning has sent him straight to the new one.
        return isNotedInFormer ? .inBoth : .inNewClass
    }
}

/// What a note for a part of the day covers on the day of a move, when two classes number their lessons alike.
///
/// It is the time that the note's form showed beside the chosen lessons, and holds for the lessons of both classes.
public struct MissedHours: Sendable, Equatable {
    /// Nil means from the morning.
    public let from: TimeOfDay?
    /// Nil means to the end of the day.
    public let until: TimeOfDay?

    /// Returns nil for a whole day, and if a lesson that the note names has no bell. The numbers decide then.
    ///
    /// - Parameters:
    ///   - from: when the first missed lesson begins.
    ///   - until: when the last missed lesson ends.
    public init?(firstLesson: Int?, from: TimeOfDay?, lastLesson: Int?, until: TimeOfDay?) {
        guard from != nil || until != nil, (firstLesson == nil) == (from == nil), (lastLesson == nil) == (until == nil) else { return nil }
        self.from = from
        self.until = until
    }

    /// Whether any part of a lesson lies in these hours.
    public func overlap(starts: TimeOfDay, ends: TimeOfDay) -> Bool { (from ?? starts) < ends && starts < (until ?? ends) }
}
