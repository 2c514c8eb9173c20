import Directory
import Foundation
import Kernel
import Postgres

/// Says of which pupils it means something that they have not passed a gate on a day.
///
/// The pupil must have a card, and his class's building a working gate: one that has read a pupil's card on that day and is not silent.
/// A silent gate may let people in without telling, so it also excuses everybody who has used it in the last two weeks.
struct WatchingGates: Sendable {
    private var schools: [UUID: SchoolRecord] = [:]
    /// The buildings that have a working gate.
    private var buildings: Set<UUID> = []
    /// The pupils who have a card and use no silent gate.
    private var holders: Set<UUID> = []

    /// Watches nobody.
    init() {}

    init(of schools: [UUID], over pupils: [UUID], on day: Day, in transaction: borrowing Transaction) throws {
        let silent: SQL = "array(select device_id from gate_silence where school_id = any(\(schools)) and not ended)"
        // During an upgrade everybody has a card until the first one arrives. After that, a passage shows that a pupil has one.
        let rows: [(UUID?, UUID?)] = try transaction.rows(
            """
            with working as materialized (
                select distinct school_id, building_id from gate_passage
                where school_id = any(\(schools)) and day = \(day) and not ended and not is_by_hand
                    and (device_id = any(\(silent))) is not true)
            select school_id, building_id from working
            union all
            select null, pupil from unnest(\(pupils)::uuid[]) as pupil
            where exists (select from working)
                and coalesce(
                    (select bool_or(is_active and (valid_until < \(day)) is not true) from gate_card where person_id = pupil),
                    not exists (select from gate_card)
                        or exists (select from gate_passage where person_id = pupil and not ended and not is_by_hand offset 0))
                and (cardinality(\(silent)) = 0
                    or not exists (select from gate_passage where person_id = pupil and device_id = any(\(silent)) offset 0))
            """, as: UUID?.self, UUID?.self)
        for (school, other) in rows {
            if let school {
                guard let record = try self.schools[school] ?? Directory.school(school, in: transaction) else { continue }
                self.schools[school] = record
                buildings.insert(record.buildingID(named: other))
            } else if let other {
                holders.insert(other)
            }
        }
    }

    /// Whether the gates would have seen this pupil if he had come.
    func watch(_ pupil: UUID, of schoolClass: UUID, at school: UUID) -> Bool {
        holders.contains(pupil) && schools[school].map { buildings.contains($0.buildingID(ofClass: schoolClass)) } == true
    }

    /// Returns those of a pupil's passages that say where he is.
    /// Who goes out of another building may be on his way to his own, and without a gate there nothing would tell of his arrival.
    func telling(_ passages: [PupilDay.Passage], of schoolClass: UUID, at school: UUID) -> [PupilDay.Passage] {
        guard let record = schools[school], let last = passages.last, !last.isEntering, !last.isByHand else { return passages }
        let own: UUID = record.buildingID(ofClass: schoolClass)
        return buildings.contains(own) || record.buildingID(named: last.building) == own ? passages : []
    }
}
