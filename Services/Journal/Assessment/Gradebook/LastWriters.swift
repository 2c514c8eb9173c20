import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who wrote last in a lesson, and when: for a teacher who has written there at the same time.
struct LastWriters: Sendable {
    struct Writer: Sendable {
        let name: String
        let at: Date
    }

    /// The last writer by the name of the form's field; a field whose writer is unknown is left out.
    let byField: [String: Writer]

    static func of(_ lesson: UUID, in transaction: borrowing Transaction) throws -> LastWriters {
        let inputs = GradebookForm.inputs
        var byField: [String: Writer] = [:]
        let marks = try transaction.rows(
            """
            select person_id, place, given_by_name, given_at from mark where lesson_id = \(lesson)
            union all select person_id, place, noted_by_name, noted_at from owed_mark where lesson_id = \(lesson) order by given_at
            """, as: UUID.self, Int.self, String.self, Date.self)
        for (pupil, place, name, at) in marks { byField[inputs.cells.cell(pupil, place: place).name] = Writer(name: name, at: at) }
        if let (person, at) = try transaction.first(
            "select recorded_by, recorded_at from lesson where id = \(lesson) and recorded_by is not null", as: UUID.self, Date.self),
            let name = try Directory.person(person, in: transaction)?.name.initials
        {
            for field in inputs.names { byField[field] = Writer(name: name, at: at) }
        }
        return LastWriters(byField: byField)
    }
}
