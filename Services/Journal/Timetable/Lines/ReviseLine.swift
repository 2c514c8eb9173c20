import Foundation
import Kernel
import Postgres

/// Changes, adds or ends one lesson of the week from a day on. The weeks before stay as they were.
enum ReviseLine {
    enum Refused: Error, Equatable {
        /// The line ends before the first day of the change.
        case ended(last: Day)
    }

    /// Returns the ID of the line that replaces line `id` from a day on. It is derived, so that a repeat is idempotent.
    private static func successor(of id: UUID, from day: Day) -> UUID { .derived(from: id, "from \(day)") }

    /// The line that a form refers to, or its successor if the same form was already saved.
    static func named(_ id: UUID, from day: Day?, school: UUID, in transaction: borrowing Transaction) throws -> TimetableLine? {
        if let day, let next = try TimetableLine.find(successor(of: id, from: day), school: school, in: transaction) { return next }
        return try TimetableLine.find(id, school: school, in: transaction)
    }

    /// Returns the line with an edit applied. It gets a new ID if the old line began before the edit's first day.
    static func revised(_ edit: LineEdit, for line: TimetableLine) throws(Refused) -> TimetableLine {
        if let last = line.until, last < edit.from { throw .ended(last: last) }
        let isNew = line.from.map { $0 < edit.from } ?? true
        return edit.line(isNew ? successor(of: line.id, from: edit.from) : line.id, of: line.group, until: line.until)
    }

    static func change(_ line: TimetableLine, to revised: TimetableLine, school: UUID, in transaction: borrowing Transaction) throws {
        if revised.id != line.id {
            // Nothing but the day was chosen.
            if revised.says(line) { return }
            if let from = revised.from { try end(line, after: from - 1, in: transaction) }
        }
        try save(revised, school: school, in: transaction)
    }

    /// Inserts a line, or updates the one with the same ID.
    static func save(_ line: TimetableLine, school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into timetable_line as known
                (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on, until_on)
            values (\(line.id), \(school), \(line.group), \(line.weekday), \(line.number), \(line.subject), \(line.rooms), \(line.teachers),
                \(line.weeks.text), \(line.from), \(line.until))
            on conflict (id) do update set weekday = excluded.weekday, number = excluded.number, subject = excluded.subject,
                rooms = excluded.rooms, teacher_ids = excluded.teacher_ids, weeks = excluded.weeks, from_on = excluded.from_on,
                named_for = null, taken_with_change = null
            where (known.school_id, known.group_id) = (excluded.school_id, excluded.group_id)
            """)
    }

    /// Gives a line that has an end a later one.
    static func extend(_ line: TimetableLine, to last: Day, in transaction: borrowing Transaction) throws {
        try transaction.execute("update timetable_line set until_on = \(last) where id = \(line.id)")
    }

    /// Ends a line after `last`, or deletes it if it begins later.
    static func end(_ line: TimetableLine, after last: Day, in transaction: borrowing Transaction) throws {
        if let from = line.from, last < from {
            try transaction.execute("delete from timetable_line where id = \(line.id)")
        } else if line.until.map({ last < $0 }) ?? true {
            try transaction.execute("update timetable_line set until_on = \(last) where id = \(line.id)")
        }
    }
}
