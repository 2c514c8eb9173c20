import Foundation
import Kernel
import Lists
import Postgres

/// An uploaded timetable that the deputy head has not accepted yet.
struct ImportedTimetable: Sendable {
    let id: UUID
    let name: String
    let timetable: FileTimetable
    let from: Day

    /// The route at which files are brought.
    static let door = "/journal/schools/{school}/timetable-files"
    /// For how many days it is kept.
    private static let patience = 14

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> ImportedTimetable? {
        try transaction.record(
            "select name, lessons, from_on from timetable_file where id = \(id) and school_id = \(school)"
        ) { try ImportedTimetable(id: id, name: $0["name"], timetable: $0["lessons", as: JSON<FileTimetable>.self].value, from: $0["from_on"]) }
    }

    /// The file as it came. It is kept for a day, and only where its columns are in doubt.
    static func list(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> ImportedList? {
        try ImportedList.read(id, at: door, school, in: transaction)
    }

    func save(school: UUID, by person: UUID, at now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "delete from timetable_file where school_id = \(school) and brought_at < \(now.addingTimeInterval(-86_400 * Double(Self.patience)))"
        )
        try transaction.execute(
            """
            insert into timetable_file (id, school_id, name, lessons, from_on, brought_by, brought_at)
            values (\(id), \(school), \(name), \(JSON(timetable)), \(from), \(person), \(now))
            on conflict (id) do update set from_on = excluded.from_on, lessons = excluded.lessons
            """)
    }

    func forget(in transaction: borrowing Transaction) throws { try transaction.execute("delete from timetable_file where id = \(id)") }
}
