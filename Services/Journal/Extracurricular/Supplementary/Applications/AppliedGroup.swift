import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A programme's group with the facts that decide whether a family can apply for it.
struct AppliedGroup: Sendable, Equatable {
    /// Why an application to the group is refused, for any child or for this one.
    enum Refusal: Equatable {
        case closed
        case over
        /// The group has no timetable yet.
        case noTimes
        /// The child's age on the first day of study, given here, is outside the programme's range.
        case age(Int)
    }

    let id: UUID
    let title: String
    let programmeID: UUID
    let programme: String
    let organisationID: UUID
    /// The name of the organisation.
    private(set) var organisation: String
    /// The organisation's time zone, which decides what day it is.
    private(set) var zone: SchoolZone
    let ages: ClosedRange<Int>
    /// How the programme is paid for: `free`, `paid` or `certificate`.
    let payment: String
    /// Whether the programme is published and its organisation is open, so that families can find it.
    let isPublished: Bool
    let isOpen: Bool
    let times: [ProgrammeGroup.Time]
    let starts: Day
    let ends: Day
    let places: Int
    /// The price of the whole period of study.
    let price: Money
    /// The raw value of the programme's ``Programme/Direction``.
    let direction: String
    /// Academic hours of the whole period.
    let hours: Int

    /// Whether a child's certificate pays for it.
    var isCertified: Bool { payment == Programme.Payment.certificate.rawValue }
    /// Whether the budget pays for it.
    var isFree: Bool { payment == Programme.Payment.free.rawValue }

    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [AppliedGroup] {
        var groups = try transaction.records(
            """
            select g.id, g.title, p.id as programme_id, p.title as programme, p.organisation_id, p.from_age, p.until_age, p.payment,
                p.is_published and o.is_open as is_published,
                g.is_open and not \(Directory.isClosed(school: "p.organisation_id")) as is_open,
                g.starts_on, g.ends_on, g.places, p.price, p.direction, p.hours,
                t.weekdays, t.beginnings, t.endings
            from programme_group g join programme p on p.id = g.programme_id join organisation o on o.id = p.organisation_id
                cross join lateral (
                    select array_agg(weekday::bigint) as weekdays, array_agg(starts_at) as beginnings, array_agg(ends_at) as endings
                    from programme_time where group_id = g.id) t
            where \(condition) order by p.title, g.starts_on, g.title, g.id
            """
        ) { row -> AppliedGroup in
            let youngest: Int = try row["from_age"]
            let clock = try zip(row["beginnings", as: [TimeOfDay]?.self] ?? [], row["endings", as: [TimeOfDay]?.self] ?? [])
            let times = try zip(row["weekdays", as: [Int]?.self] ?? [], clock).map {
                ProgrammeGroup.Time(weekday: $0, starts: $1.0, ends: $1.1)
            }
            let timed = try ProgrammeGroup(
                id: row["id"], programmeID: row["programme_id"], starts: row["starts_on"], ends: row["ends_on"], times: times,
                statedHours: row["hours"])
            return try AppliedGroup(
                id: row["id"], title: row["title"], programmeID: row["programme_id"], programme: row["programme"],
                organisationID: row["organisation_id"], organisation: "", zone: .moscow,
                ages: youngest...max(youngest, row["until_age", as: Int.self]), payment: row["payment"], isPublished: row["is_published"],
                isOpen: row["is_open"], times: times, starts: timed.starts, ends: timed.ends, places: row["places"],
                price: row["price"], direction: row["direction"], hours: timed.hours)
        }
        let schools = Dictionary(
            try Directory.schools(Array(Set(groups.map(\.organisationID))), in: transaction).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        for index in groups.indices {
            guard let school = schools[groups[index].organisationID] else { continue }
            groups[index].organisation = school.name
            groups[index].zone = school.zone
        }
        return groups
    }

    /// Returns the groups with these identifiers, keyed by identifier.
    static func all(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [UUID: AppliedGroup] {
        guard !ids.isEmpty else { return [:] }
        return Dictionary(
            try found("g.id = any(\(Array(Set(ids))))", in: transaction).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }

    static func one(_ id: UUID, in transaction: borrowing Transaction) throws -> AppliedGroup {
        guard let group = try found("g.id = \(id)", in: transaction).first else { throw Problem.notFound }
        return group
    }

    /// How many places of each of these groups are taken on a day, or on the group's first one.
    static func taken(in groups: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [UUID: Int] {
        guard !groups.isEmpty else { return [:] }
        let rows = try transaction.rows(
            "select g.id, \(ProgrammeGroup.taken(on: day)) from programme_group g where g.id = any(\(groups))", as: UUID.self, Int.self)
        return Dictionary(rows, uniquingKeysWith: { $1 })
    }

    func today(at now: Date) -> Day { zone.day(of: now) }

    /// Returns the first day of study for a child who applies today.
    func firstDay(on today: Day) -> Day { max(starts, today) }

    /// Returns why an application for a child with this birthday is refused; nil when it is allowed.
    func refusal(born: Day, on today: Day) -> Refusal? {
        if !isPublished || !isOpen { return .closed }
        if today > ends { return .over }
        if times.isEmpty { return .noTimes }
        let age = Self.age(born: born, on: firstDay(on: today))
        return ages.contains(age) ? nil : .age(age)
    }

    static func age(born: Day, on day: Day) -> Int {
        day.year - born.year - ((day.month, day.day) < (born.month, born.day) ? 1 : 0)
    }
}
