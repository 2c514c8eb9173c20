import Directory
import Foundation
import Kernel
import Postgres

/// A teacher who holds a lesson of a class in place of its absent class teacher. She keeps its absences on that day.
package enum ClassSubstitute {
    /// Returns the classes for whose class teachers a user substitutes on a day.
    package static func classes(of viewer: Viewer, on day: Day, in tx: borrowing Transaction) throws -> [ClassRecord] {
        let schools: [UUID] = try Directory.workplaces(of: viewer, .enterLessons, in: tx).sorted()
        let held: [(UUID, UUID)] = try tx.rows(
            """
            select distinct changed.group_id, held.class_id from lesson_change changed
            join absent_teacher away on away.person_id = any(changed.was_teacher_ids) and away.school_id = changed.school_id
                and changed.held_on between away.from_on and away.until_on
            join \(Directory.rolesHeld) held on held.person_id = away.person_id and held.school_id = changed.school_id
                and held.role = 'classTeacher' and held.class_id is not null
            where changed.school_id = any(\(schools)) and changed.held_on = \(day) and not changed.is_cancelled
                and \(viewer.personID) = any(changed.teacher_ids) and not \(viewer.personID) = any(changed.was_teacher_ids)
            """, as: UUID.self, UUID.self)
        var ids: Set<UUID> = []
        for (group, led) in held where try group == led || Directory.group(group, in: tx)?.classIDs == [led] { ids.insert(led) }
        return try ids.isEmpty ? [] : Directory.classes(ids.sorted(), in: tx).sorted { $0.name < $1.name }
    }
}
