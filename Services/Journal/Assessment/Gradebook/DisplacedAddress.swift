import Foundation
import HTTPTypes
import Kernel
import Web

/// The lesson that a browser gets for an address whose own lesson was moved, cancelled or removed: the moved one, or else the nearest.
struct DisplacedAddress: Sendable {
    let key: LessonKey
    let slot: SchoolTimetable.Slot
    /// Tells the reader why another hour is open.
    let notice: String

    /// Returns nil for a program, a form and a substitute, and if the reader's gradebook has had no lesson at that hour or on that day.
    /// A line that is removed before it begins leaves no trace, so a coming day needs only the subject's name.
    ///
    /// - Parameter subject: nil if the address names none.
    init?(day: Day, number: Int, subject: String?, _ learners: Learners, _ visit: Visit) {
        guard !visit.wantsJSON, visit.method != .post, learners.only == nil else { return nil }
        let timetable: SchoolTimetable = learners.timetable
        let home: UUID = learners.classID
        let there: [SchoolTimetable.Slot] = timetable.planWithoutHomePeriods(of: home, on: day).filter {
            $0.number == number && $0.part?.id == learners.part
        }
        // A lesson that has given way to another subject is known by its change alone.
        let lessons: [NamedLesson] =
            there.map { NamedLesson($0.key(in: home, on: day), subject: $0.subject) }
            + there.compactMap(\.change).compactMap { change in change.was.map { NamedLesson(id: change.lesson, subject: $0.subject) } }
        let lost: NamedLesson? = lessons.first { $0.subject == subject ?? $0.subject && learners.allow(subject: $0.subject) }
        let weekday: Int? = timetable.calendar.weekday(followedOn: day)
        let removed: TimetableLine? = timetable.lines(inYearWith: day).first { line in
            line.group == learners.part ?? home && line.weekday == weekday && line.number == number && !line.holds(on: day)
                && line.subject == subject ?? line.subject && learners.allow(subject: line.subject)
        }
        let wanted: String? = lost?.subject ?? subject ?? removed?.subject
        func isOwn(_ slot: SchoolTimetable.Slot) -> Bool { slot.subject == wanted && learners.allow(slot) }
        let asked: LessonKey = LessonKey(classID: home, day: day, number: number)
        let when: String = asked.dayAndHour(timetable.bell(number, of: home, on: day), visit)
        if let lost, let moved = lost.find(of: home, near: day, in: timetable) {
            key = moved.key
            slot = moved.slot
            notice = visit.tr("%@: the lesson was moved. It is open here at its new hour.", when)
        } else if lost != nil, let nearest = timetable.lesson(of: home, near: day, number: nil, where: isOwn) {
            key = nearest.key
            slot = nearest.slot
            notice = visit.tr("%@: the lesson is cancelled. Another lesson of this subject is open here.", when)
        } else if let other = timetable.slots(of: home, on: day).first(where: isOwn) {
            key = other.key(in: home, on: day)
            slot = other
            notice = visit.tr("%@: the timetable does not have this subject then. Its lesson of the same day is open here.", when)
        } else if removed != nil || subject != nil && visit.today < day,
            let nearest = timetable.lesson(of: home, near: day, number: nil, where: isOwn)
        {
            key = nearest.key
            slot = nearest.slot
            notice = visit.tr("%@: the lesson is not in the timetable. Another lesson of this subject is open here.", when)
        } else {
            return nil
        }
    }

    /// Returns the notice for a browser whose address has named its lesson; nil if the lesson is at the hour of the path.
    static func notice(ofFollowed key: LessonKey, _ learners: Learners, _ visit: Visit) throws -> String? {
        guard !visit.wantsJSON, visit.method != .post, learners.only == nil else { return nil }
        let (day, number) = try learners.place(visit)
        guard (day, number) != (key.day, key.number) else { return nil }
        let asked: LessonKey = LessonKey(classID: learners.classID, day: day, number: number)
        let when: String = asked.dayAndHour(learners.timetable.bell(number, of: learners.classID, on: day), visit)
        return visit.tr("%@: the lesson was moved. It is open here at its new hour.", when)
    }
}
