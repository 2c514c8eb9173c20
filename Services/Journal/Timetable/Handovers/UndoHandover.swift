import Foundation
import Kernel
import Postgres

/// Takes back a handover that was a mistake: lines, appointments and substitutions are as they were before it.
struct UndoHandover {
    let handover: LoadHandover

    /// Returns false if its lines or appointments have been changed since; the caller must then roll back.
    func run(at now: Date, in tx: borrowing Transaction) throws -> Bool {
        for rows in HandoverRows.allCases {
            guard try rows.restore(handover, in: tx) else { return false }
        }
        try renameLaterChanges(in: tx)
        try tx.execute("delete from load_handover_row where handover_id = \(handover.id)")
        try tx.execute("update load_handover set undone_at = \(now) where id = \(handover.id)")
        return true
    }

    /// Gives the teacher back those of her lessons that were changed while they were the successor's.
    private func renameLaterChanges(in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: handover.school, in: tx)
        let lines: [TimetableLine] = snapshot.lines.filter {
            handover.groups.contains($0.group) && $0.teachers.contains(handover.teacher)
                && !$0.teachers.contains(handover.successor)
        }
        let last: Day = handover.until ?? handover.from + 800
        for change in snapshot.timetable().changes(heldWithin: handover.from...last) {
            guard let home = change.home, let was = change.was, was.teachers.contains(handover.successor) else { continue }
            let weekday: Int? = snapshot.calendar.weekday(followedOn: home.day)
            let isHers: Bool = lines.contains {
                $0.group == change.group && $0.weekday == weekday && $0.number == home.number && $0.subject == was.subject
                    && $0.holds(on: home.day)
            }
            if isHers { try change.rename(handover.successor, to: handover.teacher, in: tx) }
        }
    }
}
