import Foundation
import Kernel
import Postgres

/// One weekly lesson of the timetable, with the dates between which it applies (LS-6, LS-7).
package struct TimetableLine: Sendable, Hashable {
    let id: UUID
    /// The ID of the group that has the lesson; for a whole class, the class's ID.
    package let group: UUID
    /// 1 for Monday.
    package let weekday: Int
    package let number: Int
    let subject: String
    let rooms: [String]
    package let teachers: [UUID]
    var weeks = WeekMask.everyWeek
    /// The first day; nil for a line that has always held.
    var from: Day?
    /// The last day; nil while it goes on.
    var until: Day?

    func holds(on day: Day) -> Bool { (from.map { $0 <= day } ?? true) && (until.map { day <= $0 } ?? true) }

    func holds(within days: Range<Day>) -> Bool {
        (from.map { $0 < days.upperBound } ?? true) && (until.map { days.lowerBound <= $0 } ?? true)
    }

    /// The condition for the lines that a change of year ends: those of the old year that no newer timetable repeats.
    static func isEnded(by turn: SchoolCalendar.ScheduledTurn) -> SQL {
        """
        (until_on is null or until_on >= \(turn.day)) and (from_on is null or from_on < \(min(turn.july, turn.day)))
            and named_for is distinct from \(turn.year + 1)
        """
    }

    /// Whether two lines have the same hour, weeks, subject, rooms and teachers, whatever their dates and groups.
    func says(_ other: TimetableLine) -> Bool {
        (weekday, number, subject, weeks) == (other.weekday, other.number, other.subject, other.weeks) && rooms == other.rooms
            && Set(teachers) == Set(other.teachers)
    }

    /// Whether there is a week in which both are held.
    func meets(_ other: TimetableLine) -> Bool {
        let first = [from, other.from].compactMap(\.self).max()
        let last = [until, other.until].compactMap(\.self).min()
        return weeks.meets(other.weeks) && (first.flatMap { first in last.map { first <= $0 } } ?? true)
    }

    private static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [TimetableLine] {
        try transaction.records(
            """
            select id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on, until_on from timetable_line l
            where \(condition) order by weekday, number, subject, id
            """
        ) { row in
            try TimetableLine(
                id: row["id"], group: row["group_id"], weekday: row["weekday"], number: row["number"], subject: row["subject"],
                rooms: row["rooms"], teachers: row["teacher_ids"], weeks: WeekMask(row["weeks", as: String.self]) ?? .everyWeek,
                from: row["from_on"], until: row["until_on"])
        }
    }

    /// The lines of a school, those that have ended too.
    ///
    /// - Parameter only: one class with everybody who learns in its groups; nil for all of the school.
    static func of(school: UUID, only: UUID? = nil, in transaction: borrowing Transaction) throws -> [TimetableLine] {
        let snapshot = try TimetableSnapshot.of(school: school, in: transaction)
        guard let only else { return snapshot.lines }
        let timetable = snapshot.timetable()
        return snapshot.lines.filter { $0.group == only || timetable.classes(of: $0.group).contains(only) }
    }

    /// Reads a school's lines from the database, bypassing the cache. Only `TimetableSnapshot` should call it.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> [TimetableLine] {
        try rows("school_id = \(school)", in: transaction)
    }

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> TimetableLine? {
        try rows("id = \(id) and school_id = \(school)", in: transaction).first
    }

    /// Locks a school's timetable until the transaction ends, so that two concurrent changes do not end each other's
    /// lines.
    package static func lock(school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('timetable_line'), hashtext(\(school.text)))")
    }
}
