import Foundation
import Kernel
import Postgres
import Tables

/// Somebody whom a school's lists name as a parent and as staff, with one number and one name, has one account (ID-26).
///
/// More people may invite parents and list their addresses than may appoint, so nothing of a parent's becomes a way into a role.
struct ParentsOnStaff {
    /// In SQL, whether the account `p` is one of staff.
    static let condition: SQL = "(p.kind = 'staff' or exists (select from role_held h where h.person_id = p.id and not h.ended))"

    let school: UUID

    static func isStaff(_ id: UUID, in tx: borrowing Transaction) throws -> Bool { try !staff(among: [id], in: tx).isEmpty }

    static func staff(among ids: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select p.id from person p where p.id = any(\(ids)) and \(condition)", as: UUID.self))
    }

    /// What the report of a list says of each.
    static func note(_ name: PersonName) -> Sentence {
        Sentence(
            "%@ is a parent and works at the school, and has one account for both. Contacts come from the list of staff.",
            name.full)
    }

    /// By number, the people of one kind whom all lines with that number call by their names.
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

    /// Those of these parents to whom a list may give roles: they work here already, or their account is this school's alone and nobody
    /// can enter it yet.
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

    /// A line of staff that gives an address and no phone leaves a parent the phone by which the class teacher reaches her.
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
        return entries.map { person, contact in (person, RosterContact(phone: contact.phone ?? listed[person]?.phone, email: contact.email))
        }
    }

    /// Makes staff of parents. Those who have not registered lose the contacts that a list of parents gave.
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
                version = version + 1
            where c.person_id = any(\(own)) and not exists (select from login l where l.person_id = c.person_id)
            returning c.person_id
            """, as: UUID.self)
    }
}
