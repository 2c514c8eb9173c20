import Foundation
import Kernel
import Postgres

extension AbsenceNote {
    /// Whether a class teacher wrote the note herself. A parent who corrects it makes it his own.
    package var isByTeacher: Bool { confirmedBy == writtenBy }

    package var isForOneWholeDay: Bool { term.isWholeDays && term.from == term.until }

    /// Whether it is a teacher's record of one whole day, which a class teacher may undo (BS-4).
    package var isTeachersRecordOfDay: Bool { isByTeacher && isForOneWholeDay }

    /// Returns the pupils' notes that hold for the whole of a day.
    package static func coveringWhole(_ day: Day, of pupils: [UUID], in tx: borrowing Transaction) throws -> [AbsenceNote] {
        try standing(of: pupils, from: day, to: day, in: tx).filter { $0.term.isWholeDays && $0.term.takesIn(day) }
    }
}
