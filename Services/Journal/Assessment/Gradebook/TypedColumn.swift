import Foundation
import Kernel
import Web

/// Where the gradebook's script sends what is typed into a column of a lesson that is not open.
struct TypedColumn: Encodable, Sendable, Equatable {
    /// A cell's full text, where the table shows less or something else: a comment, minutes, «осв».
    struct Text: Encodable, Sendable, Equatable {
        let text: String

        /// Returns nil if the cell is shown as it is typed.
        init?(_ cells: LessonCells?, place: Int, shownAs cell: GradebookPage.Cell) {
            guard cells?.attendance != nil || cell.note != nil || cell.isAbsence else { return nil }
            text = cells?.entry(of: place).text ?? ""
            if text == cell.shown { return nil }
        }
    }

    /// The address of the lesson's keypad.
    let keypad: String
    let lessonID: UUID
    /// The position of the work in its lesson.
    let place: Int
    /// Whether the lesson is known to be closed. Each press is checked against its own lesson's lock in any case.
    let isShut: Bool
    /// The most points, if the column takes points.
    let points: Int?

    /// Whether a lesson on `day` is closed, given that the open lesson of the same period is. Only its age can spare it.
    static func isShut(_ day: Day, besideShut open: Day, _ rules: AssessmentRules, today: Day) -> Bool {
        guard let days = rules.lessonDays, LessonLock.hasAged(open, after: days, today: today) else { return true }
        return LessonLock.hasAged(day, after: days, today: today)
    }
}
