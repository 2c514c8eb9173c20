import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A school's change of year, as far as Journal has followed it.
struct FollowedChange: Sendable {
    let id: UUID
    let school: UUID
    /// The school year that ends.
    let year: Int
    /// Identity's, with its epoch.
    let version: Int64
    /// Which application stands in the tables, and the pupils' first day in their new classes; nil while none does.
    let applied: (times: Int, day: Day)?
    let hasEnded: Bool
    let told: YearResultsChanged?

    /// The day from which on anything belongs to the new year.
    var july: Day { Day(year: year + 1, month: 7, day: 1) ?? Day(daysSince1970: 0) }

    /// The last school day of the year that ends; nil without terms.
    func lastDay(_ calendar: SchoolCalendar) -> Day? {
        calendar.terms.filter { StudyPeriods.year(of: $0.starts) == year }.map(\.ends).max()
    }

    /// The first school day of the next; nil without terms.
    func nextFirstDay(_ calendar: SchoolCalendar) -> Day? {
        calendar.terms.map(\.starts).filter { StudyPeriods.year(of: $0) == year + 1 }.min()
    }

    /// - Parameter rest: what follows the table's name.
    private static func first(_ rest: SQL, in tx: borrowing Transaction) throws -> FollowedChange? {
        try tx.records(
            "select id, school_id, year, version, application, applied_on, ended, told from year_change \(rest)", as: FollowedChange.self
        ).first
    }

    /// Locked until the transaction ends.
    static func locked(_ id: UUID, in tx: borrowing Transaction) throws -> FollowedChange? {
        try first("where id = \(id) for update", in: tx)
    }

    /// The latest that a school has applied.
    static func applied(at school: UUID, isLocking: Bool = false, in tx: borrowing Transaction) throws -> FollowedChange? {
        let lock: SQL = isLocking ? "for update" : ""
        return try first("where school_id = \(school) and applied_on is not null and not ended order by year desc limit 1 \(lock)", in: tx)
    }

    /// Locks the school's groups and timetable, runs `body`, and tells the others what has come of it.
    func rearrange(at now: Date, in tx: borrowing Transaction, _ outbox: Outbox, _ body: () throws -> Set<UUID>) throws {
        try StudyGroups.lock(school, in: tx)
        try TimetableLine.lock(school: school, in: tx)
        try GroupStates.changed(try body(), in: tx)
        try FollowTimetable(school: school).run(at: now, in: tx)
        try GroupStates.tell(in: tx, outbox: outbox)
        try AnnounceClassDays(school: school).run(at: now, in: tx, outbox: outbox)
    }
}

extension FollowedChange: Record {
    init(row: DatabaseRow) throws {
        let times = try row["application", as: Int?.self]
        let day = try row["applied_on", as: Day?.self]
        try self.init(
            id: row["id"], school: row["school_id"], year: row["year"], version: row["version"],
            applied: times.flatMap { times in day.map { (times, $0) } }, hasEnded: row["ended"],
            told: row["told", as: JSON<YearResultsChanged>?.self]?.value)
    }
}
