import Directory
import Events
import Kernel

/// The school day of a class without a timetable (BS-3).
extension LearningDay {
    /// Returns the class's routine if it stands in for this day's timetable; nil on a free day and for a pupil who is taught at home.
    ///
    /// - Parameter known: the pupil's published lessons of the day. Clubs and individual subjects do not make a timetable.
    func routine(beside known: [LessonSlot]) -> ClassRoutine? {
        guard lessons == .atSchool || lessons == .remote else { return nil }
        return known.allSatisfy { $0.isClub || LessonNumber.isOfMeeting($0.number) } ? routine : nil
    }
}
