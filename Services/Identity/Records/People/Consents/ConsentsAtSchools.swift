import Directory
import Events
import Foundation
import Messaging
import Postgres

/// Publishes consents that may have begun or ceased to hold without a decision, because the texts of a person's schools decide which count.
enum ConsentsAtSchools {
    /// Returns those among the people and their guardians whose schools have changed, where one of those schools has its own text.
    ///
    /// The former schools come from Identity's own Directory, so the caller asks before it applies the change there.
    static func moved(among people: Set<UUID>, in tx: borrowing Transaction) throws -> [UUID] {
        guard !people.isEmpty else { return [] }
        let ids: [UUID] = Array(people)
        return try tx.rows(
            """
            select p.id from (
                select distinct person_id as id from consent
                where person_id = any(\(ids)::uuid[] || array(select guardian_id from guardianship where child_id = any(\(ids))))
            ) p, lateral (
                select array(
                    select school_id from \(Directory.peopleOfSchools) own where person_id = p.id
                    union select u.school_id from \(Directory.allGrants) g join \(Directory.pupilsWithZones) u on u.person_id = g.child_id
                        where g.guardian_id = p.id
                    union select u.school_id from \(Directory.allGrants) g join pupil u on u.person_id = g.child_id
                        where g.guardian_id = p.id and u.ended
                    order by 1) as former, array(\(SchoolsOf.query(person: "p.id"))) as present
                offset 0
            ) s
            where s.former <> s.present and exists (select from consent_text where school_id = any(s.former || s.present))
            """, as: UUID.self)
    }

    /// Publishes one purpose's consents of a school's people, after the school has replaced the installation's text with its own.
    static func republish(_ purpose: ConsentPurpose, at school: UUID, to outbox: Outbox, in tx: borrowing Transaction) throws {
        let people: [UUID] = try tx.rows("select distinct unnest(\(SchoolsOf.people(at: [school])))", as: UUID.self)
        try republish([purpose], of: people, to: outbox, in: tx)
    }

    /// Publishes the people's consents with higher versions. Nothing is published about an erased person.
    static func republish(_ purposes: [ConsentPurpose], of people: [UUID], to outbox: Outbox, in tx: borrowing Transaction) throws {
        guard !people.isEmpty else { return }
        // A decision locks these rows too, so that no two states get the same version.
        let locked: [UUID] = try tx.rows(
            "select id from person where id = any(\(people)) and surname <> \(ErasedName.surname) order by id for no key update",
            as: UUID.self)
        let decided: [(UUID, String)] = try tx.rows(
            """
            select distinct c.person_id, t.purpose from consent c join consent_text t on t.id = c.text_id
            where c.person_id = any(\(locked)) and t.purpose = any(\(purposes.map(\.rawValue))) order by 1, 2
            """, as: UUID.self, String.self)
        // `turns` is the part of the version that counts changes without a decision.
        try tx.execute(
            """
            insert into consent_lapse as known (person_id, consent_ids, turns)
            select distinct id, '{}'::uuid[], 1 from unnest(\(decided.map(\.0))::uuid[]) as id
            on conflict (person_id) do update set turns = known.turns + 1
            """)
        for (person, word) in decided {
            if let purpose = ConsentPurpose(rawValue: word) { try ConsentFacts.publish(person, purpose, to: outbox, in: tx) }
        }
    }
}
