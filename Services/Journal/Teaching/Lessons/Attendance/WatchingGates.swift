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
    /// For each pupil who has a card, whether he uses no silent gate.
    private var holders: [UUID: Bool] = [:]
    /// By building ID.
    private var coverages: [UUID: GateCoverage] = [:]

    /// A working gate's building, a building's coverage, or a card's holder.
    private struct Row {
        let school: UUID?
        let id: UUID?
        let completeUntil: Date?
        let expiresAt: Date?
        let isHeard: Bool
    }

    /// Watches nobody.
    init() {}

    init(of schools: [UUID], over pupils: [UUID], on day: Day, in transaction: borrowing Transaction) throws {
        let rows: [Row] = try transaction.records(Self.query(of: schools, over: pupils, on: day)) { row in
            try Row(
                school: row["school_id"], id: row["id"], completeUntil: row["complete_until"], expiresAt: row["expires_at"],
                isHeard: row["is_heard"])
        }
        for row in rows {
            if let school = row.school {
                guard let record = try self.schools[school] ?? Directory.school(school, in: transaction) else { continue }
                self.schools[school] = record
                if let building = row.id, let until = row.completeUntil, let expiry = row.expiresAt {
                    coverages[building] = GateCoverage(completeUntil: until, expiresAt: expiry, zone: record.zone)
                } else {
                    buildings.insert(record.buildingID(named: row.id))
                }
            } else if let pupil = row.id {
                holders[pupil] = row.isHeard
            }
        }
    }

    static func query(of schools: [UUID], over pupils: [UUID], on day: Day) -> SQL {
        let silent: SQL = "array(select device_id from gate_silence where school_id = any(\(schools)) and not ended)"
        // Each step finds one passage of the next building, so the day's other passages are not read.
        let building: SQL = "coalesce(building_id, '00000000-0000-0000-0000-000000000000')"
        let passages: SQL = """
            select school_id, building_id, \(building) as place from gate_passage
            where day = \(day) and not ended and not is_by_hand and (device_id = any(\(silent))) is not true
            """
        // During an upgrade everybody has a card until the first one arrives. After that, a passage shows that a pupil has one.
        return """
            with recursive working as (
                select found.* from (select distinct unnest(\(schools)::uuid[]) as id) school
                cross join lateral (\(passages) and school_id = school.id order by \(building) limit 1) found
                union all
                select found.* from working known
                cross join lateral (
                    \(passages) and school_id = known.school_id and \(building) > known.place order by \(building) limit 1) found)
            select school_id, building_id as id, null::timestamptz as complete_until, null::timestamptz as expires_at, true as is_heard
            from working
            union all
            select school_id, unnest(building_ids), unnest(complete_until), unnest(expires_at), true from gate_coverage
            where school_id = any(\(schools))
            union all
            select null, pupil, null, null, cardinality(\(silent)) = 0
                or not exists (select from gate_passage where person_id = pupil and device_id = any(\(silent)) offset 0)
            from unnest(\(pupils)::uuid[]) as pupil
            where (exists (select from working) or exists (select from gate_coverage where school_id = any(\(schools))))
                and coalesce(
                    (select bool_or(is_active and (valid_until < \(day)) is not true) from gate_card where person_id = pupil),
                    not exists (select from gate_card)
                        or exists (select from gate_passage where person_id = pupil and not ended and not is_by_hand offset 0))
            """
    }

    func hasCard(_ pupil: UUID) -> Bool { holders[pupil] != nil }

    /// Returns how far the data of a class's building reach. Beyond that, even a watched pupil may have passed unreported.
    func coverage(of schoolClass: UUID, at school: UUID) -> GateCoverage? {
        schools[school].flatMap { coverages[$0.buildingID(ofClass: schoolClass)] }
    }

    /// Whether the gates would have seen this pupil if he had come.
    func watch(_ pupil: UUID, of schoolClass: UUID, at school: UUID) -> Bool {
        holders[pupil] == true && schools[school].map { buildings.contains($0.buildingID(ofClass: schoolClass)) } == true
    }

    /// Returns those of a pupil's passages that say where he is.
    /// Who goes out of another building may be on his way to his own, and without a gate there nothing would tell of his arrival.
    func telling(_ passages: [PupilDay.Passage], of schoolClass: UUID, at school: UUID) -> [PupilDay.Passage] {
        guard let record = schools[school], let last = passages.last, !last.isEntering, !last.isByHand else { return passages }
        let own: UUID = record.buildingID(ofClass: schoolClass)
        return buildings.contains(own) || record.buildingID(named: last.building) == own ? passages : []
    }
}
