import Events
import Foundation
import Kernel
import Web

extension GradebookPage {
    /// `ноя`.
    static func month(_ day: Day, _ visit: Visit) -> String {
        String(visit.format.date(day).unicodeScalars.drop { $0 != "\u{A0}" }.dropFirst().prefix(3))
    }

    /// Whether he was there stands with the lesson's first work, beside a mark that he has all the same (MK-3).
    static func cell(_ cells: LessonCells?, place: Int = LessonWork.first, isReleased: Bool = false) -> Cell {
        // Most cells are empty, and most of the others hold one digit.
        if cells == nil, !isReleased { return Cell(text: "", shown: "", isBad: false, isAbsence: false, note: nil) }
        if cells?.attendance == nil, let given = cells?.marks[place]?.given, given.count == 1, given[0].part == 1,
            given[0].value.utf8.count == 1
        {
            let isBad: Bool = MarkValue.hasFailing(given[0].value)
            let value: String = given[0].value
            let comment: String? = given[0].comment
            return Cell(text: value, shown: value, isBad: isBad, isAbsence: false, note: comment, hasComment: comment != nil)
        }
        let mark = cells?.marks[place]
        let owed = cells?.owed[place]
        let attendance = place == LessonWork.first ? cells?.attendance : nil
        let given = mark?.value ?? owed?.sign
        let released = isReleased && place == LessonWork.first && given == nil ? Release.sign : nil
        let sign = attendance.flatMap { RegisterSign.text($0.state, $0.reason) } ?? released
        let words = attendance?.state == .late && given != nil ? [given] : [sign, given]
        let shown = words.compactMap(\.self).joined(separator: " ")
        return Cell(
            text: MarkValue.plain(shown), shown: shown, isBad: mark.map { MarkValue.hasFailing($0.value) } ?? false,
            isAbsence: mark == nil && words.contains { $0 != nil }, note: mark?.comment ?? owed?.due?.short,
            hasComment: mark?.comment != nil)
    }
}
