import Foundation
import Kernel
import Postgres

/// A ration as it is cooked in a shift.
struct ServedRation: Sendable, Hashable {
    let ration: String
    let shift: String

    /// The ration and shift as shown to users: «1-4 классы, первая смена».
    var title: String { [ration, shift].filter { !$0.isEmpty }.joined(separator: ", ") }

    /// Returns the rations and shifts in the school's menus from 30 days before `day` onwards.
    static func all(of school: UUID, around day: Day, in transaction: borrowing Transaction) throws -> [ServedRation] {
        try transaction.records(
            """
            select ration, shift from menu join meal on meal.menu_id = menu.id
            where school_id = \(school) and day >= \(day - 30)
            group by ration, shift order by min(position), ration, shift
            """, as: ServedRation.self)
    }
}

extension ServedRation: Record {
    init(row: DatabaseRow) throws {
        try self.init(ration: row["ration"], shift: row["shift"])
    }
}

extension ServedRation {
    /// The ration that was chosen for a class; nil when none was.
    static func chosen(for schoolClass: UUID, in transaction: borrowing Transaction) throws -> ServedRation? {
        try transaction.record("select ration, shift from class_ration where class_id = \(schoolClass)", as: ServedRation.self)
    }

    /// The value that identifies the ration and shift in a form.
    var key: String { "\(ration)|\(shift)" }
}
