import Directory
import Foundation
import Kernel
import Postgres

/// In which groups of their classes pupils learn, day by day: a class divided for English has two lessons at one hour,
/// and each pupil has one of them.
package struct OwnGroups: Sendable {
    /// The group memberships, by pupil ID.
    private let stays: [UUID: [GroupPeople.Learner]]

    init(_ stays: [GroupPeople.Learner]) { self.stays = Dictionary(grouping: stays, by: \.personID) }

    package static func of(_ pupils: [UUID], in transaction: borrowing Transaction) throws -> OwnGroups {
        // The statement that his clubs need too.
        if pupils.count == 1 { return try OwnStays(of: pupils[0], in: transaction).groups }
        return OwnGroups(try transaction.records(query(of: pupils), as: GroupPeople.Learner.self))
    }

    static func query(of pupils: [UUID]) -> SQL {
        pupils.count == 1
            ? OwnStays.query(of: pupils[0])
            : "select group_id, person_id, from_on, until_on from study_group_member where person_id = any(\(pupils))"
    }

    func stays(of pupil: UUID) -> [GroupPeople.Learner] { stays[pupil] ?? [] }

    /// One pupil's groups in one class on one day.
    struct InClass: GroupsOfDay {
        let stays: [GroupPeople.Learner]
        let schoolClass: UUID
        let day: Day
        let timetable: SchoolTimetable

        func isMember(of group: UUID) -> Bool {
            stays.contains { $0.groupID == group && $0.isThere(on: day) } || timetable.part(group)?.isWhole == true
        }

        func hasGroup(for subject: String) -> Bool {
            timetable.parts(of: schoolClass, learning: subject, on: day).contains { isMember(of: $0.id) }
        }
    }

    /// Whether a pupil attends a group's lessons on a day; a nil `part` is the whole class.
    func learns(
        _ pupil: UUID, in part: SchoolTimetable.Part?, _ subject: String, of schoolClass: UUID, on day: Day, by timetable: SchoolTimetable
    ) -> Bool {
        // Reports ask about every lesson of a year, and most lessons are of whole classes.
        guard let part, !part.isWhole else { return !timetable.curricula.exempts(pupil, from: subject, in: part?.id, on: day) }
        let groups = InClass(stays: stays(of: pupil), schoolClass: schoolClass, day: day, timetable: timetable)
        return timetable.curricula.gives(LessonOutline(id: nil, subject: subject, groupID: part.id), to: pupil, in: groups, on: day)
    }

    /// Returns the lessons among `slots` that a pupil attends: those of the whole class and of his own groups.
    package func own(
        _ slots: [SchoolTimetable.Slot], of pupil: UUID, in schoolClass: UUID, on day: Day, by timetable: SchoolTimetable
    ) -> [SchoolTimetable.Slot] {
        slots.filter { learns(pupil, in: $0.part, $0.subject, of: schoolClass, on: day, by: timetable) }
    }
}
