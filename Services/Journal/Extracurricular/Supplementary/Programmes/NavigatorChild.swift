import Foundation
import Kernel
import Postgres

/// Stores a child's birthday, which the parents enter once for the search of programmes (the navigator).
enum NavigatorChild {
    static func born(_ child: UUID, in transaction: borrowing Transaction) throws -> Day? {
        try transaction.first("select born_on from navigator_child where child_id = \(child)", as: Day.self)
    }

    static func save(_ child: UUID, born: Day?, by guardian: UUID, in transaction: borrowing Transaction) throws {
        guard let born else {
            try transaction.execute("delete from navigator_child where child_id = \(child)")
            return
        }
        try transaction.execute(
            """
            insert into navigator_child (child_id, born_on, told_by) values (\(child), \(born), \(guardian))
            on conflict (child_id) do update set born_on = excluded.born_on, told_by = excluded.told_by
            """)
    }
}
