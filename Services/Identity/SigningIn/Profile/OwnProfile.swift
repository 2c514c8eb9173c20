import Events
import Foundation
import Kernel
import Postgres

/// What a person sees of himself in «Профиль – Мои данные».
struct OwnProfile: Sendable, Equatable {
    struct Child: Sendable, Equatable {
        let id: UUID
        let name: PersonName
        let accent: String
        let className: ClassName?
        let schoolName: String
        /// Named by the school, and not let in by another guardian.
        let isLegal: Bool
        let topics: Set<Topic>
        let hasLeft: Bool
    }

    struct Session: Sendable, Equatable {
        let id: UUID
        let startedAt: Date
        let lastSeenAt: Date
        let address: String
        let agent: String
        let ownPhoneUntil: Date?
    }

    let kind: InvitationKind
    let name: PersonName
    let birthDate: Day?
    let login: String?
    let phone: String?
    let email: String?
    let isEmailConfirmed: Bool
    /// Whether `email` is from the school's list, so that it gets e-mails even while it is unconfirmed.
    let isEmailFromSchool: Bool
    /// Entered and waiting for the answer to its letter.
    let newEmail: String?
    let language: String
    /// What stands under his messages (ID-23).
    let signature: String?
    /// Of a pupil.
    let className: ClassName?
    let schoolName: String?
    let children: [Child]
    /// His children who have left their school.
    let leavers: [Child]
    /// The days from which a school's office has ended his access to a child, or that of the parent who had let him in.
    let accessEndedFrom: [Day]
    /// Whether he is a member of staff whose roles have all ended.
    let hasLostRoles: Bool
    let sessions: [Session]

    static func read(_ id: UUID, now: Date, in transaction: borrowing Transaction) throws -> OwnProfile? {
        let children = try transaction.records(
            """
            select c.id, c.surname, c.given_name, c.patronymic, c.accent, k.grade, k.letter, s.name as school_name,
                g.topics, g.source <> 'family' as is_legal, c.ended
            from guardianship g join person c on c.id = g.child_id join pupil u on u.person_id = c.id
                join school s on s.id = u.school_id left join class k on k.id = u.class_id
            where g.guardian_id = \(id) and not g.ended and (not c.ended or u.class_id is not null)
              and (g.until_on is null or g.until_on >= (\(now) at time zone s.time_zone)::date)
            order by \(SQL.familyOrder(of: "c"))
            """
        ) { row in
            try Child(
                id: row["id"], name: row.name(), accent: row["accent"], className: row.optionalClassName(), schoolName: row["school_name"],
                isLegal: row["is_legal"], topics: Set(row.topics()), hasLeft: row["ended"])
        }
        let sessions = try transaction.records(
            """
            select id, started_at, last_seen_at, address, agent, own_phone_until from session
            where person_id = \(id) and ended_at is null and expires_at > \(now) order by last_seen_at desc limit 50
            """
        ) { row in
            try Session(
                id: row["id"], startedAt: row["started_at"], lastSeenAt: row["last_seen_at"], address: row["address"], agent: row["agent"],
                ownPhoneUntil: row["own_phone_until", as: Date?.self].flatMap { $0 > now ? $0 : nil })
        }
        return try transaction.record(
            """
            select p.kind, p.surname, p.given_name, p.patronymic, p.birth_on, l.name as login, c.phone, c.email,
                coalesce(c.email_confirmed, false) as email_confirmed, c.new_email, coalesce(c.language, 'ru') as language,
                k.grade, k.letter, s.name as school_name, c.signature, coalesce(c.email_from_school, false) as email_from_school,
                array(
                    select from_on from rights_ending where guardian_id = p.id and cancelled_at is null and carried_out_at is not null
                    union select last_on + 1 from guardianship
                    where guardian_id = p.id and ended and ended_by = 'office' and source = 'family'
                    order by 1) as access_ended_from,
                p.kind = 'staff' and coalesce((select bool_and(r.ended) from role_held r where r.person_id = p.id), false) as has_lost_roles
            from person p left join login l on l.person_id = p.id left join contact c on c.person_id = p.id
            left join pupil u on u.person_id = p.id left join class k on k.id = u.class_id
            left join school s on s.id = u.school_id
            where p.id = \(id)
            """
        ) { row in
            try OwnProfile(
                kind: InvitationKind(rawValue: row["kind"]) ?? .guardian, name: row.name(), birthDate: row["birth_on"], login: row["login"],
                phone: row["phone"], email: row["email"], isEmailConfirmed: row["email_confirmed"],
                isEmailFromSchool: row["email_from_school"], newEmail: row["new_email"],
                language: row["language"], signature: row["signature"], className: row.optionalClassName(), schoolName: row["school_name"],
                children: children.filter { !$0.hasLeft }, leavers: children.filter(\.hasLeft),
                accessEndedFrom: row["access_ended_from"], hasLostRoles: row["has_lost_roles"], sessions: sessions)
        }
    }
}
