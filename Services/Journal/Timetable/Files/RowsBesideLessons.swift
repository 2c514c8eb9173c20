import Foundation
import Kernel
import Tables

/// The rows of a wall chart that hold no lessons: totals, signatures, footers and the numbers of its columns.
struct RowsBesideLessons {
    /// The sheet without them.
    let chart: Sheet
    private let rows: [Sheet.Row]

    init(_ sheet: Sheet) {
        let listed: [Int] = sheet.rows.indices.filter { !Self.isOne(sheet.rows[$0]) }
        let closing: [Int] = ClosingRows.find(among: listed, of: sheet.rows, merges: sheet.mergesByRow, content: .things).sorted()
        let kept: Set<Int> = Set(listed).subtracting(closing.drop { !Self.signs(sheet.rows[$0]) })
        rows = sheet.rows.indices.filter { !kept.contains($0) }.map { sheet.rows[$0] }
        chart = sheet.without(rows: Set(rows.map(\.number)))
    }

    /// Names the rows, and compares each total with the lessons of the sheet, of a class, of a day or of a class's day.
    func account(lessons: [FoundLesson]) -> CellAccount {
        var account = CellAccount()
        guard !rows.isEmpty else { return account }
        // Groups that are taught side by side make one hour.
        let hours: Set<FoundLesson.Slot> = Set(
            lessons.map { lesson in
                FoundLesson.Slot(
                    schoolClass: lesson.classes.first, group: nil, weekday: lesson.weekday, hour: lesson.hour,
                    weeks: .mask(.everyWeek), shift: lesson.shift)
            })
        var counts: [String: Int] = ["": hours.count]
        for hour in hours {
            let schoolClass: String = hour.schoolClass ?? ""
            let day: Int = hour.weekday ?? 0
            for part in ["\(schoolClass)/", "/\(day)", "\(schoolClass)/\(day)"] { counts[part, default: 0] += 1 }
        }
        let read: [Decimal] = Set(counts.values).sorted().map { Decimal($0) }
        for row in rows {
            guard let total = StatedTotal(row.cells) else {
                account.skip(row: row.number, of: chart.name, cells: row.cells, why: Self.side(row)?.why ?? ClosingRows.why)
                continue
            }
            let beside: [Decimal] = row.cells.dropFirst(total.label + 1).compactMap(Totals.number)
            let stated: [Decimal] = total.number.map { beside.isEmpty ? [$0] : beside } ?? []
            let compared: [(stated: Decimal, read: Decimal)] = stated.map { number in
                (number, read.min { abs($0 - number) < abs($1 - number) } ?? 0)
            }
            account.skipTotal(row: row.number, of: chart.name, cells: row.cells, compared: compared)
        }
        return account
    }

    private static func side(_ row: Sheet.Row) -> SideRow? { SideRow(row.cells) ?? SideRow(section: row.cells) }

    /// Whether a row begins with a caption. Shape alone does not tell: the teachers of the last lessons may have a row of their own.
    private static func signs(_ row: Sheet.Row) -> Bool {
        let first: String = row.cells.first { !$0.isEmpty } ?? ""
        return ClosingRows.isCaption(first) && HallWords(String(first.prefix(while: \.isLetter))).label == nil
    }

    private static func isOne(_ row: Sheet.Row) -> Bool {
        if let total = StatedTotal(row.cells) {
            return row.cells.dropFirst(total.label + 1).allSatisfy { $0.isEmpty || Totals.number(in: $0) != nil }
        }
        guard let side = side(row) else { return false }
        // Beside an empty corner `1 2 3` are lessons or classes.
        if side == .numbering { return row[0] == "1" }
        // A lesson's teacher may stand in a row of its own, and «Утверждаю» beside the title that names the class.
        let text: String = row.cells.map { $0.prefix(300) }.joined(separator: " ")
        let isTeacher: Bool = ["учитель", "преподаватель", "педагог"].contains(text.foldedWords.first ?? "")
        return (!isTeacher || text.contains("___")) && ClassTitle.find(in: text) == nil
    }
}
