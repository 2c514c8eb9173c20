import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores the order lines that Identity publishes.
/// A line may arrive before its pupil or class, and its versions in any order.
package enum WhenOrderChanges {
    package static let hearing = Hearing(
        queue: "journal.orders",
        [
            .batch(PupilOrderChanged.self, endUnnamed: { try endUnnamed(in: $0, $1) }) { received, tx, _ in
                try remember(received, in: tx)
            },
            .batch(PersonalFileChanged.self) { received, tx, _ in try PersonalFiles.remember(received, in: tx) },
        ])

    static func remember(_ received: [Received<PupilOrderChanged>], in tx: borrowing Transaction) throws {
        let lines = received.map(\.event)
        let kinds: [String] = lines.map(\.kind.rawValue)
        let reasons: [String?] = lines.map(\.reason?.rawValue)
        try tx.execute(
            """
            insert into pupil_order as known (id, version, told_at, school_id, person_id, kind, effective_on, number, signed_on,
                from_class_id, to_class_id, reason, elsewhere, year, council_number, council_on, is_conditional, file_number, ended)
            select distinct on (t.id) t.id, version, told_at, school_id, t.person_id, kind, effective_on, number, signed_on,
                from_class_id, to_class_id, case when e.person_id is null then reason end, case when e.person_id is null then elsewhere end,
                year, council_number, council_on, is_conditional, case when e.person_id is null then file_number end, ended
            from unnest(
                \(lines.map(\.lineID))::uuid[], \(received.map(\.version))::bigint[], \(received.map(\.time))::timestamptz[],
                \(lines.map(\.schoolID))::uuid[], \(lines.map(\.personID))::uuid[], \(kinds)::text[], \(lines.map(\.effectiveOn))::date[],
                \(lines.map(\.order?.number))::text[], \(lines.map(\.order?.day))::date[], \(lines.map(\.fromClassID))::uuid[],
                \(lines.map(\.toClassID))::uuid[], \(reasons)::text[], \(lines.map(\.elsewhere))::text[], \(lines.map(\.year))::integer[],
                \(lines.map(\.council?.number))::text[], \(lines.map(\.council?.day))::date[], \(lines.map(\.isConditional))::boolean[],
                \(lines.map(\.fileNumber))::text[], \(lines.map(\.ended))::boolean[]
            ) as t (id, version, told_at, school_id, person_id, kind, effective_on, number, signed_on, from_class_id, to_class_id, reason,
                elsewhere, year, council_number, council_on, is_conditional, file_number, ended)
            left join erased_pupil e on e.person_id = t.person_id
            order by t.id, version desc
            on conflict (id) do update set version = excluded.version, told_at = excluded.told_at, school_id = excluded.school_id,
                person_id = excluded.person_id, kind = excluded.kind, effective_on = excluded.effective_on, number = excluded.number,
                signed_on = excluded.signed_on, from_class_id = excluded.from_class_id, to_class_id = excluded.to_class_id,
                reason = excluded.reason, elsewhere = excluded.elsewhere, year = excluded.year, council_number = excluded.council_number,
                council_on = excluded.council_on, is_conditional = excluded.is_conditional, file_number = excluded.file_number,
                ended = excluded.ended
            where excluded.version > known.version
            """)
    }

    /// Ends the stored lines that Identity left out when it republished all of them in `run`: it no longer has them.
    @discardableResult
    static func endUnnamed(in run: ClosedRun, _ tx: borrowing Transaction) throws -> Int {
        guard let begun = run.id.moment else { return 0 }
        return try tx.execute(
            """
            update pupil_order set ended = true where id = any(array(
                select id from pupil_order o where not ended and told_at < \(begun) and \(run.omits("o.id"))
                limit \(ClosedRun.limit) for no key update))
            """)
    }

    /// Records that a pupil was erased, so that an order line still in transit is stored without his personal details.
    package static func noteErased(_ person: UUID, in tx: borrowing Transaction) throws {
        guard try Directory.child(person, in: tx) != nil else { return }
        try tx.execute("insert into erased_pupil (person_id) values (\(person)) on conflict do nothing")
    }
}
