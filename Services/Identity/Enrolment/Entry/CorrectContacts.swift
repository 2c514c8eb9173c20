import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's parent with the contacts that the school holds. What the parent has entered is never read (ID-11).
struct HeldContacts: Sendable {
    let school: UUID
    let parent: PersonName
    let child: PersonName
    let contact: RosterContact
    /// Whether the office may not change them: the parent belongs to another school too, or administers this one.
    let isKeptElsewhere: Bool

    /// Nil unless the school names this adult as a parent of a present pupil, and the parent has rights today.
    init?(of parent: UUID, child: UUID, for reader: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let found = try tx.record(
            """
            select u.school_id, p.surname, p.given_name, p.patronymic, c.surname as child_surname, c.given_name as child_name,
                \(RosterContact.listed) as roster_line
            from guardianship g join pupil u on u.person_id = g.child_id join person p on p.id = g.guardian_id
                join person c on c.id = g.child_id
            where g.guardian_id = \(parent) and g.child_id = \(child) and not g.ended and g.source <> 'family' and not p.ended
                and not u.ended and coalesce(g.until_on >= \(day), true)
                and not exists (
                    select from rights_ending e
                    where e.child_id = g.child_id and e.guardian_id = p.id and e.cancelled_at is null and e.from_on <= \(day))
            """
        ) { row in
            try (
                school: row["school_id", as: UUID.self], parent: row.name(),
                child: PersonName(surname: row["child_surname"], given: row["child_name"]), line: row["roster_line", as: String?.self]
            )
        }
        guard let found else { return nil }
        school = found.school
        self.parent = found.parent
        self.child = found.child
        contact = RosterContact(fingerprint: found.line ?? "")
        isKeptElsewhere = try !ImportScope(school: found.school, by: reader).keepingOwnContacts(among: [parent], in: tx).isEmpty
    }
}

/// Corrects the telephone and the e-mail address that the school holds for a parent.
///
/// Notifications follow wherever they went to the school's contact (``FollowListedContacts``).
struct CorrectContacts: Sendable {
    enum Outcome: Sendable { case saved, noSuchParent, keptElsewhere }

    let parentID: UUID
    let childID: UUID
    /// Where the form lacks the telephone or the address, the stored one stays.
    let typed: RosterContact
    let by: UUID
    let now: Date
    let today: Day

    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Outcome {
        try tx.execute("select from person where id = \(parentID) for no key update")
        try tx.execute("select from contact where person_id = \(parentID) for update")
        guard let held = try HeldContacts(of: parentID, child: childID, for: by, on: today, in: tx) else { return .noSuchParent }
        guard !held.isKeptElsewhere else { return .keptElsewhere }
        let old: RosterContact = held.contact
        let new = RosterContact(phone: typed.lacksPhone ? old.phone : typed.phone, email: typed.lacksEmail ? old.email : typed.email)
        guard new != old else { return .saved }
        let line: String = "\(new.phone ?? "")|\(new.email ?? "")"
        try tx.execute(
            """
            insert into contact as c (person_id, roster_line) values (\(parentID), \(line))
            on conflict (person_id) do update set roster_line = excluded.roster_line, version = c.version + 1
            """)
        try FollowListedContacts(changes: [FollowListedContacts.Change(person: parentID, old: old, new: new)]).run(in: tx)
        var detail: [String: String] = [:]
        if new.phone != old.phone {
            try tx.execute("update contact set replaced_phone = coalesce(replaced_phone, \(old.phone ?? "")) where person_id = \(parentID)")
            detail["Mobile phone"] = "corrected"
        }
        if new.email != old.email {
            try tx.execute("update contact set replaced_email = coalesce(replaced_email, \(old.email ?? "")) where person_id = \(parentID)")
            detail["E-mail"] = "corrected"
        }
        try Audit.note(.contactsCorrected, by: by, about: parentID, school: held.school, detail: detail, at: now, in: tx)
        try TouchedPeople(contacts: [parentID]).publish(to: outbox, in: tx)
        return .saved
    }
}
