import Events
import Foundation
import Kernel
import Postgres

/// How far registration has come, class by class, for whoever issues invitations.
enum InvitationProgress {
    struct Count: Sendable, Equatable {
        let registered: Int
        let all: Int
    }

    struct SchoolClass: ClassOfSchool, Equatable {
        let id: UUID
        let name: ClassName
        let schoolID: UUID
        let schoolName: String
        let registered: Int
        let all: Int
    }

    struct School: Sendable, Equatable {
        let id: UUID
        let name: String
        let classes: [SchoolClass]
        /// Only for the curator.
        let staff: Count?
    }

    /// Returns the coming classes whose newcomers the viewer may invite; nil unless he is a curator or will lead one.
    static func newcomers(for viewer: UUID, in transaction: borrowing Transaction) throws -> [SchoolClass]? {
        let schools = try transaction.rows(
            """
            select s.id, s.name, bool_or(r.role = 'curator') from role_held r join school s on s.id = r.school_id
            where r.person_id = \(viewer) and not r.ended
                and exists (select from year_change y where y.school_id = s.id and y.state = 'scheduled')
            group by s.id order by s.name, s.id
            """, as: UUID.self, String.self, Bool.self)
        var found: [SchoolClass]?
        for (school, name, isCurator) in schools {
            let all: [ComingClass] = try ComingClass.all(at: school, in: transaction)
            let own: [ComingClass] = all.filter { isCurator || $0.teachers.contains(viewer) }
            guard !own.isEmpty else { continue }
            let people: [ClassPerson] = try ClassPeople.read(
                newcomers: own.flatMap(\.newcomers), now: Date(timeIntervalSince1970: 0), in: transaction)
            let awaiting: [SchoolClass] = own.filter { !$0.newcomers.isEmpty }.map { coming in
                let invited: [ClassPerson] = people.filter { coming.newcomers.contains($0.childID) }
                return SchoolClass(
                    id: coming.id, name: coming.name, schoolID: school, schoolName: name,
                    registered: invited.count(where: \.isRegistered), all: invited.count)
            }
            found = (found ?? []) + awaiting
        }
        return found
    }

    static func read(for viewer: UUID, in transaction: borrowing Transaction) throws -> [School] {
        let whole = try SchoolsOf.keeper(viewer, [.curator], in: transaction)
        let own = try transaction.rows(
            "select class_id from role_held where person_id = \(viewer) and role = 'classTeacher' and not ended and class_id is not null",
            as: UUID.self)
        let classes = try transaction.records(
            """
            select c.school_id, (select name from school where id = c.school_id) as school_name, c.id, c.grade, c.letter,
                invited.people, invited.registered
            from class c
            cross join lateral (select array(select person_id from pupil where class_id = c.id and not ended) as ids offset 0) pupils
            cross join lateral (
                select count(*) as people, count((select true from login where person_id = one.id)) as registered
                from (
                    select unnest(pupils.ids) as id
                    union all
                    select guardian_id from guardianship where child_id = any(pupils.ids) and not ended and source <> 'family') one
            ) invited
            where not c.ended and (c.school_id = any(\(whole)) or c.id = any(\(own)))
            order by school_name, c.school_id
            """
        ) { row in
            try SchoolClass(
                id: row["id"], name: row.className(), schoolID: row["school_id"], schoolName: row["school_name"],
                registered: row["registered"], all: row["people"])
        }
        return try classes.bySchool().map { school in
            var staff: Count?
            if whole.contains(school.id) {
                let people = try StaffInvitee.read(school.id, now: Date(timeIntervalSince1970: 0), in: transaction)
                staff = Count(registered: people.count { $0.isRegistered }, all: people.count)
            }
            return School(id: school.id, name: school.name, classes: school.classes, staff: staff)
        }
    }
}

/// A member of staff who may be invited.
struct StaffInvitee: Sendable, Equatable {
    let id: UUID
    let name: PersonName
    let roles: [Role]
    let isRegistered: Bool
    let invitationID: UUID?
    let expiresAt: Date?

    static func read(_ school: UUID, now: Date, in transaction: borrowing Transaction) throws -> [StaffInvitee] {
        try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic,
                (select array_agg(distinct r.role order by r.role) from role_held r
                 where r.person_id = p.id and r.school_id = \(school) and not r.ended) as roles,
                exists (select from login l where l.person_id = p.id offset 0) as is_registered, i.id as invitation_id, i.expires_at
            from person p left join lateral (
                select id, expires_at from invitation x
                where x.person_id = p.id and x.kind = 'staff' and x.school_id = \(school) and x.used_at is null and x.revoked_at is null
                  and x.expires_at > \(now) order by x.issued_at desc limit 1) i on true
            where not p.ended
              and exists (select from role_held r where r.person_id = p.id and r.school_id = \(school) and not r.ended)
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in
            try StaffInvitee(
                id: row["id"], name: row.name(), roles: row.roles(), isRegistered: row["is_registered"], invitationID: row["invitation_id"],
                expiresAt: row["expires_at"])
        }
    }
}
