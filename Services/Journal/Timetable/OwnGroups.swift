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
        let stays = try transaction.records(
            "select group_id, person_id, from_on, until_on from study_group_member where person_id = any(\(pupils))"
        ) { try GroupPeople.Learner(groupID: $0["group_id"], personID: $0["person_id"], from: $0["from_on"], until: $0["until_on"]) }
        return OwnGroups(stays)
    }

    func stays(of pupil: UUID) -> [GroupPeople.Learner] { stays[pupil] ?? [] }

    /// Whether a pupil attends a group's lessons on a day; a nil `part` is the whole class. His own curriculum comes first.
    ///
    /// A pupil who is in no group of a divided subject yet gets the lessons of all its groups: an extra lesson is
    /// better than a false free hour.
    func learns(
        _ pupil: UUID, in part: SchoolTimetable.Part?, _ subject: String, of schoolClass: UUID, on day: Day, by timetable: SchoolTimetable
    ) -> Bool {
        if timetable.curricula.exempts(pupil, from: subject, in: part?.id, on: day) { return false }
        guard let part else { return true }
        let own = stays[pupil] ?? []
        func isIn(_ part: SchoolTimetable.Part) -> Bool { part.isWhole || own.contains { $0.groupID == part.id && $0.isThere(on: day) } }
        return isIn(part) || !timetable.parts(of: schoolClass, learning: subject, on: day).contains(where: isIn)
    }

    /// Returns the lessons among `slots` that a pupil attends: those of the whole class and of his own groups.
    package func own(
        _ slots: [SchoolTimetable.Slot], of pupil: UUID, in schoolClass: UUID, on day: Day, by timetable: SchoolTimetable
    ) -> [SchoolTimetable.Slot] {
        slots.filter { learns(pupil, in: $0.part, $0.subject, of: schoolClass, on: day, by: timetable) }
    }
}
