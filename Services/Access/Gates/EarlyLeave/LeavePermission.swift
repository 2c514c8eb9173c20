import Directory
import Foundation
import Kernel
import Postgres

/// A parent's or the class teacher's word that a pupil may go out on a day from some time on.
///
/// Family and teacher have one each for a day, and the earlier time counts. Either may withdraw the other's.
struct LeavePermission: Sendable, Equatable {
    /// The same for all pupils to whom it was given at once.
    let id: UUID
    let personID: UUID
    let day: Day
    let from: TimeOfDay
    let isByTeacher: Bool
    let givenBy: UUID

    /// What holds for some pupils from a day on.
    static func of(pupils: [UUID], from day: Day, in tx: borrowing Transaction) throws -> [LeavePermission] {
        pupils.isEmpty ? [] : try holding("l.person_id = any(\(pupils)) and l.day >= \(day)", in: tx)
    }

    /// What holds at a school on a day.
    static func of(school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [LeavePermission] {
        try holding("l.school_id = \(school) and l.day = \(day)", in: tx)
    }

    /// What somebody else than its giver has withdrawn from some pupils, from a day on, unless that side has given another since.
    static func overruled(pupils: [UUID], from day: Day, in tx: borrowing Transaction) throws -> [(permission: LeavePermission, by: UUID)] {
        guard !pupils.isEmpty else { return [] }
        return try tx.records(
            """
            select * from (
                select distinct on (l.person_id, l.day, l.is_by_teacher)
                    l.id, l.person_id, l.day, l.from_time, l.is_by_teacher, l.given_by, l.withdrawn_by
                from leave_permission l join \(Directory.pupilsInClasses) p on p.person_id = l.person_id and p.class_id = l.class_id
                where l.person_id = any(\(pupils)) and l.day >= \(day)
                order by l.person_id, l.day, l.is_by_teacher, l.withdrawn_at desc nulls first, l.given_at desc
            ) latest where withdrawn_by <> given_by order by day, from_time, id, person_id
            """
        ) { row in (try LeavePermission(row: row), try row["withdrawn_by", as: UUID.self]) }
    }

    /// A pupil who has moved is no longer in the class for which it was given.
    private static func holding(_ condition: SQL, in tx: borrowing Transaction) throws -> [LeavePermission] {
        try tx.records(
            """
            select l.id, l.person_id, l.day, l.from_time, l.is_by_teacher, l.given_by from leave_permission l
            join \(Directory.pupilsInClasses) p on p.person_id = l.person_id and p.class_id = l.class_id
            where \(condition) and l.withdrawn_at is null order by l.day, l.from_time, l.id, l.person_id
            """, as: LeavePermission.self)
    }

    /// Withdraws a permission from those of these pupils who have it. What is withdrawn stays on record.
    ///
    /// - Returns: whether anybody had it.
    static func withdraw(_ id: UUID, from pupils: [UUID], by person: UUID, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        let withdrawn = try tx.execute(
            """
            update leave_permission set withdrawn_by = \(person), withdrawn_at = \(now)
            where person_id = any(\(pupils)) and id = \(id) and withdrawn_at is null
            """)
        return withdrawn > 0
    }
}

extension LeavePermission: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], personID: row["person_id"], day: row["day"], from: row["from_time"], isByTeacher: row["is_by_teacher"],
            givenBy: row["given_by"])
    }
}

/// Gives pupils of one class a permission, in place of the one that the same side gave them for that day.
struct PermitEarlyLeave {
    let pupils: [UUID]
    let schoolClass: ClassRecord
    let day: Day
    let from: TimeOfDay
    let isByTeacher: Bool
    let giver: UUID

    func run(at now: Date, in tx: borrowing Transaction) throws {
        // Two parents at once would each find nothing to replace.
        try tx.execute("select pg_advisory_xact_lock(hashtext('leave_permission'), hashtext(\(schoolClass.id.uuidString)))")
        try tx.execute(
            """
            update leave_permission set withdrawn_by = \(giver), withdrawn_at = \(now)
            where person_id = any(\(pupils)) and day = \(day) and is_by_teacher = \(isByTeacher) and withdrawn_at is null
            """)
        try tx.execute(
            """
            insert into leave_permission (id, person_id, school_id, class_id, day, from_time, is_by_teacher, given_by, given_at)
            select \(UUID.v7(at: now)), pupil, \(schoolClass.schoolID), \(schoolClass.id), \(day), \(from), \(isByTeacher), \(giver), \(now)
            from unnest(\(pupils)) as pupil
            """)
    }
}
