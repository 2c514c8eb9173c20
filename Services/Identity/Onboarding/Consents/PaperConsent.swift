import Foundation
import Kernel
import Postgres
import Web

/// A pupil's consent to health data as the office needs it: its state, the paper on which it rests, and who may sign one.
struct PaperConsent: Sendable {
    struct Paper: Sendable, Equatable {
        let parent: UUID
        let day: Day
    }

    let line: ConsentLine
    let parents: [(id: UUID, name: PersonName)]
    /// The row and the paper of the last decision; nil unless the office has recorded it and it holds.
    let paperID: UUID?
    let paper: Paper?

    init(of child: UUID, in tx: borrowing Transaction) throws {
        guard let found = try ConsentsOf.all(child, in: tx).first(where: { $0.purpose == .health }) else { throw Problem.notFound }
        line = found
        parents = try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic from guardianship g join person p on p.id = g.guardian_id
            where g.child_id = \(child) and not g.ended and g.source <> 'family' and not p.ended
            order by g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in try (id: row["id", as: UUID.self], name: row.name()) }
        let recorded: (UUID, UUID, Day)? = try tx.first(
            """
            select id, by_person_id, signed_on from consent
            where person_id = \(child) and at = \(found.last?.at) and signed_on is not null and cancelled_at is null
            order by id desc limit 1
            """, as: UUID.self, UUID.self, Day.self)
        paperID = recorded?.0
        paper = recorded.map { Paper(parent: $0.1, day: $0.2) }
    }
}
