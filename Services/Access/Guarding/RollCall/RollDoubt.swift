import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A reason to think that somebody whom the gates do not have inside is there all the same. Only a roll call heeds it.
struct RollDoubt: Sendable {
    enum Cause: String, Sendable {
        /// His blocked card has opened a gate.
        case blockedCard
        /// A gate has read his card, and may have let him in.
        case uncertainEntry
        /// His last passage is an exit without a time, which may belong between his last two entries.
        case untimedExit
    }

    let cause: Cause
    /// Nil if it is unknown.
    let time: Date?
    /// The hours in which a roll call that begins expects him.
    let hours: Range<Date>

    /// Returns the people in doubt at a moment. A later passage of theirs ends the doubt.
    ///
    /// - Parameter building: nil for the whole school.
    static func all(
        at school: SchoolRecord, building: UUID?, _ moment: Date, gates: Whereabouts, in tx: borrowing Transaction
    ) throws -> [UUID: RollDoubt] {
        let day: Day = school.zone.day(of: moment)
        let untimed: [UUID] = gates.last.filter { $0.value.hasLeft && $0.value.isTimeUnknown }.map(\.key)
        let rows: [(person: UUID, cause: String, time: Date, isTimeUnknown: Bool, building: UUID?)] = try tx.rows(
            """
            select person_id, cause, occurred_at, is_time_unknown, (select building_id from device where id = device_id) from (
                select person_id, case when reason = 'blocked' then 'blockedCard' else 'uncertainEntry' end as cause, occurred_at,
                    is_time_unknown, device_id
                from refusal
                where school_id = \(school.id) and day between \(day - 1) and \(day) and is_doubtful and person_id is not null
                    and direction is distinct from 'left'
                union all
                select person, 'untimedExit', times[1], true, devices[2] from unnest(\(untimed)::uuid[]) as person cross join lateral (
                    select array_agg(direction order by occurred_at desc) as ways,
                        array_agg(device_id order by occurred_at desc) as devices,
                        array_agg(occurred_at order by occurred_at desc) as times
                    from passage where person_id = person and day = \(day) and school_id = \(school.id)) own
                where ways[1:3] = '{left,entered,entered}' and devices[1] <> devices[2]
            ) doubt order by occurred_at
            """, as: UUID.self, String.self, Date.self, Bool.self, UUID?.self)
        let way: WayThrough = WayThrough(zones: [school.id: school.zone])
        var doubts: [UUID: RollDoubt] = [:]
        for row in rows where gates.isOf(building, gate: row.building) {
            let end: Date = way.endOfStay(begunAt: row.time, at: school.id)
            guard row.time <= gates.until, moment < end, gates.last[row.person]?.time ?? .distantPast <= row.time else { continue }
            doubts[row.person] = Cause(rawValue: row.cause).map {
                RollDoubt(cause: $0, time: row.isTimeUnknown ? nil : row.time, hours: (row.time - RollCall.longest)..<end)
            }
        }
        return doubts
    }

    /// Returns «под вопросом: вход по заблокированной карте, 8:10».
    func words(for visit: Visit, _ zone: SchoolZone) -> String {
        let when: String = time.map { zone.timeOfDay(of: $0).text } ?? visit.tr("time unknown")
        return switch cause {
        case .blockedCard: visit.tr("doubtful: an entry with a blocked card, %@", when)
        case .uncertainEntry: visit.tr("doubtful: an unconfirmed entry, %@", when)
        case .untimedExit: visit.tr("doubtful: the exit may have been before the last entry")
        }
    }
}
