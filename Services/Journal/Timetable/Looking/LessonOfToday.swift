import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A lesson that a class has today, with the teachers and the room that the day's changes give it.
package struct LessonOfToday: Encodable, Sendable, Equatable {
    let number: Int
    /// Nil for a lesson without bell times.
    let starts: String?
    let subject: String
    /// The title of the subgroup; nil for the whole class.
    let group: String?
    let room: String?
    /// Those of its teachers who work at the school.
    let teachers: [LinkedName]
    let isNow: Bool

    /// The one query that ``all(of:_:_:_:in:)`` sends.
    package static func staffQuery(of school: UUID) -> SQL { Directory.staffQuery(ofSchool: school, roles: Set(Role.ofSchools)) }

    /// Returns the lessons that are held, in at most one statement.
    package static func all(
        of record: ClassRecord, _ timetable: SchoolTimetable, _ links: StaffLinks, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [LessonOfToday] {
        let slots: [SchoolTimetable.Slot] = timetable.slots(of: record.id, on: visit.today)
        guard !slots.isEmpty else { return [] }
        let staff: [PersonRecord] = try Directory.staff(ofSchool: record.schoolID, roles: Set(Role.ofSchools), in: tx)
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        return slots.map { slot in
            let bell: SchoolTimetable.Bell? = timetable.bell(slot.number, of: record.id, on: visit.today)
            let teachers: [LinkedName] = staff.filter { slot.teachers.contains($0.id) }.map {
                LinkedName($0.name.initials, profile: links.teacher($0.id, at: record.schoolID))
            }
            return LessonOfToday(
                number: slot.number, starts: bell?.starts.text, subject: slot.subject, group: slot.part?.title,
                room: slot.room.map { visit.room($0) }, teachers: LinkedName.list(teachers),
                isNow: bell.map { $0.starts <= time && time < $0.ends } ?? false)
        }
    }
}
