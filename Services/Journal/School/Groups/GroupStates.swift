import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Builds and publishes `GroupChanged` events, each with everybody who ever learned or taught in the group.
package enum GroupStates {
    /// A row of `study_group`.
    private struct StoredGroup: Record {
        let id: UUID
        let schoolID: UUID
        let version: Int64
        let kind: String
        let title: String
        let subject: String?
        let classIDs: [UUID]
        let ended: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            schoolID = try row["school_id"]
            version = try row["version"]
            kind = try row["kind"]
            title = try row["title"]
            subject = try row["subject"]
            classIDs = try row["class_ids"]
            ended = try row["ended"]
        }
    }

    private static func states(_ groups: SQL, in transaction: borrowing Transaction) throws -> [GroupChanged] {
        let groups = try transaction.records(
            "select id, school_id, version, kind, title, subject, class_ids, ended from study_group \(groups)", as: StoredGroup.self)
        let ids = groups.map(\.id)
        let members = Dictionary(
            grouping: try transaction.records(
                """
                select group_id, person_id, from_on, until_on from study_group_member
                where group_id = any(\(ids)) order by group_id, person_id, from_on nulls first
                """, as: GroupPeople.Learner.self), by: \.groupID)
        let teachers = Dictionary(
            grouping: try transaction.records(
                """
                select group_id, person_id, subject, from_on, until_on, by_timetable from study_group_teacher
                where group_id = any(\(ids)) order by group_id, subject, person_id, from_on nulls first
                """, as: GroupPeople.Teacher.self), by: \.groupID)
        return groups.compactMap { group in
            GroupKind(rawValue: group.kind).map { kind in
                GroupChanged(
                    groupID: group.id, schoolID: group.schoolID, version: group.version, kind: kind, title: group.title,
                    subject: group.subject, classIDs: group.classIDs,
                    members: (members[group.id] ?? []).map { GroupMember(personID: $0.personID, from: $0.from, until: $0.until) },
                    teachers: (teachers[group.id] ?? []).map {
                        GroupTeacher(personID: $0.personID, subject: $0.subject, from: $0.from, until: $0.until)
                    }, ended: group.ended)
            }
        }
    }

    /// The events of all groups, paged by identifier, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [GroupChanged] {
        try states("where \(page.rows(by: "id"))", in: transaction)
    }

    /// Raises the version of changed groups and updates this service's own Directory. `tell` publishes them.
    package static func changed(_ groups: Set<UUID>, in transaction: borrowing Transaction) throws {
        guard !groups.isEmpty else { return }
        let ids = groups.sorted()
        // In one order, so that two changes at once wait for each other instead of for ever.
        try transaction.execute(
            """
            update study_group set version = version + 1
            where id in (select id from study_group where id = any(\(ids)) order by id for update)
            """)
        let epoch: Int64 = try transaction.first("select epoch from owner_epoch", as: Int64.self) ?? 1
        let told = try states("where id = any(\(ids))", in: transaction)
        try Directory.apply(told.map { Told($0, epoch: epoch) }, in: transaction)
    }

    /// Publishes every group that has changed since it was last published.
    ///
    /// - Returns: how many there were.
    @discardableResult
    package static func tell(of school: UUID? = nil, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        let ids = try transaction.rows(
            """
            update study_group set told_version = version
            where id in (
                select id from study_group where told_version < version and (\(school)::uuid is null or school_id = \(school))
                order by id for update)
            returning id
            """, as: UUID.self)
        guard !ids.isEmpty else { return 0 }
        try outbox.publish(try states("where id = any(\(ids)) order by id", in: transaction), in: transaction)
        return ids.count
    }
}
