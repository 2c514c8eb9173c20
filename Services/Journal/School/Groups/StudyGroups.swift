import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Creates, renames and closes groups.
package enum StudyGroups {
    /// The roles that may be appointed as a group's teacher: subject teacher, and those with rights to all groups.
    package static let teacherRoles: Set<Role> = [.subjectTeacher, .deputyHead, .director]

    /// Locks a school's groups until the transaction ends.
    package static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('study_group'), hashtext(\(school.text)))")
    }

    /// The groups that classes are divided into, by subject and title.
    static func dividing(_ classes: [UUID], in transaction: borrowing Transaction) throws -> [GroupRecord] {
        guard let first = classes.first, let school = try Directory.schoolClass(first, in: transaction)?.schoolID else { return [] }
        return try Directory.groups(ofSchool: school, in: transaction).filter { group in
            group.kind == .subgroup && group.classIDs.contains(where: classes.contains)
        }
    }

    /// Creates a group. Returns false when one with this identifier exists.
    package static func found(
        _ id: UUID, _ kind: GroupKind, _ title: String, _ subject: String, classes: [UUID], school: UUID,
        in transaction: borrowing Transaction
    ) throws -> Bool {
        let founded = try transaction.execute(
            """
            insert into study_group (id, school_id, kind, title, subject, class_ids)
            values (\(id), \(school), \(kind.rawValue), \(title), \(subject), \(classes)) on conflict (id) do nothing
            """)
        return founded > 0
    }

    package static func rename(_ group: UUID, _ title: String, in transaction: borrowing Transaction) throws {
        let renamed = try transaction.execute(
            "update study_group set title = \(title) where id = \(group) and kind <> 'wholeClass' and title <> \(title)")
        if renamed > 0 { try GroupStates.changed([group], in: transaction) }
    }

    /// Ends a group. The last day of its pupils and teachers is the day before; its history stays.
    package static func close(_ group: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        let closed = try transaction.execute(
            "update study_group set ended = true where id = \(group) and kind <> 'wholeClass' and not ended")
        guard closed > 0 else { return }
        try GroupPeople.endInterrupted(of: "group_id = \(group)", from: day, in: transaction)
        for learner in try GroupPeople.learners(of: [group], in: transaction) where learner.until.map({ $0 >= day }) ?? true {
            _ = try GroupPeople.leave(learner.personID, group, from: day, in: transaction)
        }
        for teacher in try GroupPeople.teachers(of: [group], in: transaction) where teacher.until.map({ $0 >= day }) ?? true {
            _ = try GroupPeople.dismiss(teacher.personID, group, teaching: teacher.subject, from: day, in: transaction)
        }
        try GroupStates.changed([group], in: transaction)
    }
}
