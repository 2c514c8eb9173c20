import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes absence notes again when their writers' rights end or come back, so that every service knows the days that hold.
///
/// The reasons that stand in the register are a teacher's record, and stay.
package enum WhenWritersRightsChange {
    package static func react(to people: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !people.isEmpty else { return }
        let notes: [AbsenceNote] = try AbsenceNote.rows(
            """
            written_by = any(\(people)) and not ended and (lapses_after is not null
                or not \(Directory.giverHasRights("absence_note.written_by", about: "absence_note.person_id", on: "absence_note.until_on")))
            order by id for update
            """, in: tx)
        let rights: GiverRights = try Directory.rights(ofGivers: notes.map(\.writtenBy), in: tx)
        for var note in notes where note.lapse(by: rights) != note.lapsesAfter {
            note.version += 1
            try note.save(try SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx), in: tx, outbox: outbox)
        }
    }
}
