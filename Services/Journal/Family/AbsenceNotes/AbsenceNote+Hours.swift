import Foundation
import Postgres

extension AbsenceNote {
    /// Returns the notes with ``hoursOfMove``, each by the bells of its own school.
    /// Sends no statement unless one of them is for a part of the day of a move.
    ///
    /// - Parameter known: a timetable that the caller has read.
    static func withHoursOfMoves(
        _ notes: [AbsenceNote], known: SchoolTimetable? = nil, in transaction: borrowing Transaction
    ) throws -> [AbsenceNote] {
        var timetables: [UUID: SchoolTimetable] = [:]
        if let known { timetables[known.school] = known }
        for note in notes where note.numberedIn != nil && !note.term.isWholeDays && timetables[note.schoolID] == nil {
            if note.isOfOtherSchool { continue }
            timetables[note.schoolID] = try SchoolTimetable.of(school: note.schoolID, in: transaction)
        }
        return notes.map { (note: AbsenceNote) -> AbsenceNote in
            guard let timetable = timetables[note.schoolID] else { return note }
            return note.timed(by: timetable)
        }
    }
}
