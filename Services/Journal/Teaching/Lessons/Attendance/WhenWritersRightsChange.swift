import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes absence notes again when their writers' rights change, so that every service knows the days that hold.
///
/// The reasons that stand in the register are a teacher's record, and stay.
package enum WhenWritersRightsChange {
    package static func react(to people: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !people.isEmpty else { return }
        let holds: SQL = Directory.giverMayRelease(
            "absence_note.written_by", about: "absence_note.person_id", on: "(absence_note.from_on + later)")
        let notes: [AbsenceNote] = try AbsenceNote.rows(
            """
            written_by = any(\(people)) and not ended and (lapses_after is not null or exists (
                select from generate_series(0, absence_note.until_on - absence_note.from_on) later where not \(holds)))
            order by id for update
            """, in: tx)
        let rights: GiverRights = try Directory.rights(ofGivers: notes.map(\.writtenBy), in: tx)
        for var note in notes where note.limited(by: rights) != note {
            note.version += 1
            try note.save(try SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx), in: tx, outbox: outbox)
        }
    }
}
