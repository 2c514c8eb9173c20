import Foundation
import Messaging
import Postgres

/// A consent about a child holds only while its giver is the child's guardian. A refusal never lapses.
enum LapsedConsents {
    /// The SQL condition that the row `c` of `consent` has lapsed.
    static let condition: SQL = """
        (c.given and c.by_person_id <> c.person_id
            and \(GuardianshipEnds.areOver(of: "c.by_person_id", about: "c.person_id")))
        """

    /// Returns the children whose lapsed consents are other than the services were last told.
    static func untold(in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            select coalesce(present.person_id, told.person_id) as child_id
            from (
                select c.person_id, array_agg(c.id order by c.id) as ids
                from \(GuardianshipEnds.ofEnded) past
                    join consent c on c.person_id = past.child_id and c.by_person_id = past.guardian_id
                where past.is_over and c.given group by c.person_id
            ) present full join consent_lapse told on told.person_id = present.person_id
            where coalesce(present.ids, '{}') <> coalesce(told.consent_ids, '{}')
            """, as: UUID.self)
    }

    /// Publishes a child's consents anew if one has lapsed or holds again, and returns whether that was so.
    @discardableResult
    static func tell(about child: UUID, to outbox: Outbox, in tx: borrowing Transaction) throws -> Bool {
        // A decision locks this row too, so that no two states get the same version.
        let isErased: Bool? = try tx.first(
            "select surname = \(ErasedName.surname) from person where id = \(child) for no key update", as: Bool.self)
        let lapsed: [UUID] = try tx.rows(
            "select c.id from consent c where c.person_id = \(child) and \(condition) order by c.id", as: UUID.self)
        let told: [UUID]? = try tx.first(
            "select consent_ids from consent_lapse where person_id = \(child)", as: [UUID].self)
        guard lapsed != told ?? [] else { return false }
        try tx.execute(
            """
            insert into consent_lapse as known (person_id, consent_ids, turns) values (\(child), \(lapsed)::uuid[], 1)
            on conflict (person_id) do update set consent_ids = excluded.consent_ids, turns = known.turns + 1
            """)
        guard isErased == false else { return true }
        for purpose in ConsentPurpose.allCases { try ConsentFacts.publish(child, purpose, to: outbox, in: tx) }
        return true
    }
}
