import Foundation
import Kernel
import Postgres

/// What a cashier counted in her drawer. The first count of a shift closes it, and later ones correct it.
struct ShiftCount: Sendable, Equatable {
    let shift: UUID
    let cashier: UUID
    /// The change with which the shift began.
    let float: Money
    let counted: Money
    /// What she handed in of the counted cash.
    let handedIn: Money
    let countedAt: Date

    private static let columns: SQL = "shift_id, school_id, day, counted_by, float_kopecks, counted_kopecks, handed_in_kopecks, counted_at"

    var left: Money { counted - handedIn }

    /// Returns a school's counts of a day, the oldest first.
    static func all(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ShiftCount] {
        try tx.records(
            """
            select place, \(columns) from shift_count where school_id = \(school) and day = \(day)
            union all
            select 0, old.* from (\(withoutShift(at: school, on: day))) old
            order by counted_at, place
            """
        ) { row in
            try ShiftCount(
                shift: row["shift_id"], cashier: row["counted_by"], float: row["float_kopecks"], counted: row["counted_kopecks"],
                handedIn: row["handed_in_kopecks"], countedAt: row["counted_at"])
        }
    }

    func save(at school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        try tx.execute("insert into shift_count (\(Self.columns)) \(Self.withoutShift(at: school, on: day)) and counted_by = \(cashier)")
        try tx.execute(
            """
            insert into shift_count (\(Self.columns))
            values (\(shift), \(school), \(day), \(cashier), \(float), \(counted), \(handedIn), \(countedAt))
            """)
        try tx.execute(
            """
            insert into drawer_count (school_id, day, counted_by, float_kopecks, counted_kopecks, counted_at)
            values (\(school), \(day), \(cashier), \(float), \(counted), \(countedAt))
            on conflict (school_id, day, counted_by) do update set float_kopecks = excluded.float_kopecks,
                counted_kopecks = excluded.counted_kopecks, counted_at = excluded.counted_at
            """)
    }

    /// A query of the counts that a version without shifts has stored, each as a shift.
    private static func withoutShift(at school: UUID, on day: Day) -> SQL {
        """
        select md5(counted_by::text || extract(epoch from counted_at))::uuid, school_id, day, counted_by, float_kopecks, counted_kopecks,
            0, counted_at
        from drawer_count d
        where school_id = \(school) and day = \(day) and not exists (
            select from shift_count c
            where (c.school_id, c.day, c.counted_by, c.counted_at) = (d.school_id, d.day, d.counted_by, d.counted_at))
        """
    }
}
