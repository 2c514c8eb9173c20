import Foundation
import Kernel
import Postgres

/// From a day on, a class learns in another shift on all weekdays.
struct ShiftChange: Sendable, Equatable {
    let classID: UUID
    let first: Day
    let shift: Int

    /// Puts some of a school's classes into the second shift and the others into the first, on all days past and future.
    static func replaceAll(late: [UUID], school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from shift_change where school_id = \(school)")
        try tx.execute("delete from class_shift where school_id = \(school)")
        try tx.execute("insert into class_shift (class_id, school_id, shift) select id, \(school), 2 from unnest(\(late)) as late (id)")
    }

    /// Gives classes their shifts from a day on. Earlier days stay, and so do the changes that are planned for later days.
    static func store(_ shifts: [UUID: Int], from first: Day, today: Day, school: UUID, in tx: borrowing Transaction) throws {
        let known: SchoolBells = try SchoolBells.of(school: school, in: tx)
        let changed: [(key: UUID, value: Int)] = shifts.filter { known.standingShift(of: $0.key, on: first - 1) != $0.value }
            .sorted { $0.key < $1.key }
        try tx.execute(
            """
            delete from shift_change
            where school_id = \(school) and class_id = any(\(shifts.keys.sorted())) and from_on between \(first) and \(max(first, today))
            """)
        try tx.execute(
            """
            insert into shift_change (school_id, class_id, from_on, shift)
            select \(school), id, \(first), shift
            from unnest(\(changed.map(\.key))::uuid[], \(changed.map(\.value))::integer[]) as c (id, shift)
            on conflict (school_id, class_id, from_on) do update set shift = excluded.shift
            """)
    }
}
