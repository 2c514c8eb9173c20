import Foundation
import Kernel
import Postgres

/// Days on which a teacher does not come.
struct AbsentTeacher: Sendable, Equatable {
    /// Why he does not come, as the register of substituted lessons says it.
    enum Reason: String, Sendable, CaseIterable {
        case sickLeave, leave, unpaidLeave, trip, training, other

        /// The reason in English, which pages translate.
        var english: String {
            switch self {
            case .sickLeave: "sick leave"
            case .leave: "paid leave"
            case .unpaidLeave: "unpaid leave"
            case .trip: "business trip"
            case .training: "training course"
            case .other: "some other reason"
            }
        }
    }

    let id: UUID
    let person: UUID
    let from: Day
    let until: Day
    var reason: Reason?

    private static func query(where condition: SQL) -> SQL {
        "select id, person_id, from_on, until_on, reason from absent_teacher where \(condition) order by from_on, id"
    }

    /// Returns the query of ``of(school:from:to:in:)``, for a page to prefetch.
    static func query(school: UUID, from: Day, to: Day) -> SQL {
        query(where: "school_id = \(school) and from_on <= \(to) and until_on >= \(from)")
    }

    private static func rows(_ query: SQL, in transaction: borrowing Transaction) throws -> [AbsentTeacher] {
        try transaction.records(query) { row in
            try AbsentTeacher(
                id: row["id"], person: row["person_id"], from: row["from_on"], until: row["until_on"],
                reason: row["reason", as: String?.self].flatMap { Reason(rawValue: $0) })
        }
    }

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> AbsentTeacher? {
        try rows(query(where: "id = \(id) and school_id = \(school)"), in: transaction).first
    }

    static func of(school: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [AbsentTeacher] {
        try rows(query(school: school, from: from, to: to), in: transaction)
    }

    /// Stores an absence's reason; returns false if the school has no such absence.
    static func explain(_ id: UUID, school: UUID, by reason: Reason?, in transaction: borrowing Transaction) throws
        -> Bool
    {
        try transaction.execute(
            "update absent_teacher set reason = \(reason?.rawValue) where id = \(id) and school_id = \(school)") > 0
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
