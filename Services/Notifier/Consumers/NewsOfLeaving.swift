import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Stores notes of absence, and tells a child's legal guardians at once that staff have let him go, or that this is taken back.
enum NewsOfLeaving {
    static func tell(_ received: [Received<AbsenceNoteChanged>], at now: Date, in tx: borrowing Transaction) throws {
        for heard in try WhenAbsenceIsTold.remember(received, in: tx) where !heard.isHistory {
            let note: AbsenceNoteChanged = heard.event
            guard let time = note.leavesAt, let author = note.writtenBy else { continue }
            let zone: SchoolZone = try Directory.zone(of: note.schoolID, in: tx)
            guard note.from >= zone.day(of: now) else { continue }
            let given: ReportWeakening = ReportWeakening(
                .earlyLeavePermitted, child: note.personID, by: author, day: note.from, time: time, at: note.at)
            var news: Weakening = Weakening(given)
            let passages: [Notice] = try Notice.of([note.personID], on: note.from, in: tx).filter { [.entered, .left].contains($0.kind) }
            if let last = passages.max(by: { $0.at < $1.at }), last.kind == .left, !last.isTimeUnknown, time <= zone.timeOfDay(of: note.at)
            {
                news.leftAt = zone.timeOfDay(of: last.at)
            }
            try FamilyChange(
                about: note.noteID, child: note.personID, by: author,
                deed: note.ended ? .leaveWithdrawn(day: note.from) : .weakened(what: news),
                path: Routes.address("/journal/children/{child}/absence", note.personID, fragment: "notes")
            ).tell(at: note.at, in: tx)
        }
    }
}
