import Directory
import Foundation
import Kernel
import Postgres

extension AbsenceNote {
    /// Whether staff wrote the note. A parent who corrects it makes it his own.
    package var isByTeacher: Bool { confirmedBy == writtenBy }

    /// Returns the notes that a reader may know. When staff let a child go is kept from a parent who may not take him, today or then.
    static func known(_ notes: [AbsenceNote], to reader: UUID, today: Day, in tx: borrowing Transaction) throws -> [AbsenceNote] {
        guard notes.contains(where: { $0.leavesAt != nil }) else { return notes }
        let rights: GiverRights = try Directory.rights(ofGivers: [reader], in: tx)
        return notes.filter { (note: AbsenceNote) -> Bool in
            let restricted: DayRangeSet = rights.restrictedDays(of: reader, about: note.personID)
            return note.leavesAt == nil || !restricted.includes(today) && !restricted.includes(note.term.from)
        }
    }
}
