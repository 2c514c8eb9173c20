import Foundation
import Kernel
import Postgres

/// Makes notifications follow the contacts that the school has changed, by a list or by the office's form (ID-11).
///
/// What a person has entered or confirmed stays. A new address is unconfirmed, and ``ConfirmAddress`` asks for more than its mailbox.
/// The caller locks the rows of `contact`, raises their versions and publishes them.
struct FollowListedContacts {
    struct Change {
        let person: UUID
        let old: RosterContact
        let new: RosterContact
    }

    /// The condition that the person `p` has signed in. One who comes through Gosuslugi has no login, and sessions are deleted in time.
    static let hasSignedIn: SQL = """
        (p.is_welcomed or exists (select from login l where l.person_id = p.id) or exists (select from session s where s.person_id = p.id)
            or exists (
                select from contact own
                where own.person_id = p.id and (own.phone_is_own or own.email_confirmed or own.new_email is not null)))
        """

    let changes: [Change]

    func run(in tx: borrowing Transaction) throws {
        if let phones = changed(\.phone) {
            try tx.execute(
                """
                update contact c set phone = nullif(t.listed, '') from \(phones)
                where c.person_id = t.id and not c.phone_is_own and coalesce(c.phone, '') = t.former
                """)
        }
        guard let addresses = changed(\.email) else { return }
        // A person who has asked to confirm the listed address has made it her own: it goes on waiting for her answer.
        try tx.execute(
            """
            update contact c set email = nullif(t.listed, ''), email_from_school = t.listed <> '', email_needs_proof = true,
                new_email = coalesce(c.new_email, (
                    select c.email from letter_token k
                    where k.person_id = c.person_id and k.purpose = 'confirm' and k.email = c.email and not c.email_needs_proof limit 1))
            from \(addresses)
            where c.person_id = t.id and not c.email_confirmed and (c.email_from_school or c.email is null and t.former = '')
            """)
    }

    /// Returns the relation `t` of the people for whom one value has changed; nil if there are none.
    private func changed(_ value: (RosterContact) -> String?) -> SQL? {
        let found: [Change] = changes.filter { value($0.old) != value($0.new) }
        guard !found.isEmpty else { return nil }
        let former: [String] = found.map { value($0.old) ?? "" }
        let listed: [String] = found.map { value($0.new) ?? "" }
        return "unnest(\(found.map(\.person))::uuid[], \(former)::text[], \(listed)::text[]) as t (id, former, listed)"
    }
}
