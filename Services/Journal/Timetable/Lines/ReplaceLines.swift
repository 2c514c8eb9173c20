import Foundation
import Kernel
import Postgres

/// Classes get new lessons of the week from a day on. What was before that day stays as it was.
struct ReplaceLines {
    /// A lesson of the week as it is to be.
    struct NewLine: Codable, Sendable, Hashable {
        let group: UUID
        let weekday: Int
        let number: Int
        let subject: String
        let rooms: [String]
        let teachers: [UUID]
        var weeks = WeekMask.everyWeek

        func isSame(as line: TimetableLine) -> Bool {
            (group, weekday, number, subject) == (line.group, line.weekday, line.number, line.subject)
                && rooms == line.rooms && Set(teachers) == Set(line.teachers) && weeks == line.weeks
        }
    }

    /// The lines that a replacement keeps, ends and adds.
    struct Difference: Sendable, Equatable {
        var kept: [TimetableLine] = []
        /// Lines that end, each with the first day without them.
        var ended: [(line: TimetableLine, from: Day)] = []
        /// Lines whose end is no news to the reader: last year's, which a scheduled change of year ends by then anyway, and those
        /// that continue an ended line after a handover.
        var outgoing: [(line: TimetableLine, from: Day)] = []
        var added: [(newLine: NewLine, from: Day)] = []

        /// The added lessons as lines that are not stored.
        var addedLines: [TimetableLine] {
            added.map { new, first in
                TimetableLine(
                    id: UUID(), group: new.group, weekday: new.weekday, number: new.number, subject: new.subject, rooms: new.rooms,
                    teachers: new.teachers, weeks: new.weeks, from: first)
            }
        }

        static func == (one: Difference, other: Difference) -> Bool {
            one.kept == other.kept && one.ended.elementsEqual(other.ended) { $0 == $1 }
                && one.outgoing.elementsEqual(other.outgoing) { $0 == $1 }
                && one.added.elementsEqual(other.added) { $0 == $1 }
        }
    }

    let school: UUID
    /// By group, the classes that its pupils come from.
    let homes: [UUID: [UUID]]
    let newLines: [NewLine]
    /// The classes with a lesson that could not be read. They keep their old lessons at hours that are not listed.
    var incomplete: Set<UUID> = []
    /// The first day; nil for today, and for a class that had no lessons yet for the first day of the school year.
    var from: Day?
    /// The handovers that outlast the replacement. The lines into which they have cut a lesson count as one.
    var handovers: [LoadHandover] = []
    /// Whether the file says nothing of teachers, or of rooms. A lesson that stays at its hour then keeps its own.
    var keepsTeachers: Bool = false
    var keepsRooms: Bool = false

    private func classes(of group: UUID) -> [UUID] { homes[group] ?? [group] }

    /// Returns the lines that continue one after handovers and returns, in the order of time.
    private func continuations(of line: TimetableLine, among lines: [TimetableLine]) -> [TimetableLine] {
        guard let last = line.until, line.holds(on: last),
            handovers.contains(where: { $0.groups.contains(line.group) && ($0.from == last + 1 || $0.until == last) })
        else { return [] }
        let next: TimetableLine? = lines.first {
            ($0.group, $0.weekday, $0.number, $0.subject) == (line.group, line.weekday, line.number, line.subject)
                && $0.from == last + 1 && $0.rooms == line.rooms && $0.weeks == line.weeks
        }
        return next.map { [$0] + continuations(of: $0, among: lines) } ?? []
    }

    /// Whether a new line is a line as it stands, or as it will stand when its teacher returns.
    private func repeats(_ new: NewLine, _ line: TimetableLine, _ rest: [TimetableLine]) -> Bool {
        if new.isSame(as: line) { return true }
        guard let next = rest.first, new.isSame(as: next) else { return false }
        return handovers.contains { $0.until == line.until && $0.groups.contains(line.group) && line.teachers.contains($0.successor) }
    }

    /// Returns a new line with the teachers and rooms that it keeps, if exactly one of the `current` lines is the same lesson.
    private func completed(_ new: NewLine, from current: [TimetableLine]) -> NewLine {
        let same: [TimetableLine] = current.filter { line in
            (line.weekday, line.number, line.subject) == (new.weekday, new.number, new.subject) && line.weeks.meets(new.weeks)
        }
        guard same.count == 1, let old = same.first else { return new }
        return NewLine(
            group: new.group, weekday: new.weekday, number: new.number, subject: new.subject, rooms: keepsRooms ? old.rooms : new.rooms,
            teachers: keepsTeachers ? old.teachers : new.teachers, weeks: new.weeks)
    }

    func difference(at today: Day, in transaction: borrowing Transaction) throws -> Difference {
        let begin = try SchoolCalendar.of(school: school, in: transaction).firstDay(ofYearWith: today)
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: transaction)
        let known: [TimetableLine] = snapshot.storedLines
        let lastDays: [UUID: Day] = snapshot.lines.reduce(into: [:]) { $0[$1.id] = $1.until }
        let all = Dictionary(
            try transaction.rows(
                "select id, class_ids from study_group where school_id = \(school) and kind <> 'wholeClass'", as: UUID.self, [UUID].self),
            uniquingKeysWith: { $1 }
        ).merging(homes) { $1 }
        let settled = Set(known.flatMap { all[$0.group] ?? [$0.group] })
        func start(_ group: UUID) -> Day {
            from ?? ((all[group] ?? [group]).contains(where: settled.contains) ? max(today, begin) : begin)
        }
        var difference = Difference()
        // By group, the lines that would hold on the first day without this replacement.
        var current: [UUID: [TimetableLine]] = [:]
        for line in known where keepsTeachers || keepsRooms {
            let first: Day = start(line.group)
            if line.holds(on: first), first <= (lastDays[line.id] ?? first) { current[line.group, default: []].append(line) }
        }
        let whole: [NewLine] = newLines.map { completed($0, from: current[$0.group] ?? []) }
        // Classes that share a group name its lessons each for itself: that is one lesson.
        var named: Set<NewLine> = []
        var open = whole.filter { named.insert($0).inserted }
        let listed = Set(newLines.flatMap { classes(of: $0.group) })
        var later: [UUID: [TimetableLine]] = [:]
        for line in known where line.holds(on: start(line.group)) { later[line.id] = continuations(of: line, among: known) }
        let continuing: Set<UUID> = Set(later.values.joined().map(\.id))
        for line in known where !continuing.contains(line.id) {
            let rest: [TimetableLine] = later[line.id] ?? []
            let homes = all[line.group] ?? [line.group]
            guard homes.contains(where: listed.contains) else { continue }
            let first = start(line.group)
            guard line.until.map({ $0 >= first }) ?? true else { continue }
            if let last = lastDays[line.id], last < first {
                difference.outgoing += ([line] + rest).map { ($0, first) }
                continue
            }
            // The lesson goes on as it is; it is no new one.
            if (rest.last ?? line).until == nil, line.holds(on: first), let place = open.firstIndex(where: { repeats($0, line, rest) }) {
                open.remove(at: place)
                difference.kept += [line] + rest
                continue
            }
            let isListed = newLines.contains { newLine in
                newLine.weekday == line.weekday && newLine.number == line.number
                    && classes(of: newLine.group).contains(where: homes.contains)
            }
            guard isListed || !homes.contains(where: incomplete.contains) else { continue }
            difference.ended.append((line, first))
            difference.outgoing += rest.map { ($0, first) }
        }
        difference.added = open.map { ($0, start($0.group)) }
        return difference
    }

    @discardableResult
    func run(at today: Day, in transaction: borrowing Transaction) throws -> Difference {
        try TimetableLine.lock(school: school, in: transaction)
        let difference = try difference(at: today, in: transaction)
        let outdated: [LessonChange] = try OutdatedChanges(school: school, today: today, in: transaction).caused(by: difference)
        let ended = difference.ended + difference.outgoing
        // What had not begun by then never was.
        try transaction.execute(
            """
            delete from timetable_line l using unnest(\(ended.map(\.line.id)), \(ended.map(\.from))) as gone (id, first)
            where l.id = gone.id and l.from_on >= gone.first
            """)
        try transaction.execute(
            """
            update timetable_line l set until_on = gone.first - 1
            from unnest(\(ended.map(\.line.id)), \(ended.map(\.from))) as gone (id, first) where l.id = gone.id
            """)
        // What a timetable for the new year repeats of the old one outlasts the change of year.
        let first = from ?? today
        if (7...10).contains(first.month), let july = Day(year: first.year, month: 7, day: 1) {
            try transaction.execute(
                """
                update timetable_line set named_for = \(first.year)
                where id = any(\(difference.kept.map(\.id))) and (from_on is null or from_on < \(july))
                    and named_for is distinct from \(first.year)
                """)
        }
        for (newLine, first) in difference.added {
            try transaction.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on)
                values (\(UUID.v7()), \(school), \(newLine.group), \(newLine.weekday), \(newLine.number), \(newLine.subject), \(newLine.rooms),
                    \(newLine.teachers), \(newLine.weeks.text), \(first))
                """)
        }
        try OutdatedChanges(school: school, today: today, in: transaction).withdraw(with: outdated, in: transaction)
        return difference
    }
}
