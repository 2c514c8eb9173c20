import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres

/// Builds and publishes `CourseSignUpChanged` events.
package enum SignUpStates {
    /// A sign-up with the school and title of its course.
    private struct StoredSignUp: Record {
        let id: UUID
        let version: Int64
        let personID: UUID
        let schoolID: UUID
        let title: String
        let state: String
        let offeredUntil: Date?
        let changedAt: Date

        init(row: DatabaseRow) throws {
            id = try row["id"]
            version = try row["version"]
            personID = try row["person_id"]
            schoolID = try row["school_id"]
            title = try row["title"]
            state = try row["state"]
            offeredUntil = try row["offered_until"]
            changedAt = try row["changed_at"]
        }
    }

    private static func states(_ signUps: SQL, in transaction: borrowing Transaction) throws -> [CourseSignUpChanged] {
        let rows = try transaction.records(
            """
            select s.id, s.version, s.person_id, o.school_id, o.title, s.state, s.offered_until, s.changed_at
            from course_sign_up s join course_offer o on o.id = s.offer_id \(signUps)
            """, as: StoredSignUp.self)
        var zones: [UUID: SchoolZone] = [:]
        for school in Set(rows.map(\.schoolID)) { zones[school] = try Directory.zone(of: school, in: transaction) }
        return rows.compactMap { row in
            guard let state = CourseState(rawValue: row.state) else { return nil }
            return CourseSignUpChanged(
                signUpID: row.id, version: row.version, personID: row.personID, schoolID: row.schoolID, title: row.title, state: state,
                answerBy: state == .offered ? row.offeredUntil : nil, at: row.changedAt,
                day: (zones[row.schoolID] ?? .moscow).day(of: row.changedAt),
                ended: state == .declined)
        }
    }

    /// The events of all sign-ups, paged by identifier, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CourseSignUpChanged] {
        try states("where \(page.rows(by: "s.id"))", in: transaction)
    }

    /// Publishes every sign-up and group that has changed since it was last published.
    ///
    /// - Parameter school: the school whose groups are published; nil for all schools.
    static func tell(groupsOf school: UUID? = nil, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let ids = try transaction.rows(
            """
            update course_sign_up set told_version = version
            where id in (select id from course_sign_up where told_version < version order by id for update)
            returning id
            """, as: UUID.self)
        if !ids.isEmpty { try outbox.publish(try states("where s.id = any(\(ids)) order by s.id", in: transaction), in: transaction) }
        try GroupStates.tell(of: school, in: transaction, outbox: outbox)
    }
}
