import Foundation
import Kernel
import Postgres
import Web

/// Takes back a handover that was a mistake: lines, appointments and substitutions are as they were before it.
struct UndoHandover {
    let handover: LoadHandover

    /// Where a new timetable has replaced the lines, the handover's days go back to the teacher in the lines of today.
    ///
    /// - Throws: `FieldErrors` that say what stands in the way.
    func run(_ visit: Visit, in tx: borrowing Transaction) throws {
        let now: Date = visit.now
        guard try HandoverRows.lines.areUnchanged(since: handover, in: tx) else {
            try RedateHandover(handover: handover, gradebooks: handover.gradebooks, last: nil, isInsisting: true, visit: visit)
                .returnAllDays(in: tx)
            return try handover.markUndone(at: now, in: tx)
        }
        for rows in HandoverRows.allCases {
            guard try rows.restore(handover, in: tx) else {
                let words: String = visit.tr("The teachers of these groups have been changed since. Change the last day instead.")
                throw FieldErrors([HandoverForms.undoRefusal: words])
            }
        }
        try renameLaterChanges(in: tx)
        try handover.markUndone(at: now, in: tx)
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
