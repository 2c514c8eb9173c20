import Directory
import Foundation
import Kernel
import Postgres

/// Where a timetable that names no teachers takes them from while a change of year is scheduled.
///
/// From June on, or once teachers are accepted, a timetable is the new year's, and last year's teachers do not go on.
struct TeachersAhead {
    /// The teachers accepted for the new year, by group and subject; nil unless that year is being prepared.
    let accepted: [(UUID, String, [UUID])]?
    /// The lines whose teachers go on unless they have an end.
    let lines: [TimetableLine]

    init(_ school: UUID, in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        var accepted: [(UUID, String, [UUID])]?
        if let turn = snapshot.calendar.scheduledTurn {
            let planned: [(UUID, String, [UUID])] = try tx.rows(
                """
                select group_id, subject, array[person_id] from planned_teacher
                where change_id in (select id from year_change where school_id = \(school))
                """, as: UUID.self, String.self, [UUID].self)
            let today: Day = try Directory.zone(of: school, in: tx).day(of: Date())
            if !planned.isEmpty || today >= turn.july - 30 { accepted = planned }
        }
        self.accepted = accepted
        lines = accepted == nil ? snapshot.storedLines : snapshot.lines
    }
}
