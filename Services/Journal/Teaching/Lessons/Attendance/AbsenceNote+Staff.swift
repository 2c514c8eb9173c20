import Directory
import Foundation
import Kernel
import Postgres

extension AbsenceNote {
    /// Whether staff wrote the note. A parent who corrects it makes it his own.
    package var isByTeacher: Bool { confirmedBy == writtenBy }

    /// Whether the note overlaps an earlier absence of whole days, or begins on the next day for the same reason.
    func continues(_ earlier: AbsenceNote) -> Bool {
        earlier.term.isWholeDays && term.from <= earlier.term.until + (reason == earlier.reason ? 1 : 0)
    }

    /// Returns the school's notes about pupils whom an order will move into a class, if they reach into their days there.
    package static func ofComingPupils(of record: ClassRecord, from day: Day, in tx: borrowing Transaction) throws -> [AbsenceNote] {
        let stays: [ClassStay] = try Directory.stays(inClasses: [record.id], includingComing: true, in: tx).filter(\.isComing)
        return try standing(of: stays.map(\.personID), from: day, to: day + ClassToday.ahead, in: tx).filter { note in
            note.schoolID == record.schoolID && stays.contains { $0.personID == note.personID && $0.includes(note.term.until) }
        }
    }

    /// Returns the notes that a reader may know. A parent who may not take the child, today or then, learns no other
    /// person's note for a part of a day, because it says when the child is on his way.
    static func known(_ notes: [AbsenceNote], to reader: UUID, today: Day, in tx: borrowing Transaction) throws -> [AbsenceNote] {
        func isOpen(_ note: AbsenceNote) -> Bool { note.term.isWholeDays || note.writtenBy == reader }
        guard !notes.allSatisfy(isOpen) else { return notes }
        let rights: GiverRights = try Directory.rights(ofGivers: [reader], in: tx)
        return notes.filter { (note: AbsenceNote) -> Bool in
            let restricted: DayRangeSet = rights.restrictedDays(of: reader, about: note.personID)
            return isOpen(note) || !restricted.includes(today) && !restricted.includes(note.term.from)
        }
    }
}
