import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Frees numbers that a list gives to new people, if their owners have left or carried them from another school.
///
/// The former owner gets a generated number, so that the list does not overwrite them.
struct FreeNumbers {
    let school: UUID
    let claims: [NumberClaim]

    /// Frees the numbers and returns the notes for the import report.
    @discardableResult
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> [Sentence] {
        let claims = Dictionary(claims.map { ($0.person.number, $0) }) { first, _ in first }
        // A pupil without a class waits for his order: he has not left.
        let owners = try tx.records(
            """
            select \(NumberOwner.columns), n.is_borrowed, coalesce(c.roster_line, '') as contact, array(
                    select k.number from guardianship g join list_number k on k.person_id = g.child_id and k.school_id = n.school_id
                    where g.guardian_id = p.id) as children
            from list_number n join person p on p.id = n.person_id left join contact c on c.person_id = p.id
            where n.school_id = \(school) and n.number = any(\(Array(claims.keys)))
                and (n.is_borrowed or not \(ListNumbers.isPresent(at: school)))
                and not exists (select from pupil w where w.person_id = p.id and w.class_id is null and w.school_id = \(school))
            order by n.number
            """
        ) { row -> (NumberOwner, Bool, RosterContact, [String]) in
            try (NumberOwner(row: row), row["is_borrowed"], RosterContact(fingerprint: row["contact"]), row["children"])
        }
        var confirmed: [UUID] = []
        var freed: [UUID] = []
        var notes: [Sentence] = []
        for (owner, isBorrowed, contact, children) in owners {
            guard let claim = claims[owner.number] else { continue }
            if isBorrowed, claim.agrees(with: owner) {
                confirmed.append(owner.id)
            } else if isBorrowed || claim.isAnother(than: owner, contact: contact, children: children) {
                freed.append(owner.id)
                notes.append(
                    Sentence(
                        "The number %@ now means %@. Whoever had it before stays a different person and gets another number.",
                        owner.number, claim.person.name.full))
            }
        }
        try tx.execute("update list_number set is_borrowed = false where school_id = \(school) and person_id = any(\(confirmed))")
        guard !freed.isEmpty else { return [] }
        try ListNumbers.free(of: freed, at: school, in: tx)
        try tx.execute("update person set version = version + 1 where id = any(\(freed))")
        let pupils = try tx.rows(
            "update pupil set version = version + 1 where person_id = any(\(freed)) and school_id = \(school) returning person_id",
            as: UUID.self)
        try TouchedPeople(people: Set(freed), pupils: Set(pupils)).publish(to: outbox, in: tx)
        return notes
    }
}
