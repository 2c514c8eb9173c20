import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Where somebody's last passage has left him; kept for everyone who ever passed a door.
struct Presence: Sendable, Equatable {
    let schoolID: UUID
    let deviceID: UUID
    let isInside: Bool
    let since: Date
    let day: Day
    /// Until when he counts as inside without another touch.
    let staysUntil: Date?
    var isTimeUnknown: Bool = false
}

extension Presence {
    init(after passage: Passage, _ way: WayThrough) {
        let isInside = passage.direction == .entered
        self.init(
            schoolID: passage.schoolID, deviceID: passage.deviceID, isInside: isInside, since: passage.occurredAt, day: passage.day,
            staysUntil: isInside ? way.endOfStay(begunAt: passage.occurredAt, at: passage.schoolID) : nil,
            isTimeUnknown: passage.isTimeUnknown)
    }

    private static let isUntimed: SQL = "untimed_since is not distinct from since"

    /// What is known of these people, and who of them is a guard. Their rows stay locked, in one order, until the transaction ends:
    /// whoever changes a person's passages holds his row.
    ///
    /// Somebody who was never seen gets a row to hold, which ``save(_:in:)`` must fill or remove.
    static func locked(
        of people: Set<UUID>, in transaction: borrowing Transaction
    ) throws -> (known: [UUID: Presence], guards: Set<UUID>) {
        guard !people.isEmpty else { return ([:], []) }
        let (people, nowhere) = (people.sorted(), UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)))
        // The update never happens, and still locks the row that is there.
        try transaction.execute(
            """
            insert into presence (person_id, school_id, is_inside, since, day, last_reading_at, last_device_id)
            select person, \(nowhere)::uuid, false, 'epoch', 'epoch', 'epoch', \(nowhere)::uuid from unnest(\(people)) as person
            on conflict (person_id) do update set is_inside = false where false
            """)
        let rows = try transaction.records(
            """
            select person_id, school_id, last_device_id, is_inside, since, day, stays_until, person_id = any(array(
                select held.person_id from \(Directory.rolesHeld) held
                where held.person_id = any(\(people)) and held.role = \(Role.gateGuard.rawValue))) as is_guard,
                \(isUntimed) as is_time_unknown
            from presence where person_id = any(\(people))
            """
        ) { row -> (person: UUID, presence: Presence, isGuard: Bool) in
            let presence = try Presence(
                schoolID: row["school_id"], deviceID: row["last_device_id"], isInside: row["is_inside"], since: row["since"], day: row["day"],
                staysUntil: row["stays_until"], isTimeUnknown: row["is_time_unknown"])
            return try (row["person_id"], presence, row["is_guard"])
        }
        let known = rows.filter { $0.presence.schoolID != nowhere }.map { ($0.person, $0.presence) }
        return (Dictionary(known, uniquingKeysWith: { first, _ in first }), Set(rows.filter(\.isGuard).map(\.person)))
    }

    /// Writes what is known now of people whose rows are locked; nil for somebody without any passage.
    static func save(_ changed: [UUID: Presence?], in transaction: borrowing Transaction) throws {
        let gone = Array(changed.filter { $0.value == nil }.keys)
        if !gone.isEmpty { try transaction.execute("delete from presence where person_id = any(\(gone))") }
        let known = changed.compactMap { person, presence in presence.map { (person: person, now: $0) } }
        guard !known.isEmpty else { return }
        try transaction.execute(
            """
            insert into presence (person_id, school_id, is_inside, since, day, last_reading_at, last_device_id, stays_until, untimed_since)
            select * from unnest(\(known.map(\.person)), \(known.map(\.now.schoolID)), \(known.map(\.now.isInside)),
                \(known.map(\.now.since)), \(known.map(\.now.day)), \(known.map(\.now.since)), \(known.map(\.now.deviceID)),
                \(known.map(\.now.staysUntil)), \(known.map { $0.now.isTimeUnknown ? $0.now.since : nil }))
            on conflict (person_id) do update set school_id = excluded.school_id, is_inside = excluded.is_inside,
                since = excluded.since, day = excluded.day, last_reading_at = excluded.last_reading_at,
                last_device_id = excluded.last_device_id, stays_until = excluded.stays_until, untimed_since = excluded.untimed_since
            """)
    }

    /// The condition that a row of `presence` is of somebody inside: he entered on this day, or last evening and the night is not over.
    static func isInside(on day: Day, at now: Date) -> SQL {
        """
        presence.is_inside and presence.day between \(day - 1) and \(day) and (presence.day = \(day) or presence.stays_until > \(now))
        """
    }

    /// Everyone inside a school today, with the moment of entering.
    static func inside(school: UUID, on day: Day, at now: Date = Date(), in transaction: borrowing Transaction) throws -> [UUID: Date] {
        try entries(school: school, on: day, at: now, in: transaction).reduce(into: [:]) { $0[$1.person] = $1.since }
    }

    /// Returns the entry of everyone who is inside a school today.
    static func entries(
        school: UUID, on day: Day, at now: Date = Date(), in transaction: borrowing Transaction
    ) throws -> [(person: UUID, since: Date, isTimeUnknown: Bool)] {
        try transaction.rows(
            "select person_id, since, \(isUntimed) from presence where school_id = \(school) and \(isInside(on: day, at: now))",
            as: UUID.self, Date.self, Bool.self)
    }

    /// Returns the building in which each of these people is, by the gate that he has passed. Those who are not inside are left out.
    static func buildings(
        at school: SchoolRecord, among people: [UUID], now: Date, in transaction: borrowing Transaction
    ) throws -> [UUID: UUID] {
        try transaction.rows(
            """
            select person_id, (select building_id from device where id = last_device_id) from presence
            where person_id = any(\(people)) and school_id = \(school.id) and \(isInside(on: school.zone.day(of: now), at: now))
            """, as: UUID.self, UUID?.self
        ).reduce(into: [:]) { $0[$1.0] = school.buildingID(named: $1.1) }
    }

    /// Who of those inside was let in by the guard, without a card.
    static func letInByHand(school: UUID, on day: Day, at now: Date, in transaction: borrowing Transaction) throws -> Set<UUID> {
        Set(try transaction.rows(byHandQuery(school: school, on: day, at: now), as: UUID.self))
    }

    static func byHandQuery(school: UUID, on day: Day, at now: Date) -> SQL {
        """
        select person_id from presence
        where school_id = \(school) and \(isInside(on: day, at: now))
            and last_device_id in (select id from device where device.school_id = \(school) and \(Device.isDesk))
        """
    }
}
