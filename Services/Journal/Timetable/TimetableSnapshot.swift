import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A school's timetable, calendar, periods at home, bells and hours of clubs, cached in the process.
///
/// Every use first reads the school's stamp, which `stamp_timetable.sql` changes in the transaction that changes a
/// source. So a snapshot is never stale, a transaction sees its own changes, and copies of the service agree. It holds
/// no names, and of pupils only the identifiers in their periods at home and curricula.
///
/// A table that is read here needs a trigger there.
final class TimetableSnapshot: Sendable {
    /// Tells this snapshot from all others, for caches of what is computed from it.
    let version: UUID = UUID.v7()
    /// All timetable lines of the school, ended ones included, sorted by weekday and number.
    ///
    /// Those that a scheduled change of year will end have that end already, though it is not stored yet.
    let lines: [TimetableLine]
    /// The same lines with the ends that are stored.
    let storedLines: [TimetableLine]
    /// The classes and groups in which any line names a teacher.
    let groupsByTeacher: [UUID: Set<UUID>]
    let subjects: SubjectSettings
    let clubs: ClubTimetable
    let days: SchoolDaysDraft
    private let whole: SchoolTimetable
    /// The timetable of each class or group, with the lessons of its subgroups, by its ID.
    private let narrowed: [UUID: SchoolTimetable]
    /// The timetable that is returned for a class without lessons.
    private let empty: SchoolTimetable

    var calendar: SchoolCalendar { whole.calendar }
    var bells: SchoolBells { whole.ringing }

    /// - Parameter only: one class with everybody who learns in its groups; nil for all of the school.
    func timetable(only: UUID? = nil) -> SchoolTimetable { only.map { narrowed[$0] ?? empty } ?? whole }

    /// Reads a snapshot from the database, bypassing the cache.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> TimetableSnapshot {
        try TimetableSnapshot(school: school, in: transaction)
    }

    private init(school: UUID, in transaction: borrowing Transaction) throws {
        let bells = try SchoolBells.read(school: school, in: transaction)
        let calendar = try SchoolCalendar.read(school: school, in: transaction)
        let stored = try TimetableLine.read(school: school, in: transaction)
        let lines = try Self.ending(stored, of: school, with: calendar.scheduledTurn, in: transaction)
        let changes = try LessonChange.read(school: school, in: transaction)
        let ofClasses: [LessonChange] = changes.filter { $0.held.number < ClubLessons.number }
        let parts = try Self.parts(of: Array(Set(lines.map(\.group) + ofClasses.map(\.group))), in: transaction)
        let bare: SchoolTimetable = SchoolTimetable(school: school, calendar, bells, lines: lines, changes: changes, parts: parts)
        let days: SchoolDaysDraft = try SchoolDaysDraft(bare, lines: lines, in: transaction)
        let whole: SchoolTimetable = SchoolTimetable(
            school: school, calendar, bells, lines: lines, changes: changes, parts: parts, grades: days.grades
        ).following(days)
        func timetable(_ lines: [TimetableLine], _ changes: [LessonChange]) -> SchoolTimetable {
            SchoolTimetable(school: school, calendar, bells, lines: lines, changes: changes, parts: parts, grades: days.grades)
                .following(whole)
        }
        func concerned(by group: UUID) -> Set<UUID> { Set([group] + (parts[group]?.classIDs ?? [])) }
        var own: [UUID: (lines: [TimetableLine], changes: [LessonChange])] = [:]
        for line in lines { for id in concerned(by: line.group) { own[id, default: ([], [])].lines.append(line) } }
        for change in changes { for id in concerned(by: change.group) { own[id, default: ([], [])].changes.append(change) } }
        let taught: Set<String> = Set(stored.map(\.subject) + changes.map(\.now.subject) + whole.curricula.all.map(\.subject))
        subjects = try SubjectSettings.read(school: school, taught: taught, in: transaction)
        self.lines = lines
        self.days = days
        storedLines = stored
        groupsByTeacher = lines.reduce(into: [:]) { groups, line in
            for teacher in line.teachers { groups[teacher, default: []].insert(line.group) }
        }
        let clubs: ClubTimetable = try ClubTimetable.read(
            school: school, calendar, whole.closedDays, whole.schoolDays, changes: changes, in: transaction)
        let empty: SchoolTimetable = timetable([], []).including(clubs, naming: [])
        var narrowed: [UUID: SchoolTimetable] = own.mapValues { timetable($0.lines, $0.changes).including(clubs, naming: []) }
        for club in clubs.groups { narrowed[club.id] = (narrowed[club.id] ?? empty).including(clubs, naming: [club]) }
        self.clubs = clubs
        self.whole = whole.including(clubs, naming: clubs.groups)
        self.narrowed = narrowed
        self.empty = empty
    }

    private static func ending(
        _ lines: [TimetableLine], of school: UUID, with turn: SchoolCalendar.ScheduledTurn?,
        in transaction: borrowing Transaction
    ) throws -> [TimetableLine] {
        guard let turn else { return lines }
        let ended: Set<UUID> = Set(
            try transaction.rows(
                "select id from timetable_line where school_id = \(school) and \(TimetableLine.isEnded(by: turn))",
                as: UUID.self))
        return lines.map { line in
            var line = line
            if ended.contains(line.id) { line.until = turn.day - 1 }
            return line
        }
    }

    private static func parts(of groups: [UUID], in transaction: borrowing Transaction) throws -> [UUID: SchoolTimetable.Part] {
        guard !groups.isEmpty else { return [:] }
        let parts = try transaction.records(
            "select id, kind, title, class_ids from study_group where id = any(\(groups)) and kind <> 'wholeClass'"
        ) { row in
            try SchoolTimetable.Part(
                id: row["id"], title: row["title"], classIDs: row["class_ids"],
                isWhole: GroupKind(rawValue: row["kind"])?.takesWholeClasses ?? false)
        }
        return Dictionary(parts.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }
}

// MARK: - The cache

extension TimetableSnapshot {
    private struct Stamp: Sendable, Equatable {
        /// The IDs of the school's rows in `timetable_stamp`, sorted; empty if it never had a timetable.
        var ids: [UUID] = []
        /// The server's date, by which a term that is too long is cut.
        var today: Day?
    }

    /// A school of a thousand pupils takes two or three megabytes.
    private static let cache: BoundedCache<UUID, (stamp: Stamp, snapshot: TimetableSnapshot)> = BoundedCache(capacity: 200)

    /// Returns a school's snapshot. While the cached one is current, this costs one SQL statement.
    static func of(school: UUID, in transaction: borrowing Transaction) throws -> TimetableSnapshot {
        let stamps = try stamps(of: [school], in: transaction)
        return try snapshot(of: school, stamps[school] ?? Stamp(), in: transaction)
    }

    /// Returns the snapshots of several schools, whose stamps are checked in one SQL statement.
    static func of(schools: Set<UUID>, in transaction: borrowing Transaction) throws -> [UUID: TimetableSnapshot] {
        guard !schools.isEmpty else { return [:] }
        let stamps = try stamps(of: schools.sorted(), in: transaction)
        var found: [UUID: TimetableSnapshot] = [:]
        for school in schools { found[school] = try snapshot(of: school, stamps[school] ?? Stamp(), in: transaction) }
        return found
    }

    static func stampQuery(of schools: [UUID]) -> SQL {
        let condition: SQL = schools.count == 1 ? "school_id = \(schools[0])" : "school_id = any(\(schools))"
        return "select school_id, id, current_date from timetable_stamp where \(condition) order by id"
    }

    private static func stamps(of schools: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Stamp] {
        let rows = try transaction.rows(stampQuery(of: schools), as: UUID.self, UUID.self, Day.self)
        var stamps: [UUID: Stamp] = [:]
        for (school, id, today) in rows { stamps[school, default: Stamp(today: today)].ids.append(id) }
        return stamps
    }

    private static func snapshot(of school: UUID, _ stamp: Stamp, in transaction: borrowing Transaction) throws -> TimetableSnapshot {
        if let known = cache[school], known.stamp == stamp { return known.snapshot }
        let snapshot = try read(school: school, in: transaction)
        // A transaction that writes may have seen half of a change that was committed between its statements.
        let after = try transaction.rows("select id from timetable_stamp where school_id = \(school) order by id", as: UUID.self)
        guard after == stamp.ids else { return snapshot }
        cache.store((stamp, snapshot), for: school)
        return snapshot
    }
}
