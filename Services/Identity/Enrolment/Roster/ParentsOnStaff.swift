import Foundation
import Kernel
import Postgres
import Tables

/// Gives one account to a person listed as both parent and staff under one number and name (ID-26).
///
/// More users may invite parents and list their addresses than may appoint staff, so a parent's code or address must
/// never unlock a role.
struct ParentsOnStaff {
    /// In SQL, whether the account `p` is one of staff.
    static let condition: SQL = "(p.kind = 'staff' or exists (select from role_held h where h.person_id = p.id and not h.ended))"

    let school: UUID

    static func isStaff(_ id: UUID, in tx: borrowing Transaction) throws -> Bool { try !staff(among: [id], in: tx).isEmpty }

    static func staff(among ids: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select p.id from person p where p.id = any(\(ids)) and \(condition)", as: UUID.self))
    }

    /// Returns the import report's note about such a person.
    static func note(_ name: PersonName) -> Sentence {
        Sentence(
            "%@ is a parent and works at the school, and has one account for both. Contacts come from the list of staff.",
            name.full)
    }

    /// Returns the IDs, by number, of the people of one kind whose names agree with every line that has their number.
    func named(by claims: [NumberClaim], kind: String, in tx: borrowing Transaction) throws -> [String: UUID] {
        let claims = Dictionary(grouping: claims, by: \.person.number)
        let owners = try tx.records(
            """
            select \(NumberOwner.columns) from list_number n join person p on p.id = n.person_id
            where n.school_id = \(school) and n.number = any(\(Array(claims.keys))) and p.kind = \(kind) and not p.ended
            order by p.id for update of p
            """, as: NumberOwner.self)
        let agreeing = owners.filter { owner in claims[owner.number, default: []].allSatisfy { $0.agrees(with: owner) } }
        return Dictionary(uniqueKeysWithValues: agreeing.map { ($0.number, $0.id) })
    }

    /// Returns the parents to whom a list may give roles.
    ///
    /// They work here already, or their account belongs only to this school and nobody can sign in to it yet.
    func employable(_ parents: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        guard !parents.isEmpty else { return [] }
        let shared = try SchoolsOf.shared(parents, beyond: [school], in: tx)
        return Set(
            try tx.rows(
                """
                select p.id from person p where p.id = any(\(parents)) and (
                    exists (select from role_held r where r.person_id = p.id and r.school_id = \(school) and not r.ended)
                    or p.id <> all(\(Array(shared))::uuid[]) and not exists (select from login l where l.person_id = p.id)
                        and not exists (select from snils s where s.person_id = p.id))
                """, as: UUID.self))
    }

    /// Returns the contacts with a parent's listed phone kept where a staff line gives only an e-mail address.
    ///
    /// The class teacher needs that phone.
    static func keepingPhones(
        _ entries: [(person: UUID, contact: RosterContact)], in tx: borrowing Transaction
    ) throws -> [(person: UUID, contact: RosterContact)] {
        let lacking = entries.filter { $0.contact.phone == nil && $0.contact.email != nil }.map(\.person)
        let rows = try tx.rows(
            """
            select c.person_id, c.roster_line from contact c
            where c.person_id = any(\(lacking)) and exists (select from guardianship g where g.guardian_id = c.person_id and not g.ended)
            """, as: UUID.self, String.self)
        let listed = Dictionary(rows) { $1 }.mapValues(RosterContact.init(fingerprint:))
        return entries.map { person, contact in
            (person, listed[person]?.phone.map { RosterContact(phone: $0, email: contact.email) } ?? contact)
        }
    }

    /// Makes staff of parents. Those who have never signed in lose the contacts that a list of parents gave.
    ///
    /// - Returns: whose contacts have changed.
    func employ(_ parents: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        guard !parents.isEmpty else { return [] }
        // Another school's parent goes on keeping his own name.
        let own = Array(try Set(parents).subtracting(SchoolsOf.shared(parents, beyond: [school], in: tx)))
        try tx.execute("update person set kind = 'staff' where id = any(\(own))")
        return try tx.rows(
            """
            update contact c set phone = null, email = null, email_confirmed = false, email_from_school = false, roster_line = '',
                replaced_phone = null, replaced_email = null, version = version + 1
            where c.person_id = any(\(own))
                and not exists (select from person p where p.id = c.person_id and \(FollowListedContacts.hasSignedIn))
            returning c.person_id
            """, as: UUID.self)
    }
}
