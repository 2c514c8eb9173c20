import Foundation
import Kernel
import Postgres

/// Days on which a teacher does not come.
struct AbsentTeacher: Sendable, Equatable {
    let id: UUID
    let person: UUID
    let from: Day
    let until: Day

    private static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [AbsentTeacher] {
        try transaction.records(
            "select id, person_id, from_on, until_on from absent_teacher where \(condition) order by from_on, id"
        ) { try AbsentTeacher(id: $0["id"], person: $0["person_id"], from: $0["from_on"], until: $0["until_on"]) }
    }

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> AbsentTeacher? {
        try rows("id = \(id) and school_id = \(school)", in: transaction).first
    }

    static func of(school: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [AbsentTeacher] {
        try rows("school_id = \(school) and from_on <= \(to) and until_on >= \(from)", in: transaction)
    }

    /// Records an absence. A second one of the same teacher and first day only changes the last day.
    static func note(
        _ person: UUID, from: Day, until: Day, school: UUID, by noter: UUID, at now: Date, in transaction: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.derived(from: person, "absent \(from)")
        try transaction.execute(
            """
            insert into absent_teacher (id, school_id, person_id, from_on, until_on, noted_by, noted_at)
            values (\(id), \(school), \(person), \(from), \(until), \(noter), \(now))
            on conflict (id) do update set until_on = excluded.until_on, noted_by = excluded.noted_by, noted_at = excluded.noted_at
            """)
        return id
    }
}
