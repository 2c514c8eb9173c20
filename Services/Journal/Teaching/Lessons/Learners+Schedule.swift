import Foundation
import Kernel

extension Learners {
    private struct ScheduleKey: Hashable {
        let schoolClass: UUID
        let subject: String
        let first: Day
        /// How far back the reader may look.
        let horizon: Day?
    }

    private static let schedules: BoundedCache<ScheduleKey, (timetable: UUID, last: Day, lessons: [LessonKey])> =
        BoundedCache(megabytes: 16)

    /// Returns the lessons in a subject that the timetable gives their class and all its groups, in the order of time.
    ///
    /// A class's lessons are cached until the timetable changes. A club's depend on the meetings that it has recorded.
    func scheduled(_ subject: String, within days: ClosedRange<Day>) -> [LessonKey] {
        let key: ScheduleKey = ScheduleKey(
            schoolClass: classID, subject: subject, first: days.lowerBound, horizon: timetable.calendar.horizon)
        if let known = Self.schedules[key], known.timetable == snapshot.version, known.last >= days.upperBound {
            return known.lessons.filter { $0.day <= days.upperBound }
        }
        var lessons: [LessonKey] = []
        for alike in timetable.alikeDays(of: classID, within: days) {
            for slot in alike.slots where slot.subject == subject {
                for day in alike.days {
                    var lesson: LessonKey = slot.key(in: classID, on: day)
                    lesson.ownID = lesson.lessonID
                    lessons.append(lesson)
                }
            }
        }
        lessons.sort { ($0.day, $0.number) < ($1.day, $1.number) }
        if journal == nil {
            Self.schedules.store((snapshot.version, days.upperBound, lessons), for: key, bytes: lessons.heapBytes + subject.heapBytes)
        }
        return lessons
    }
}
