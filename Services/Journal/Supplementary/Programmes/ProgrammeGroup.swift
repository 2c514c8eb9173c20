import Foundation
import Kernel
import Postgres

/// People who learn a programme together: from when to when, on which days, and how many there may be.
///
/// It is the learning group with the same identifier (DO-4), whose teachers, pupils and journal are kept where those of clubs are.
struct ProgrammeGroup: Sendable, Equatable, Identifiable {
    /// Every week from the first day to the last.
    struct Time: Sendable, Equatable {
        /// 1 is Monday.
        let weekday: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
    }

    let id: UUID
    let programmeID: UUID
    var title = ""
    var starts: Day
    var ends: Day
    var places = 12
    /// Whether anybody new may apply.
    var isOpen = true
    var times: [Time] = []
    /// How many places are taken.
    var taken = 0
    /// The programme's ``Programme/hours``.
    var statedHours: Int?

    static let maximumPlaces = 1000

    var free: Int { max(0, places - taken) }

    /// An academic hour, in minutes.
    private static let academicHour = 45

    /// Academic hours of the whole period, by which a municipality pays (CE-4): the programme's, or else the whole ones that the
    /// weekly times add up to from the first day to the last.
    var hours: Int {
        if let statedHours { return statedHours }
        let minutes = times.map { time in
            let first = starts + (time.weekday - starts.weekday + 7) % 7
            return first > ends ? 0 : (first.days(until: ends) / 7 + 1) * (time.ends.minutes - time.starts.minutes)
        }
        return minutes.reduce(0, +) / Self.academicHour
    }

    /// The first day on which somebody who applies now learns here: by it his age counts (DO-3).
    func firstDay(on today: Day) -> Day { max(starts, today) }

    /// Whether a family can apply on a day: the group is open, its period not over, its timetable written.
    func isOffered(on day: Day) -> Bool { isOpen && ends >= day && !times.isEmpty }

    /// How many places of the group that a statement calls `g` are taken: who learns there on a day, or from its first day on,
    /// and for whom a contract holds a place while it waits.
    static func taken(on day: Day) -> SQL {
        """
        (select count(distinct m.person_id) from (
            select person_id, until_on from study_group_member where group_id = g.id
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

    /// Those of some programmes, the earliest first, with the places that are taken on a day.
    static func of(_ programmes: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [ProgrammeGroup] {
        guard !programmes.isEmpty else { return [] }
        return try found("g.programme_id = any(\(programmes))", on: day, in: transaction)
    }

    static func one(_ id: UUID, on day: Day, in transaction: borrowing Transaction) throws -> ProgrammeGroup? {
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
