import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Who was inside a school at a moment and in which building, and when the others went out.
struct Whereabouts {
    /// A person's last passage.
    struct Last {
        let hasLeft: Bool
        let time: Date
        /// The building that the gate names; nil for the main one.
        let building: UUID?
        let isByHand: Bool
        let isTimeUnknown: Bool
    }

    let last: [UUID: Last]
    /// The latest time of a passage that was read.
    let until: Date
    /// Those of the given pupils who passed another school's gate that day and have not passed this one's gates.
    let elsewhere: Set<UUID>
    private let inside: Set<UUID>
    private let school: SchoolRecord

    /// - Parameter isPast: presence knows only the newest passage of each, so for a past moment his last passage before it decides.
    /// - Parameter receivedBy: for a past moment, leaves out the passages that arrived after this time.
    init(
        at school: SchoolRecord, until moment: Date, isPast: Bool, receivedBy: Date? = nil, pupils: [UUID] = [],
        in tx: borrowing Transaction
    ) throws {
        // A gate's clock may be a little ahead of ours, and its passage has happened all the same.
        let day: Day = school.zone.day(of: moment)
        let until: Date = isPast ? moment : moment + 3600
        let rows: [(person: UUID, last: Last?)] = try tx.records(
            """
            select person_id, has_left, occurred_at, building_id, coalesce(\(Device.isDesk), false) as is_by_hand, is_time_unknown from (
                select distinct on (person_id) person_id, direction = 'left' as has_left, occurred_at, device_id, is_time_unknown
                from passage
                where school_id = \(school.id) and day between \(day - 1) and \(day) and occurred_at <= \(until)
                    and received_at <= coalesce(\(receivedBy), received_at)
                order by person_id, occurred_at desc, id desc) newest
            left join device on device.id = newest.device_id and device.school_id = \(school.id)
            union all
            select person_id, false, null, null, false, false from (\(Attending.begunElsewhere(pupils, than: school.id, on: day))) away
            """
        ) { row in
            let last: Last? = try row["occurred_at", as: Date?.self].map {
                try Last(
                    hasLeft: row["has_left"], time: $0, building: row["building_id"], isByHand: row["is_by_hand"],
                    isTimeUnknown: row["is_time_unknown"])
            }
            return (try row["person_id", as: UUID.self], last)
        }
        let last: [UUID: Last] = rows.reduce(into: [:]) { found, row in found[row.person] = row.last ?? found[row.person] }
        self.school = school
        self.last = last
        self.until = until
        elsewhere = Set(rows.map(\.person)).subtracting(last.keys)
        guard isPast else {
            inside = Set(try Presence.inside(school: school.id, on: day, at: moment, in: tx).keys)
            return
        }
        let guards: Set<UUID> = Set(try Directory.staff(ofSchool: school.id, roles: [.gateGuard], in: tx).map(\.id))
        let staying: [UUID: Last] = last.filter { person, passage in
            let way: WayThrough = WayThrough(zones: [school.id: school.zone], isGuard: guards.contains(person))
            return !passage.hasLeft && way.endOfStay(begunAt: passage.time, at: school.id) > moment
        }
        inside = Set(staying.keys)
    }

    /// Returns who is inside a building, by the gate that each has passed; nil means the whole school.
    func inside(_ building: UUID?) -> Set<UUID> { inside.filter { isOf(building, gate: last[$0]?.building) } }

    /// Returns the entry by which somebody is inside, if it was today's or yesterday's last passage.
    func entry(of person: UUID) -> Last? { last[person].flatMap { $0.hasLeft ? nil : $0 } }

    /// Returns when people left a building, if that is their last known passage; nil means the whole school.
    func leftAt(_ building: UUID?) -> [UUID: Date] {
        last.filter { $0.value.hasLeft && isOf(building, gate: $0.value.building) }.mapValues(\.time)
    }

    /// A gate still names a building that the school has removed, so the results of its roll calls stay.
    ///
    /// - Parameter gate: the building that a gate names.
    func isOf(_ building: UUID?, gate: UUID?) -> Bool {
        building == nil || gate == building || school.buildingID(named: gate) == building
    }
}
