import Foundation
import Kernel
import Postgres

/// A group that studies a programme: its period, weekly times and number of places.
///
/// A study group with the same identifier (DO-4) holds its teachers, pupils and gradebook, as for clubs.
package struct ProgrammeGroup: Sendable, Equatable, Identifiable {
    /// A weekly lesson time, repeated from the group's first day to its last.
    struct Time: Sendable, Equatable {
        /// 1 is Monday.
        let weekday: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
    }

    package let id: UUID
    let programmeID: UUID
    var title = ""
    var starts: Day
    package var ends: Day
    var places = 12
    /// Whether anybody new may apply.
    var isOpen = true
    var times: [Time] = []
    /// How many places are taken.
    var taken = 0
    /// The academic hours that the programme states (``Programme/hours``), if any.
    var statedHours: Int?

    static let maximumPlaces = 1000

    var free: Int { max(0, places - taken) }

    /// An academic hour, in minutes.
    private static let academicHour = 45

    /// The academic hours of the whole period, by which a municipality pays (CE-4).
    /// They are the programme's stated hours, or else the whole hours that the weekly times add up to.
    var hours: Int {
        if let statedHours { return statedHours }
        let minutes = times.map { time in
            let first = starts + (time.weekday - starts.weekday + 7) % 7
            return first > ends ? 0 : (first.days(until: ends) / 7 + 1) * (time.ends.minutes - time.starts.minutes)
        }
        return minutes.reduce(0, +) / Self.academicHour
    }

    /// Returns the first day of study for a child who applies today; his age is checked on that day (DO-3).
    func firstDay(on today: Day) -> Day { max(starts, today) }

    /// Whether a family can apply on a day: the group is open, its period not over, its timetable written.
    func isOffered(on day: Day) -> Bool { isOpen && ends >= day && !times.isEmpty }

    /// Returns the SQL that counts the taken places of the group aliased as `g`.
    /// It counts members on `day` or the group's later first day, and places held by pending contracts or kept for leavers.
    static func taken(on day: Day) -> SQL {
        """
        (select count(distinct m.person_id) from (
            select person_id, until_on from study_group_member where group_id = g.id
            union all
            select person_id, until_on from interrupted_member where group_id = g.id
            union all
            select person_id, ends_on from study_contract where group_id = g.id and waits_for is not null and closed_on is null
        ) m where m.until_on is null or m.until_on >= greatest(g.starts_on, \(day)::date))
        """
    }

    private static func found(_ condition: SQL, on day: Day, in transaction: borrowing Transaction) throws -> [ProgrammeGroup] {
        try transaction.records(
            """
            select g.id, g.programme_id, g.title, g.starts_on, g.ends_on, g.places, g.is_open, \(taken(on: day)) as taken,
                (select hours from programme where id = g.programme_id), t.weekdays, t.beginnings, t.endings
            from programme_group g cross join lateral (
                select array_agg(weekday::bigint order by weekday, starts_at) as weekdays,
                    array_agg(starts_at order by weekday, starts_at) as beginnings, array_agg(ends_at order by weekday, starts_at) as endings
                from programme_time where group_id = g.id) t
            where \(condition) order by g.starts_on, g.title, g.id
            """
        ) { row -> ProgrammeGroup in
            let clock = try zip(row["beginnings", as: [TimeOfDay]?.self] ?? [], row["endings", as: [TimeOfDay]?.self] ?? [])
            let times = try zip(row["weekdays", as: [Int]?.self] ?? [], clock).map { Time(weekday: $0, starts: $1.0, ends: $1.1) }
            return try ProgrammeGroup(
                id: row["id"], programmeID: row["programme_id"], title: row["title"], starts: row["starts_on"], ends: row["ends_on"],
                places: row["places"], isOpen: row["is_open"], times: times, taken: row["taken"], statedHours: row["hours"])
        }
    }

    /// Returns the programmes' groups, earliest first, each with the number of places taken on the day.
    static func of(_ programmes: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [ProgrammeGroup] {
        guard !programmes.isEmpty else { return [] }
        return try found("g.programme_id = any(\(programmes))", on: day, in: transaction)
    }

    package static func one(_ id: UUID, on day: Day, in transaction: borrowing Transaction) throws -> ProgrammeGroup? {
        try found("g.id = \(id)", on: day, in: transaction).first
    }

    func save(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into programme_group (id, programme_id, title, starts_on, ends_on, places, is_open)
            values (\(id), \(programmeID), \(title), \(starts), \(ends), \(places), \(isOpen))
            on conflict (id) do update set title = excluded.title, starts_on = excluded.starts_on, ends_on = excluded.ends_on,
                places = excluded.places, is_open = excluded.is_open
            """)
        try transaction.execute("delete from programme_time where group_id = \(id)")
        try transaction.execute(
            """
            insert into programme_time (group_id, weekday, starts_at, ends_at)
            select \(id), * from unnest(\(times.map(\.weekday)), \(times.map(\.starts)), \(times.map(\.ends)))
            """)
    }
}
