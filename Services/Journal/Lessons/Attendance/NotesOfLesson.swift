import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The parents' absence notes that cover a lesson, for the teacher who records it (AB-2).
struct NotesOfLesson: Sendable {
    /// Each pupil's note; a confirmed note is preferred to an unconfirmed one.
    let byPupil: [UUID: AbsenceNote]

    /// - Parameter pupils: the pupils of the lesson.
    init(_ key: LessonKey, _ pupils: [ChildRecord], in transaction: borrowing Transaction) throws {
        byPupil = Dictionary(
            try AbsenceNote.standing(of: pupils.map(\.id), from: key.day, to: key.day, in: transaction)
                .filter { $0.term.takesIn(key.number, on: key.day) }.map { ($0.personID, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// Returns the cells, with the reason from a confirmed note added to each absence that has none.
    func explain(_ cells: [UUID: CellEntry]) -> [UUID: CellEntry] {
        Dictionary(
            uniqueKeysWithValues: cells.map { pupil, entry -> (UUID, CellEntry) in
                guard entry.attendance == .absent, entry.reason == nil, let note = byPupil[pupil], note.state == .confirmed else {
                    return (pupil, entry)
                }
                let reason = note.registerReason
                return (pupil, entry.attending(RegisterSign.state(for: reason), reason))
            })
    }
}

extension AbsenceNote {
    /// The sign that the note's reason gives in the register: «б» (ill) or «у/п» (valid reason).
    var registerSign: String { RegisterSign.text(RegisterSign.state(for: registerReason), registerReason) ?? "" }
}
