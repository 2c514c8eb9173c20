import Foundation
import Kernel
import Postgres
import Tables

/// Recognises people across schools in the operator's files, which may number several schools in one sequence.
///
/// A number new to a school means another school's person if number and name agree, and a pupil's birthday too. Imports
/// from a page never do this.
struct JoinAcrossSchools {
    let school: UUID
    let claims: [NumberClaim]

    /// Gives the recognised people their numbers at the school.
    ///
    /// - Returns: the report's notes about the adults. ``ImportPupils`` reports a pupil's move.
    @discardableResult
    func run(in tx: borrowing Transaction) throws -> [Sentence] {
        let claims = Dictionary(claims.map { ($0.person.number, $0) }) { first, _ in first }
        let others = try tx.records(
            """
            select \(NumberOwner.columns), s.name as school_name, coalesce(c.roster_line, '') as contact
            from unnest(\(Array(claims.keys))::text[]) as t (number)
                join list_number n on lower(n.number) = lower(t.number) and n.number = t.number
                join person p on p.id = n.person_id join school s on s.id = n.school_id left join contact c on c.person_id = p.id
            where not exists (select from list_number k where k.school_id = \(school) and k.number = t.number)
            order by s.code
            """
        ) { row in
            try (
                owner: NumberOwner(row: row), school: row["school_name", as: String.self],
                contact: RosterContact(fingerprint: row["contact"])
            )
        }
        let alike = others.filter { other in
            guard let claim = claims[other.owner.number], claim.kind == other.owner.kind else { return false }
            // Namesakes with one small number are told apart by their contacts.
            let sharesContact = !Set(claim.contact.shown).isDisjoint(with: other.contact.shown)
            return claim.agrees(with: other.owner) && (sharesContact || claim.contact.joined(with: other.contact) != nil)
        }
        var joined: [UUID: String] = [:]
        var notes: [Sentence] = []
        for (number, same) in Dictionary(grouping: alike, by: \.owner.number).sorted(by: { $0.key < $1.key }) {
            guard let first = same.first, same.allSatisfy({ $0.owner.id == first.owner.id }) else { continue }
            joined[first.owner.id] = number
            notes.append(
                Sentence(
                    "%@ (%@) is known at «%@» by the same number and name, and is taken for one person.", first.owner.name.full,
                    number, first.school))
        }
        try ListNumbers.give(joined.map { ($0.key, $0.value) }, at: school, in: tx)
        return notes
    }
}
