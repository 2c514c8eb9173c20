import Foundation
import Kernel
import Postgres

extension SchoolCalendar.Term {
    /// The grades are part of a term's identity: grade 1 may have a third quarter of its own that begins with the common one.
    func id(at school: UUID) -> UUID { .derived(from: school, "term \(name) \(starts) \(grades)") }

    /// Stores the term in place of those that have its name and first day and would clash with it.
    func store(at school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            delete from term where school_id = \(school) and name = \(name) and starts_on = \(starts) and id <> \(id(at: school))
                and (grades = \(grades)::integer[] or grades && \(grades)::integer[])
            """)
        try transaction.execute(
            """
            insert into term (id, school_id, name, starts_on, ends_on, grades)
            values (\(id(at: school)), \(school), \(name), \(starts), \(ends), \(grades))
            on conflict (id) do update set ends_on = excluded.ends_on
            """)
    }
}
