import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Finds a past lesson of this year for the teacher who held it and whose line of the timetable has ended since.
///
/// The gradebook is another teacher's now, so she opens that one lesson as a substitute does, to finish it.
enum FormerLesson {
    /// Returns the lesson as a change in which nothing differs from the timetable; nil unless it was the user's.
    static func find(_ lesson: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> LessonChange? {
        let teacher: UUID = visit.viewer.personID
        for school in try Directory.workplaces(of: visit.viewer, .enterLessons, in: tx).sorted() {
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
            let timetable: SchoolTimetable = snapshot.timetable().ofGradebooks.seen { false }
            let begin: Day = timetable.calendar.firstDay(ofYearBegunBy: visit.today)
            if let meeting = meeting(lesson, of: teacher, since: begin, timetable, today: visit.today) { return meeting }
            for line in snapshot.lines(since: begin) where line.teachers.contains(teacher) {
                let first: Day = max(begin, line.from ?? begin)
                guard let last = line.until, first <= last, last < visit.today,
                    let home = timetable.classes(of: line.group).first
                else { continue }
                for day in first...last where timetable.calendar.weekday(followedOn: day) == line.weekday {
                    guard LessonKey(classID: line.group, day: day, number: line.number).lessonID == lesson else { continue }
                    let slot: SchoolTimetable.Slot? = timetable.slots(of: home, on: day).first {
                        $0.change == nil && $0.teachers.contains(teacher) && $0.key(in: home, on: day).lessonID == lesson
                    }
                    guard let slot else { continue }
                    let place: LessonChange.Place = LessonChange.Place(day: day, number: line.number)
                    let content: LessonChange.Content = .init(subject: slot.subject, teachers: slot.teachers, rooms: slot.rooms)
                    return LessonChange(lesson: lesson, group: line.group, home: place, held: place, was: content, now: content)
                }
            }
        }
        return nil
    }

    /// The same for a club or course to which she is no longer appointed.
    private static func meeting(
        _ lesson: UUID, of teacher: UUID, since begin: Day, _ timetable: SchoolTimetable, today: Day
    ) -> LessonChange? {
        for appointment in timetable.clubs.groups.flatMap(\.teachers) where appointment.personID == teacher {
            let group: UUID = appointment.groupID
            let first: Day = max(begin, appointment.from ?? begin)
            guard let last = appointment.until, first <= last, last < today else { continue }
            for day in first...last {
                let slots: [SchoolTimetable.Slot] = timetable.slots(of: group, on: day)
                guard let slot = slots.first(where: { $0.change == nil && $0.key(in: group, on: day).lessonID == lesson }) else { continue }
                let place: LessonChange.Place = LessonChange.Place(day: day, number: slot.number)
                let content: LessonChange.Content = .init(subject: slot.subject, teachers: slot.teachers, rooms: slot.rooms)
                return LessonChange(lesson: lesson, group: group, home: place, held: place, was: content, now: content)
            }
        }
        return nil
    }
}
