import Directory
import Foundation
import Kernel
import Postgres

/// A parent's permission for a pupil to leave school on a day, from some time on. The class teacher may withdraw it.
///
/// A stored permission of a class teacher holds too. Of two for one day the earlier time counts, and the family may withdraw either.
struct LeavePermission: Sendable, Equatable {
    /// The ID, shared by all pupils who were given the permission together.
    let id: UUID
    let personID: UUID
    let day: Day
    let from: TimeOfDay
    let isByTeacher: Bool
    let givenBy: UUID

    /// The condition that the pupil's stay and the giver's rights both hold on the day of permission `l`.
    static let holds: SQL = "(\(isInClass) and \(hasRights))"

    private static let hasRights: SQL = Directory.giverMayRelease("l.given_by", about: "l.person_id", on: "l.day")

    /// The pupil must begin or spend that day in the class for which it was given, or in the one to which a change of year will carry it.
    private static let isInClass: SQL = """
        (l.class_id = \(Directory.classID(of: "l.person_id", at: "l.school_id", on: "l.day")) or exists (
                select from \(Directory.allStays) own where own.person_id = l.person_id and own.class_id = l.class_id
                    and l.day between coalesce(own.from_on, '-infinity') and coalesce(own.until_on, 'infinity') offset 0) or exists (
                select from \(Directory.comingPlaces) coming join \(Directory.pupilsInClasses) present using (person_id)
                where coming.person_id = l.person_id and coming.day <= l.day and present.class_id = l.class_id
                    and coming.class_id = \(Directory.classID(of: "l.person_id", at: "l.school_id", on: "l.day")) offset 0))
        """

    /// Returns the pupils' valid permissions from a day on.
    static func of(pupils: [UUID], from day: Day, in tx: borrowing Transaction) throws -> [LeavePermission] {
        pupils.isEmpty ? [] : try holding("l.person_id = any(\(pupils)) and l.day >= \(day)", in: tx)
    }

    /// Returns those of them that a class's teacher sees: the ones given in her class, and all of its pupils' at its school.
    static func of(pupils: [UUID], inClass schoolClass: UUID, from day: Day, in tx: borrowing Transaction) throws -> [LeavePermission] {
        guard !pupils.isEmpty else { return [] }
        let isOwn: SQL = """
            (l.class_id = \(schoolClass) or exists (
                select from \(Directory.allStays) own where own.person_id = l.person_id and own.class_id = \(schoolClass)
                    and own.school_id = l.school_id and not own.is_coming and coalesce(own.until_on, 'infinity') >= \(day)))
            """
        return try holding("l.person_id = any(\(pupils)) and l.day >= \(day) and \(isOwn)", in: tx)
    }

    /// Returns a school's valid permissions for a day.
    static func of(school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [LeavePermission] {
        try tx.records(query(school: school, on: day), as: LeavePermission.self)
    }

    static func query(school: UUID, on day: Day) -> SQL { standing("l.school_id = \(school) and l.day = \(day) and \(holds)") }

    /// Returns a school's permissions for these days that would hold if their givers' rights were not ended or restricted.
    static func lapsed(at school: UUID, on days: [Day], in tx: borrowing Transaction) throws -> [LeavePermission] {
        days.isEmpty ? [] : try tx.records(lapsedQuery(at: school, on: days), as: LeavePermission.self)
    }

    static func lapsedQuery(at school: UUID, on days: [Day]) -> SQL {
        standing("l.school_id = \(school) and l.day = any(\(days)) and \(isInClass) and not (\(hasRights))")
    }

    /// Whether it has lapsed because its giver, who keeps his rights, may not take the child from school.
    func isRestricted(by rights: GiverRights) -> Bool { rights.restrictedDays(of: givenBy, about: personID).includes(day) }

    /// Whether it is kept from a reader who may not take the child today, or on its day.
    func isHidden(from reader: UUID, by rights: GiverRights, today: Day) -> Bool {
        let restricted: DayRangeSet = rights.restrictedDays(of: reader, about: personID)
        return restricted.includes(today) || restricted.includes(day)
    }

    /// Returns the pupils' permissions, from a day on, that somebody other than the giver has withdrawn.
    ///
    /// One is left out if the giver's side, family or teacher, has given another since.
    static func overruled(pupils: [UUID], from day: Day, in tx: borrowing Transaction) throws -> [(permission: LeavePermission, by: UUID)] {
        guard !pupils.isEmpty else { return [] }
        return try tx.records(
            """
            select * from (
                select distinct on (l.person_id, l.day, l.is_by_teacher)
                    l.id, l.person_id, l.day, l.from_time, l.is_by_teacher, l.given_by, l.withdrawn_by
                from leave_permission l where l.person_id = any(\(pupils)) and l.day >= \(day) and \(holds)
                order by l.person_id, l.day, l.is_by_teacher, l.withdrawn_at desc nulls first, l.given_at desc
            ) latest where withdrawn_by <> given_by order by day, from_time, id, person_id
            """
        ) { row in (try LeavePermission(row: row), try row["withdrawn_by", as: UUID.self]) }
    }

    /// Returns the permissions that match a condition, are not withdrawn, and hold on their day.
    private static func holding(_ condition: SQL, in tx: borrowing Transaction) throws -> [LeavePermission] {
        try tx.records(standing("\(condition) and \(holds)"), as: LeavePermission.self)
    }

    /// Returns the query of the permissions that match a condition and are not withdrawn.
    private static func standing(_ condition: SQL) -> SQL {
        """
        select l.id, l.person_id, l.day, l.from_time, l.is_by_teacher, l.given_by from leave_permission l
        where \(condition) and l.withdrawn_at is null order by l.day, l.from_time, l.id, l.person_id
        """
    }

    /// Withdraws a permission from those of these pupils who have it. What is withdrawn stays on record.
    ///
    /// A parent cannot withdraw one for a day after the end of his rights, or on which he may not take the child.
    ///
    /// - Returns: whether anybody had it.
    static func withdraw(
        _ id: UUID, from pupils: [UUID], by person: UUID, isTeacher: Bool = false, at now: Date, in tx: borrowing Transaction
    ) throws -> Bool {
        let withdrawn = try tx.execute(
            """
            update leave_permission l set withdrawn_by = \(person), withdrawn_at = \(now)
            where person_id = any(\(pupils)) and id = \(id) and withdrawn_at is null
                and (\(isTeacher) or \(Directory.giverMayRelease("\(person)", about: "l.person_id", on: "l.day")))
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

/// Gives a pupil a parent's permission, in place of the one that his family gave him for that day.
struct PermitEarlyLeave {
    let pupil: UUID
    let schoolClass: ClassRecord
    let day: Day
    let from: TimeOfDay
    let giver: UUID

    /// Returns whether the permission would hold on its day.
    func wouldHold(in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            """
            select true from (
                select \(pupil)::uuid as person_id, \(schoolClass.schoolID)::uuid as school_id, \(schoolClass.id)::uuid as class_id,
                    \(day)::date as day, \(giver)::uuid as given_by offset 0) l
            where \(LeavePermission.holds)
            """, as: Bool.self) ?? false
    }

    func run(at now: Date, in tx: borrowing Transaction) throws {
        // Two parents at once would each find nothing to replace.
        try tx.execute("select pg_advisory_xact_lock(hashtext('leave_permission'), hashtext(\(schoolClass.id.uuidString)))")
        try tx.execute(
            """
            update leave_permission set withdrawn_by = \(giver), withdrawn_at = \(now)
            where person_id = \(pupil) and day = \(day) and not is_by_teacher and withdrawn_at is null
            """)
        try tx.execute(
            """
            insert into leave_permission (id, person_id, school_id, class_id, day, from_time, is_by_teacher, given_by, given_at)
            values (\(UUID.v7(at: now)), \(pupil), \(schoolClass.schoolID), \(schoolClass.id), \(day), \(from), false, \(giver), \(now))
            """)
    }
}
