import Foundation
import Kernel
import Lists
import Postgres

/// An uploaded timetable that the deputy head has not accepted yet.
struct BroughtFile: Sendable {
    let id: UUID
    let name: String
    let timetable: FileTimetable
    let from: Day

    /// The route of the import endpoint for timetable files.
    static let door = "/journal/schools/{school}/timetable-files"
    /// For how many days an upload that was not accepted is stored.
    private static let patience = 14

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> BroughtFile? {
        try transaction.record(
            "select name, lessons, from_on from timetable_file where id = \(id) and school_id = \(school)"
        ) { try BroughtFile(id: id, name: $0["name"], timetable: $0["lessons", as: JSON<FileTimetable>.self].value, from: $0["from_on"]) }
    }

    /// Returns the uploaded file unparsed. It is stored for a day, and only if its columns are ambiguous.
    static func list(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> BroughtList? {
        try BroughtList.read(id, at: door, school, in: transaction)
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
