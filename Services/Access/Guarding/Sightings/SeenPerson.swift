import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Somebody whom a teacher, a door list or a till has seen on a day, with his passages of that day.
struct SeenPerson: Sendable {
    private struct Pass: Sendable, Codable {
        let isEntry: Bool
        let second: Int
        /// The building that the gate names; nil for the main one.
        let building: UUID?
        let isByHand: Bool
    }

    let id: UUID
    /// The class that lists him; nil for the staff and the pupils of other schools.
    let classID: UUID?
    private let records: [PresenceRecord]
    private let dayEndsAt: TimeOfDay?
    private let passes: [Pass]

    /// Reads the people who have been seen at a school on a day.
    ///
    /// - Parameter onlyNews: whether to leave out those of whom the records say nothing more than their last passage does.
    ///   At a school with several buildings an exit may be from another one, so it leaves nobody out.
    static func all(at school: SchoolRecord, on day: Day, onlyNews: Bool = false, in tx: borrowing Transaction) throws -> [SeenPerson] {
        let midnight: Date = school.zone.start(of: day)
        let isNews: SQL = """
            not exists (
                select from presence g where g.person_id = n.person_id and g.school_id = n.school_id and g.day = n.day
                    and case when g.is_inside then not n.is_picked_up
                        else \(school.buildings.isEmpty) and g.since >= \(midnight)::timestamptz + (n.last_second + 1) * interval '1 second'
                    end offset 0)
            """
        return try tx.records(
            """
            select n.person_id, nullif(n.list_id, n.school_id) as class_id, n.records, n.day_ends_at, (
                select jsonb_agg(jsonb_build_object(
                    'isEntry', p.direction = 'entered',
                    'second', floor(extract(epoch from p.occurred_at - \(midnight)::timestamptz))::integer,
                    'building', device.building_id, 'isByHand', coalesce(\(Device.isDesk), false)) order by p.occurred_at, p.id)
                from (select * from passage where person_id = n.person_id and day = n.day offset 0) p
                left join lateral (select * from device where id = p.device_id offset 0) device on true
                where p.school_id = n.school_id and p.direction in ('entered', 'left')) as passes
            from noted_presence n where n.school_id = \(school.id) and n.day = \(day) and \(onlyNews ? isNews : "true")
            order by n.person_id, n.list_id
            """
        ) { row in
            try SeenPerson(
                id: row["person_id"], classID: row["class_id"], records: row["records", as: JSON<[PresenceRecord]>.self].value,
                dayEndsAt: row["day_ends_at"], passes: row["passes", as: JSON<[Pass]>?.self]?.value ?? [])
        }
    }

    /// Returns his sightings as they concern one building.
    ///
    /// Who goes out of another building may be on his way to this one, so that exit counts only if this one's gates would see him come.
    ///
    /// - Parameters:
    ///   - isWatched: whether the building's gates work.
    ///   - mayStayUntil: the latest end of his day, if no timetable says it.
    func sightings(in building: UUID, of school: SchoolRecord, isWatched: Bool, mayStayUntil: TimeOfDay? = nil) -> Sightings {
        sightings(
            with: passes.filter { school.buildingID(named: $0.building) == building || !$0.isEntry && (isWatched || $0.isByHand) },
            mayStayUntil: mayStayUntil)
    }

    /// Returns when he last bought or sold something, up to a second of the day.
    func lastTimeAtTill(until second: Int) -> TimeOfDay? {
        records.filter { $0.kind == .purchase && $0.second <= second }.map(\.time).max()
    }

    /// Returns his sightings at the whole school.
    var sightings: Sightings { sightings(with: passes) }

    private func sightings(with passes: [Pass], mayStayUntil: TimeOfDay? = nil) -> Sightings {
        Sightings(
            passes.map { PresenceRecord(kind: $0.isEntry ? .entry : .exit, second: $0.second) } + records, dayEndsAt: dayEndsAt,
            mayStayUntil: mayStayUntil)
    }
}

extension PresenceRecord {
    /// Returns what has seen somebody, and when: «на уроке в 9:25».
    func words(for visit: Visit) -> String {
        switch kind {
        case .lesson where isDoubtful == true: visit.tr("may be here: no absence is marked at %@", time.text)
        case .lesson: visit.tr("in a lesson at %@", time.text)
        case .classTeacher: visit.tr("noted by the class teacher at %@", time.text)
        case .purchase: visit.tr("at the canteen's till at %@", time.text)
        case .doorList: visit.tr("in the extended-day group, noted at %@", time.text)
        case .awaitedAtDoor: visit.tr("extended-day group: no leaving is recorded")
        case .sentToLessons: visit.tr("went from the extended-day group to lessons at %@", time.text)
        case .absenceWithMark: visit.tr("both a mark and an absence at %@", time.text)
        case .entry, .exit, .pickup, .absence, .release: visit.tr("entry at %@", time.text)
        }
    }
}
