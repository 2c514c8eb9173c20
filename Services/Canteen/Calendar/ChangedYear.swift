import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// A school's latest change of year that is applied.
struct ChangedYear: Sendable, Equatable {
    let id: UUID
    /// The first day in the new classes.
    let day: Day
    /// Whether the kitchen has looked through what it did.
    let isChecked: Bool

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> ChangedYear? {
        try tx.records(
            """
            select id, day, checked_at is not null as is_checked from year_change
            where school_id = \(school) and day is not null order by day desc limit 1
            """
        ) { try ChangedYear(id: $0["id"], day: $0["day"], isChecked: $0["is_checked"]) }.first
    }

    /// Before the change a class held other children. Its days of then are for those who may see the whole school.
    ///
    /// - Parameter day: the last one that is shown.
    static func check(_ permission: Permission, on day: Day, at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        guard day < visit.today, let changed = try of(school, in: tx), day < changed.day,
            try Directory.decide(visit.viewer, permission, about: .school(school), on: visit.today, in: tx) != .allowed
        else { return }
        throw Problem(.notFound, "Before the change of year this class had other pupils")
    }
}
