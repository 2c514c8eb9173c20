import Events
import Foundation
import Kernel
import Postgres

/// The shift of some classes on some weekdays between two dates, with bells of their own where they have any (LS-8).
struct ClassHours: Sendable, Equatable {
    let id: UUID
    let classIDs: [UUID]
    /// The weekdays whose timetable is followed, with 1 for Monday; empty for every day.
    let weekdays: [Int]
    let first: Day
    /// The last day, which is included; nil for no limit.
    let last: Day?
    let shift: Int
    /// The times by lesson number. A lesson that has none here follows the shift's bell.
    let bells: [Int: SchoolTimetable.Bell]

    func holds(for schoolClass: UUID, on day: Day, following weekday: Int) -> Bool {
        first <= day && day <= (last ?? day) && (weekdays.isEmpty || weekdays.contains(weekday)) && classIDs.contains(schoolClass)
    }

    /// Reads a school's records in the order in which they were entered. Only `SchoolBells` should call it.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> [ClassHours] {
        try transaction.records(
            """
            select id, class_ids, weekdays, from_on, until_on, shift, bells from class_hours
            where school_id = \(school) order by position, id
            """
        ) { row in
            let times: [BellTime] = try row["bells", as: JSON<[BellTime]>.self].value
            return try ClassHours(
                id: row["id"], classIDs: row["class_ids"], weekdays: row["weekdays"], first: row["from_on"], last: row["until_on"],
                shift: row["shift"],
                bells: Dictionary(times.map { ($0.number, SchoolTimetable.Bell(starts: $0.startsAt, ends: $0.endsAt)) }) { $1 })
        }
    }

    /// Stores the record as the school's newest, in place of one with its identifier.
    func store(at school: UUID, in transaction: borrowing Transaction) throws {
        let times: [BellTime] = bells.sorted { $0.key < $1.key }.map {
            BellTime(shift: shift, number: $0.key, startsAt: $0.value.starts, endsAt: $0.value.ends)
        }
        try transaction.execute(
            """
            insert into class_hours (id, school_id, position, class_ids, weekdays, from_on, until_on, shift, bells)
            values (
                \(id), \(school), (select coalesce(max(position), 0) + 1 from class_hours where school_id = \(school)), \(classIDs),
                \(weekdays), \(first), \(last), \(shift), \(JSON(times)))
            on conflict (id) do update set
                position = excluded.position, until_on = excluded.until_on, shift = excluded.shift, bells = excluded.bells
            """)
    }

    /// Lets a record hold no longer from a day on. Earlier days keep their times.
    static func end(_ id: UUID, from day: Day, school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from class_hours where id = \(id) and school_id = \(school) and from_on >= \(day)")
        try transaction.execute(
            "update class_hours set until_on = least(until_on, \(day - 1)::date) where id = \(id) and school_id = \(school)")
    }
}
