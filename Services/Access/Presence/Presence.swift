import Foundation
import Kernel
import Postgres

/// Who is inside: the last thing known of everyone who ever passed a door.
enum Presence {
    /// What is known of these people; their rows stay locked, in one order, until the transaction ends.
    static func locked(of people: Set<UUID>, in transaction: borrowing Transaction) throws -> [UUID: LastSeen] {
        guard !people.isEmpty else { return [:] }
        let rows = try transaction.records(
            """
            select person_id, is_inside, since, day, last_reading_at, last_device_id from presence
            where person_id = any(\(Array(people))) order by person_id for update
            """
        ) { row -> (UUID, LastSeen) in
            let seen = try LastSeen(
                isInside: row["is_inside"], since: row["since"], day: row["day"], readingAt: row["last_reading_at"], device: row["last_device_id"])
            return (try row["person_id"], seen)
        }
        return Dictionary(rows, uniquingKeysWith: { first, _ in first })
    }

    /// Writes what is known now.
    static func save(
        _ changed: [UUID: LastSeen], school: [UUID: UUID], in transaction: borrowing Transaction
    ) throws {
        let known = changed.compactMap { person, seen in school[person].map { (person: person, school: $0, seen: seen) } }
            .sorted { $0.person.uuidString < $1.person.uuidString }
        guard !known.isEmpty else { return }
        try transaction.execute(
            """
            insert into presence (person_id, school_id, is_inside, since, day, last_reading_at, last_device_id)
            select * from unnest(\(known.map(\.person)), \(known.map(\.school)), \(known.map(\.seen.isInside)),
                \(known.map(\.seen.since)), \(known.map(\.seen.day)), \(known.map(\.seen.readingAt)),
                \(known.map(\.seen.device)))
            on conflict (person_id) do update set school_id = excluded.school_id, is_inside = excluded.is_inside,
                since = excluded.since, day = excluded.day, last_reading_at = excluded.last_reading_at,
                last_device_id = excluded.last_device_id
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
        Dictionary(
            try transaction.rows(
                "select person_id, since from presence where school_id = \(school) and \(isInside(on: day, at: now))",
                as: UUID.self, Date.self
            ), uniquingKeysWith: { first, _ in first })
    }

    /// Who of them was let in by the guard, without a card.
    static func letInByHand(school: UUID, on day: Day, at now: Date = Date(), in transaction: borrowing Transaction) throws -> Set<UUID> {
        Set(
            try transaction.rows(
                """
                select person_id from presence
                where school_id = \(school) and \(isInside(on: day, at: now)) and last_device_id = \(EnterByHand.desk(of: school))
                """, as: UUID.self))
    }
}
