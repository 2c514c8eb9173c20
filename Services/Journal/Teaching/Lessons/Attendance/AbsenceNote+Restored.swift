import Directory
import Foundation
import Kernel
import Messaging
import Postgres

extension AbsenceNote {
    /// The note as it was after it had been withdrawn, shortened or moved.
    private struct Cut: Decodable {
        let isWithdrawn: Bool
        let from: Day
        let until: Day
        let firstLesson: Int?
        let lastLesson: Int?
        let leavesAt: TimeOfDay?
        let by: UUID

        /// Returns what both it and a term cover; nil if that is nothing.
        func part(of term: AbsenceTerm) -> AbsenceTerm? {
            let first: Int? = [firstLesson, term.firstLesson].compactMap(\.self).max()
            let last: Int? = [lastLesson, term.lastLesson].compactMap(\.self).min()
            let part: AbsenceTerm = AbsenceTerm(
                from: max(from, term.from), until: min(until, term.until), firstLesson: first, lastLesson: last)
            return isWithdrawn || part.from > part.until || first ?? .min > last ?? .max ? nil : part
        }
    }

    /// Leaves of a restored note only what it still covered in the replaced data.
    package static func cut(by act: ProtectiveAct, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let cut: Cut = try act.details(as: Cut.self)
        guard let note: AbsenceNote = try locked(act.subjectID(), of: act.person(), in: tx), !note.isWithdrawn else { return }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx)
        guard let term: AbsenceTerm = cut.part(of: note.term) else {
            return try note.withdraw(by: cut.by, timetable, at: act.at, in: tx, outbox: outbox)
        }
        var rest: AbsenceNote = note
        rest.term = term
        rest.leavesAt = note.leavesAt.map { max($0, cut.leavesAt ?? $0) }
        rest.recordedUntil = note.recordedUntil.map { min($0, term.until) }
        guard rest != note else { return }
        rest.version += 1
        try rest.save(timetable, in: tx, outbox: outbox)
        try GiveReason.takeBack(of: note, in: tx, outbox: outbox)
    }
}
