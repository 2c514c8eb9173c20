import Kernel
import Tables

/// Recognises the XLSX files that the whole school's grid writes.
enum ExportedGrid {
    static let sheetName: String = "Расписание"
    /// The titles of the first columns of a week by classes.
    static let sides: [String] = ["День", "Урок"]

    /// The line below the heading of a file that is only for reading. The import looks for these exact words, so they are not in `ru.po`.
    static let readingNote: (russian: String, english: String) = (
        "Только для просмотра и печати, не для загрузки.", "Only for reading and printing, not for importing."
    )

    static let refusal: Sentence = Sentence(
        "This file is only for reading: it shows one day, teachers or rooms. Bring the XLSX from «Timetable» → «Week» → «By classes».")

    /// How the headings of the week and of the draft begin, in each language.
    private static let headings: [String] = ["Расписание с ", "Черновик расписания с ", "The timetable from ", "Draft from "]

    /// Whether a sheet shows a day with its substitutions, or has columns of teachers or rooms.
    static func isForReading(_ sheet: Sheet) -> Bool {
        sheet.rows.prefix(5).contains { $0[0] == readingNote.russian || $0[0] == readingNote.english }
    }

    /// Returns a week by classes without its heading. A heading to which somebody has added a class, day, shift or week stays.
    static func withoutHeading(_ sheet: Sheet) -> Sheet {
        let top: [Sheet.Row] = Array(sheet.rows.lazy.filter { !$0.isEmpty }.prefix(2))
        guard sheet.name == sheetName, top.count == 2, top[1].cells.starts(with: sides), top[0].cells.dropFirst().allSatisfy(\.isEmpty),
            headings.contains(where: { top[0][0].hasPrefix($0) }), !HallWords(top[0][0]).isTitle
        else { return sheet }
        return sheet.without(rows: [top[0].number])
    }
}
