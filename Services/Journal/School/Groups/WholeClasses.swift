import Directory
import Foundation
import Kernel
import Postgres

/// The groups that are whole classes.
package enum WholeClasses {
    /// Makes a group of every class that has none, and gives it the class's name.
    ///
    /// - Returns: the groups that were created or changed.
    package static func keep(_ classes: [ClassRecord], in transaction: borrowing Transaction) throws -> Set<UUID> {
        let classes = classes.sorted { $0.id < $1.id }
        let changed = try transaction.rows(
            """
            insert into study_group as known (id, school_id, kind, title, class_ids, ended)
            select id, school_id, 'wholeClass', title, array[id], ended
            from unnest(
                \(classes.map(\.id)), \(classes.map(\.schoolID)), \(classes.map(\.name.compact)), \(classes.map(\.hasEnded))
            ) as s (id, school_id, title, ended)
            on conflict (id) do update set school_id = excluded.school_id, title = excluded.title, ended = excluded.ended
            where (known.school_id, known.title, known.ended) is distinct from (excluded.school_id, excluded.title, excluded.ended)
            returning id
            """, as: UUID.self)
        return Set(changed)
    }
}
