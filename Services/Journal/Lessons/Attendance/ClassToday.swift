import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A class on one day: every pupil with what is known of him.
struct ClassToday: Sendable {
    let pupils: [(child: ChildRecord, day: PupilDay)]
    /// What parents have sent and nobody has confirmed, for this day and later.
    let waiting: [AbsenceNote]
    let timetable: SchoolTimetable

    /// How far notes of coming days are shown, in days.
    private static let ahead = 180

    /// How many pupils are not at school at a time by gate, register and notes, and of how many of them nobody has said why.
    func absent(at time: TimeOfDay) -> (all: Int, unexplained: Int) {
        let places = pupils.map { $0.day.place(at: time) }
        let unexplained = places.count { $0 == .missing }
        return (unexplained + places.count { $0 == .excused }, unexplained)
    }

    /// - Parameter known: the school's timetable, where it has been read already.
    static func of(
        _ record: ClassRecord, on day: Day, _ zone: SchoolZone, by known: SchoolTimetable? = nil, in transaction: borrowing Transaction
    ) throws -> ClassToday {
        let timetable = try known ?? SchoolTimetable.of(school: record.schoolID, only: record.id, in: transaction)
        let children = try Directory.pupils(of: record.id, in: transaction)
        let ids = children.map(\.id)
        let written = try WrittenLesson.of(record.id, from: day, to: day, in: transaction)
        let cells = try LessonCells.of(Array(written.keys), in: transaction)
        let notes = try AbsenceNote.standing(of: ids, from: day, to: day + ahead, in: transaction)
        var passages: [UUID: [PupilDay.Passage]] = [:]
        for (person, isEntering, at) in try transaction.rows(
            "select person_id, is_entering, passed_at from gate_passage where person_id = any(\(ids)) and day = \(day) order by passed_at, id",
            as: UUID.self, Bool.self, Date.self)
        {
            passages[person, default: []].append(.init(time: zone.timeOfDay(of: at), isEntering: isEntering))
        }
        let somebody = try transaction.first(
            "select id from gate_passage where school_id = \(record.schoolID) and day = \(day) limit 1", as: UUID.self)
        let slots = timetable.slots(of: record.id, on: day, written: Array(written.values))
        let groups = try OwnGroups.of(ids, in: transaction)
        let releases = try Releases(of: ids, from: day, to: day, in: transaction)
        let pupils = children.map { child -> (child: ChildRecord, day: PupilDay) in
            let own = groups.own(slots, of: child.id, in: record.id, on: day, by: timetable)
            let lessons = own.compactMap { slot -> PupilDay.Lesson? in
                // Nobody waits there for who is released.
                guard releases.release(of: child.id, from: slot.subject, on: day) == nil else { return nil }
                guard let bell = timetable.bell(slot.number, of: record.id, on: day) else { return nil }
                let id = slot.key(in: record.id, on: day).lessonID
                let cell = cells[id]?[child.id]?.attendance
                return PupilDay.Lesson(
                    number: slot.number, starts: bell.starts, ends: bell.ends, state: written[id] == nil ? nil : cell?.state ?? .present,
                    reason: cell?.reason)
            }
            return (
                child,
                PupilDay(
                    passages: passages[child.id] ?? [], lessons: lessons,
                    notes: notes.filter { $0.personID == child.id && $0.term.takesIn(day) }, day: day, isGateInUse: somebody != nil)
            )
        }
        return ClassToday(pupils: pupils, waiting: notes.filter { $0.state == .sent }, timetable: timetable)
    }
}
