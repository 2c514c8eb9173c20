import Foundation
import Postgres
import Web

/// What a teacher offers at an evening: every slot, until he says otherwise.
struct EveningOffer: Sendable {
    let eveningID: UUID
    let teacher: UUID
    var room: String?
    /// The beginnings of the slots outside his hours and in his breaks.
    var closedSlots: [Date] = []
    var isAway = false

    func offers(_ slot: Range<Date>) -> Bool { !isAway && !closedSlots.contains(slot.lowerBound) }

    /// «кабинет: 21»; a room that begins with a word, as «каб. 21» or «спортзал», stands as it was typed.
    func place(_ visit: Visit) -> String? {
        room.map { $0.prefix(3).count(where: \.isLetter) == 3 ? $0 : visit.tr("room: %@", $0) }
    }

    /// Returns this offer at `evening` with the change that its teacher has made at a simultaneous one.
    ///
    /// Only changed slots count: between slots of different lengths a break would otherwise grow with every saving.
    func following(_ old: EveningOffer, to new: EveningOffer, of source: Evening, at evening: Evening) -> EveningOffer {
        let before: Set<Range<Date>> = Set(source.slots.filter { old.closedSlots.contains($0.lowerBound) })
        let closed: Set<Range<Date>> = Set(source.slots.filter { new.closedSlots.contains($0.lowerBound) })
        let changed: Set<Range<Date>> = before.symmetricDifference(closed)
        let own: [Range<Date>] = evening.slots.filter { slot in
            changed.contains(where: slot.overlaps)
                ? closed.contains(where: slot.overlaps) : closedSlots.contains(slot.lowerBound)
        }
        return EveningOffer(
            eveningID: eveningID, teacher: teacher, room: old.room == new.room ? room : new.room,
            closedSlots: own.map(\.lowerBound), isAway: old.isAway == new.isAway ? isAway : new.isAway)
    }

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
    let said: [EveningOffer]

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
