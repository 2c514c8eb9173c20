import Directory
import Events
import Kernel

/// The school day of a class without a timetable (BS-3).
extension LearningDay {
    /// When such a day begins if the school has not entered its usual start.
    private static let earliestStart: TimeOfDay = TimeOfDay.midnight.adding(minutes: 7 * 60)
    /// Nobody says when such a day ends, so it may last until a second shift goes home.
    private static let latestEnd: TimeOfDay = TimeOfDay.midnight.adding(minutes: 19 * 60)

    /// The hours in which lessons that no timetable lists may be held in the building; nil if there are none.
    var unlistedHours: Range<TimeOfDay>? {
        guard let routine, lessons == .atSchool else { return nil }
        let start: TimeOfDay = routine.start ?? Self.earliestStart
        // An evening class has its lessons all the same.
        return start..<max(Self.latestEnd, start.adding(minutes: 4 * 60))
    }
}
