import Events
import Foundation
import Kernel
import Postgres

/// One child of an invitation: what of him it opens.
struct OfferedGrant: Sendable, Equatable {
    let childID: UUID
    let childName: PersonName
    let terms: GrantTerms

    /// What a family's invitation still opens: children for whom its giver answers to this day, and whose term is not over by
    /// the clock of their school.
    static func standing(of invitation: UUID, now: Date, in transaction: borrowing Transaction) throws -> [OfferedGrant] {
        try standing(of: [invitation], now: now, in: transaction)[invitation] ?? []
    }

    /// The same for several invitations, by invitation.
    static func standing(of invitations: [UUID], now: Date, in transaction: borrowing Transaction) throws -> [UUID: [OfferedGrant]] {
        guard !invitations.isEmpty else { return [:] }
        let offers = try transaction.records(
            """
            select o.invitation_id, o.child_id, c.surname, c.given_name, c.patronymic, o.topics, o.until_on
            from offered_grant o join invitation i on i.id = o.invitation_id
                join person giver on giver.id = i.issued_by and not giver.ended
                join guardianship g on g.child_id = o.child_id and g.guardian_id = i.issued_by and g.source <> 'family' and not g.ended
                join person c on c.id = o.child_id and not c.ended
                join pupil u on u.person_id = c.id and not u.ended join school s on s.id = u.school_id
            where o.invitation_id = any(\(invitations))
              and (o.until_on is null or o.until_on >= (\(now) at time zone s.time_zone)::date)
            order by \(SQL.familyOrder(of: "c"))
            """
        ) { row in
            let terms = try GrantTerms(topics: Set(row.topics()), until: row["until_on"])
            return try (row["invitation_id", as: UUID.self], [OfferedGrant(childID: row["child_id"], childName: row.name(), terms: terms)])
        }
        return Dictionary(offers, uniquingKeysWith: +)
    }
}
