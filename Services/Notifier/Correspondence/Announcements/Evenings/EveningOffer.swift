import Foundation
import Postgres
import Web

/// What a teacher offers at an evening: every slot, unless he or the school's records say otherwise.
struct EveningOffer: Sendable {
    let eveningID: UUID
    let teacher: UUID
    var room: String?
    /// The beginnings of the slots outside his hours and in his breaks.
    var closedSlots: [Date] = []
    var isAway = false
    /// The beginnings of the absences and trips in spite of which he comes.
    var waived: [Date] = []
    /// What the school's records say, as it was read.
    var obstacles: [TeacherObstacle] = []

    var isRemoved: Bool { obstacles.contains { $0.cause == .removal } }

    /// Whether the teacher himself has left a slot open.
    func accepts(_ slot: Range<Date>) -> Bool { !isAway && !closedSlots.contains(slot.lowerBound) }

    func offers(_ slot: Range<Date>) -> Bool { accepts(slot) && !obstacles.contains { $0.closes(slot) } }

    /// Whether he offers no slot at all.
    func misses(_ evening: Evening) -> Bool { isRemoved || !evening.slots.contains(where: offers) }

    /// Returns for the staff what closes some of these hours; nil if nothing does.
    func hindrance(during hours: Range<Date>, _ visit: Visit) -> String? {
        let causes: [String] = obstacles.filter { $0.closes(hours) }.map { obstacle in
            switch obstacle.cause {
            case .absence: visit.tr("recorded as away")
            case .trip: visit.tr("leads a trip")
            case .lesson: visit.tr("teaches at this time")
            case .removal: visit.tr("taken off by the organiser")
            }
        }
        return causes.isEmpty ? nil : causes.withoutRepeats.joined(separator: ", ")
    }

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
            closedSlots: own.map(\.lowerBound), isAway: old.isAway == new.isAway ? isAway : new.isAway,
            waived: old.waived == new.waived ? waived : new.waived)
    }

    func save(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into evening_offer (evening_id, teacher_person_id, room, closed_slots, is_away, waived)
            values (\(eveningID), \(teacher), \(room), \(closedSlots), \(isAway), \(waived))
            on conflict (evening_id, teacher_person_id)
            do update set room = excluded.room, closed_slots = excluded.closed_slots, is_away = excluded.is_away, waived = excluded.waived
            """)
    }
}

/// The teachers' offers at some evenings.
struct EveningOffers: Sendable {
    let said: [EveningOffer]

    init(at evenings: [UUID], in tx: borrowing Transaction) throws {
        said = try tx.records(
            """
            select e.id, offer.teacher_person_id, offer.room, coalesce(offer.closed_slots, '{}') as closed_slots,
                coalesce(offer.is_away, false) as is_away, coalesce(offer.waived, '{}') as waived,
                coalesce(offer.obstacles, '[]') as obstacles
            from evening e cross join lateral (
                select * from (select * from evening_offer where evening_id = e.id) said
                full join (
                    select o.teacher as teacher_person_id, jsonb_agg(jsonb_build_object('cause', o.cause, 'isWaived', o.is_waived,
                        'since', extract(epoch from o.since), 'until', extract(epoch from o.until)) order by o.since) as obstacles
                    from \(TeacherObstacle.rows) o group by o.teacher
                ) hindered using (teacher_person_id) offset 0
            ) offer
            where e.id = any(\(evenings))
            """
        ) { row in
            try EveningOffer(
                eveningID: row["id"], teacher: row["teacher_person_id"], room: row["room"], closedSlots: row["closed_slots"],
                isAway: row["is_away"], waived: row["waived"], obstacles: row["obstacles", as: JSON<[TeacherObstacle]>.self].value)
        }
    }

    func of(_ teacher: UUID, at evening: UUID) -> EveningOffer {
        said.first { $0.teacher == teacher && $0.eveningID == evening }
            ?? EveningOffer(eveningID: evening, teacher: teacher)
    }
}
