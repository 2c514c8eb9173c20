import Directory
import Events
import Foundation
import Kernel

extension Curricula {
    /// Returns a course's meeting as a lesson of a pupil's own subject; nil if the course is not one of his subjects on that day.
    func lesson(from meeting: LessonSlot, of pupil: UUID, on day: Day) -> LessonSlot? {
        guard let group = meeting.groupID, let own = own(in: group, of: pupil, on: day) else { return nil }
        return LessonSlot(
            lessonID: meeting.lessonID, number: meeting.number, startsAt: meeting.startsAt, endsAt: meeting.endsAt, subject: own.subject,
            room: meeting.room, teacher: meeting.teacher, isCancelled: meeting.isCancelled, isClub: false, groupID: group)
    }
}
