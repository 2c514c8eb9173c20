import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The latest change of school year that has been applied at a school.
struct ChangedYear: Sendable, Equatable {
    let id: UUID
    /// The first day in the new classes.
    let day: Day
    /// Whether the kitchen has reviewed what the change did to rations and meal orders.
    let isChecked: Bool

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> ChangedYear? {
        try tx.records(
            """
            select id, day, checked_at is not null as is_checked from year_change
            where school_id = \(school) and day is not null order by day desc limit 1
            """
        ) { try ChangedYear(id: $0["id"], day: $0["day"], isChecked: $0["is_checked"]) }.first
    }

    /// Throws «not found» for a day before the change of year, unless the user has the permission for the whole school.
    ///
    /// Before the change, the class had other pupils.
    ///
    /// - Parameter day: the last day that the page shows.
    static func check(_ permission: Permission, on day: Day, at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        guard day < visit.today, let changed = try of(school, in: tx), day < changed.day,
            try Directory.decide(visit.viewer, permission, about: .school(school), on: visit.today, in: tx) != .allowed
        else { return }
        throw Problem(.notFound, "Before the change of year this class had other pupils")
    }
}
