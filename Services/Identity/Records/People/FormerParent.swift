import Foundation
import Kernel
import Postgres

/// A parent whose rights to a present pupil the office has ended, by an entry that is not cancelled.
struct FormerParent: Sendable, Equatable {
    let id: UUID
    let name: PersonName
    let childID: UUID
    let childName: PersonName
    let className: ClassName?
    /// The first day without rights.
    let from: Day
    /// Whether he works at the schools that were asked about or has another child there, and so still has a card.
    let hasCard: Bool

    /// Returns the former parents of these schools' pupils, or of one pupil among them.
    static func all(at schools: [UUID], of child: UUID? = nil, in tx: borrowing Transaction) throws -> [FormerParent] {
        let only: SQL = child.map { "and person_id = \($0)" } ?? ""
        return try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, e.child_id, e.from_on, k.grade, k.letter,
                c.surname as child_surname, c.given_name as child_given, c.patronymic as child_patronymic,
                exists (select from role_held where person_id = p.id and not ended and school_id = any(\(schools)) offset 0)
                    or exists (
                        select from guardianship g join pupil other on other.person_id = g.child_id
                        where g.guardian_id = p.id and not g.ended and other.school_id = any(\(schools)) offset 0) as has_card
            from rights_ending e join person p on p.id = e.guardian_id join person c on c.id = e.child_id
                join pupil u on u.person_id = e.child_id left join class k on k.id = u.class_id
            where e.child_id = any(array(select person_id from pupil where school_id = any(\(schools)) and not ended \(only)))
                and e.cancelled_at is null and e.carried_out_at is not null and not p.ended
            order by e.from_on, e.id
            """
        ) { row in
            try FormerParent(
                id: row["id"], name: row.name(), childID: row["child_id"],
                childName: row.name("child_surname", "child_given", "child_patronymic"), className: row.optionalClassName(),
                from: row["from_on"], hasCard: row["has_card"])
        }
    }
}
