import Foundation
import Postgres

/// What a teacher offers at an evening: every slot, until he says otherwise.
struct EveningOffer: Sendable {
    let eveningID: UUID
    let teacher: UUID
    var room: String?
    /// The beginnings of the slots outside his hours and in his breaks.
    var closedSlots: [Date] = []
    var isAway: Bool = false

    func offers(_ slot: Range<Date>) -> Bool { !isAway && !closedSlots.contains(slot.lowerBound) }

    func save(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into evening_offer (evening_id, teacher_person_id, room, closed_slots, is_away)
            values (\(eveningID), \(teacher), \(room), \(closedSlots), \(isAway))
            on conflict (evening_id, teacher_person_id)
            do update set room = excluded.room, closed_slots = excluded.closed_slots, is_away = excluded.is_away
            """)
    }
}

/// The teachers' offers at some evenings.
struct EveningOffers: Sendable {
    private let said: [EveningOffer]

    init(at evenings: [UUID], in tx: borrowing Transaction) throws {
        said = try tx.records(
            """
            select evening_id, teacher_person_id, room, closed_slots, is_away from evening_offer
            where evening_id = any(\(evenings))
            """
        ) { row in
            try EveningOffer(
                eveningID: row["evening_id"], teacher: row["teacher_person_id"], room: row["room"],
                closedSlots: row["closed_slots"], isAway: row["is_away"])
        }
    }

    func of(_ teacher: UUID, at evening: UUID) -> EveningOffer {
        said.first { $0.teacher == teacher && $0.eveningID == evening }
            ?? EveningOffer(eveningID: evening, teacher: teacher)
    }
}
