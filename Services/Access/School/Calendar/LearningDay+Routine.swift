import Directory
import Events
import Kernel

/// The school day of a class without a timetable (BS-3).
extension LearningDay {
    /// When such a day begins if the school has not entered its usual start.
    private static let earliestStart: TimeOfDay = TimeOfDay.midnight.adding(minutes: 7 * 60)

    /// The hours in which lessons that no timetable lists may be held in the building; nil if there are none.
    var unlistedHours: Range<TimeOfDay>? {
        guard let routine, lessons == .atSchool else { return nil }
        let start: TimeOfDay = routine.start ?? Self.earliestStart
        return start..<routine.latestEnd
    }
}
