import Foundation
import Kernel
import Postgres

/// Who issued a code, and who came by it.
struct CodeTrail: Sendable, Equatable {
    let id: UUID
    let kind: InvitationKind
    /// The child it is about; nil for staff.
    let childName: PersonName?
    /// Nil for an operator at the command line.
    let issuedBy: PersonName?
    let issuedAt: Date
    /// Nil while nobody has used it.
    let usedBy: PersonName?
    let usedAt: Date?
    /// Whom it was made for, where another account used it.
    let meantForID: UUID?

    enum Circle: Sendable {
        case schoolClass(UUID)
        case staff(school: UUID)
        case newcomers([UUID])
    }

    /// Codes that are out or were used, the last used ones first; those that were revoked or are too old have no use any more.
    static func read(_ circle: Circle, now: Date, in transaction: borrowing Transaction) throws -> [CodeTrail] {
        let meant: SQL =
            switch circle {
            case .schoolClass(let id): "i.class_id = \(id)"
            case .staff(let school): "i.kind = 'staff' and i.school_id = \(school)"
            case .newcomers(let children): "i.child_id = any(\(children)::uuid[])"
            }
        return try transaction.records(
            """
            select i.id, i.kind, c.surname, c.given_name, c.patronymic,
                b.surname as by_surname, b.given_name as by_given, b.patronymic as by_patronymic, i.issued_at,
                u.surname as user_surname, u.given_name as user_given, u.patronymic as user_patronymic, i.used_at,
                case when i.used_by <> i.person_id and not u.ended then i.person_id end as meant_for
            from invitation i left join person c on c.id = i.child_id left join person b on b.id = i.issued_by
                left join person u on u.id = i.used_by
            where i.kind <> 'family' and \(meant)
              and (i.used_at is not null or i.revoked_at is null and i.expires_at > \(now))
            order by i.used_at desc nulls last, i.issued_at desc, i.id limit 500
            """
        ) { row in
            try CodeTrail(
                id: row["id"], kind: InvitationKind(rawValue: row["kind"]) ?? .guardian, childName: row.optionalName(),
                issuedBy: row.optionalName("by_surname", "by_given", "by_patronymic"), issuedAt: row["issued_at"],
                usedBy: row.optionalName("user_surname", "user_given", "user_patronymic"), usedAt: row["used_at"],
                meantForID: row["meant_for"])
        }
    }
}
