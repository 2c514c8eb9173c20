import Foundation
import Kernel
import Tables

/// One table of subjects by classes in a file: a header with its rows. A sheet may have several.
struct HoursTable {
    /// A row below the header, with the cells that it has of its own.
    struct Row {
        let written: Sheet.Row
        /// The row with the value of each merged range in all of its cells.
        let spread: Sheet.Row
        let merges: [Sheet.Merge]
    }

    private static let maximumCount: Int = 300

    /// Tells it from the file's other tables.
    let id: String
    let sheet: Int
    let header: HoursHeader
    /// The text right above it, or the name of its sheet.
    let caption: String
    /// The rows of its header, also where that is repeated.
    private(set) var headerRows: [Sheet.Row]
    private(set) var rows: [Row] = []

    /// The sheets without a header in which it goes on.
    private(set) var furtherSheets: [Int] = []

    var line: Int { headerRows.first?.number ?? 0 }

    /// Finds the tables of a file's sheets.
    ///
    /// - Parameter isDocument: whether the sheets are the tables of a text, where a page's end may split one.
    static func all(in sheets: [Sheet], isDocument: Bool) throws -> [HoursTable] {
        var found: [HoursTable] = []
        for (place, sheet) in sheets.enumerated() {
            let own: [HoursTable] = try all(in: sheet, at: place)
            if isDocument, own.isEmpty, let last = found.last, (last.furtherSheets.last ?? last.sheet) == place - 1 {
                found[found.count - 1].goOn(in: sheet, at: place)
            }
            found += own
        }
        return found.filter { !$0.rows.isEmpty }
    }

    /// Takes the rows of a table that has neither caption nor header, and lacks only some columns before the subject.
    private mutating func goOn(in sheet: Sheet, at place: Int) {
        let width: Int = (headerRows + rows.map(\.spread)).map(\.cells.count).max() ?? 0
        let shift: Int = width - (sheet.rows.map(\.cells.count).max() ?? 0)
        guard (0...header.subject).contains(shift), let first = sheet.rows.first,
            header.columns.contains(where: { HoursCell(first[$0.index - shift])?.hours.isEmpty == false })
        else { return }
        let offset: Int = rows.last?.written.number ?? line
        rows += sheet.rows.map { row in
            let moved: Sheet.Row = Sheet.Row(number: offset + row.number, cells: repeatElement("", count: shift) + row.cells)
            return Row(written: moved, spread: moved, merges: [])
        }
        furtherSheets.append(place)
    }

    /// Finds the tables of a sheet. One that goes on below its repeated header stays one table.
    private static func all(in sheet: Sheet, at place: Int) throws -> [HoursTable] {
        let spread: [Sheet.Row] = sheet.spread.rows
        let merges: [Int: [Sheet.Merge]] = sheet.mergesByRow
        var found: [HoursTable] = []
        var current: HoursHeader?
        var index: Int = 0
        while index < spread.count {
            if let header = HoursHeader(spread[index...], below: current) {
                guard found.count < maximumCount else { throw CurriculumList.tooLong }
                let above: [String] = index > 0 ? sheet.rows[index - 1].cells.filter { !$0.isEmpty } : []
                let caption: String = above.count == 1 ? above[0] : found.isEmpty ? sheet.name : ""
                found.append(
                    HoursTable(
                        id: "\(place)-\(spread[index].number)", sheet: place, header: header, caption: String(caption.prefix(300)),
                        headerRows: Array(spread[index...].prefix(header.height))))
                current = header
                index += header.height
                continue
            }
            let row: Sheet.Row = sheet.rows[index]
            if let header = current, HoursHeader.isPlainTitle(row[header.subject]),
                header.columns.contains(where: { row[$0.index].contains(where: \.isLetter) })
            {
                // A table of another kind begins.
                current = nil
            }
            if current != nil { found[found.count - 1].rows.append(Row(written: row, spread: spread[index], merges: merges[index] ?? [])) }
            index += 1
        }
        return found.reduce(into: []) { joined, table in
            guard joined.last?.goesOn(in: table) == true else { return joined.append(table) }
            joined[joined.count - 1].headerRows += table.headerRows
            joined[joined.count - 1].rows += table.rows
        }
    }

    /// The title of a row: its subject, or else the nearest text before that.
    func title(of row: Row) -> String {
        (0...header.subject).reversed().lazy.map { row.spread[$0] }.first { $0.contains(where: \.isLetter) } ?? ""
    }

    /// Whether its caption makes all of it «внеурочная деятельность».
    var isExtracurricular: Bool {
        let words: [String] = caption.foldedWords
        return words.count <= 16 && !words.contains("и") && words.prefix(4).contains { $0.hasPrefix("внеуроч") }
    }

    /// The columns that can be read. That of a year's hours is none, and shows by its title or by its figures.
    var weeklyColumns: [HoursHeader.Column] {
        let subjects: [Row] = subjectRows
        let weekly: [HoursHeader.Column] = header.columns.filter { column in
            let cells: [HoursCell] = subjects.compactMap { HoursCell($0.written[column.index]) }.filter { $0.perPupil > 0 }
            return !column.isOfYear && cells.count(where: \.isBeyondWeek) * 2 <= cells.count
        }
        guard subjects.contains(where: { row in weekly.contains { HoursCell(row.written[$0.index]) != nil } }) else { return [] }
        // The only column of a class in a weekly table is read whatever it holds, so that its mistakes are named.
        return header.columns.filter { column in weekly.contains(column) || !column.isOfYear && !weekly.contains(where: column.overlaps) }
    }

    /// Whether it seems to hold something else than hours: forms or numbers of tests, or the pages of a table of contents.
    var isDoubtful: Bool {
        let subjects: [Row] = subjectRows
        let cells: [HoursCell] = subjects.flatMap { row in header.columns.compactMap { HoursCell(row.written[$0.index]) } }
        let titles: String = (header.columns.map(\.title) + [caption]).joined(separator: " ").folded
        if cells.count(where: \.hours.isEmpty) * 2 > cells.count { return true }
        if ["контрольн", "оценочн", "аттестаци", "содержание", "оглавление"].contains(where: { titles.contains($0) }) {
            return !titles.contains("час") && !titles.contains("учебный план")
        }
        guard header.columns.count == 1, let page = Double(header.columns[0].title), cells.count > 2 else { return false }
        return zip([page] + cells.map(\.perPupil), cells).allSatisfy { $0 <= $1.perPupil }
    }

    /// The higher, the likelier it is the curriculum: by its titles, and by how near its hours are to a week's.
    var likelihood: Int {
        let titles: String = (header.columns.map(\.title) + [caption]).joined(separator: " ").folded
        let subjects: [Row] = subjectRows
        let sums: [Double] = header.columns.map { column in subjects.reduce(0) { $0 + (HoursCell($1.written[column.index])?.perPupil ?? 0) }
        }
        let signs: [Bool] = [
            titles.contains("недел"), titles.contains("план"), rows.contains { HoursLabel(title(of: $0)) == .total },
            sums.contains { (18...40).contains($0) }, !isExtracurricular, !isExtracurricular,
        ]
        return signs.count { $0 }
    }

    /// Whether both tables give the same kind of hours to one class.
    func competes(with other: HoursTable) -> Bool {
        isExtracurricular == other.isExtracurricular && header.columns.contains { other.header.columns.contains(where: $0.overlaps) }
    }

    private var subjectRows: [Row] { rows.filter { HoursLabel(title(of: $0)) == .subject } }

    private var subjects: Set<[String]> {
        Set(subjectRows.map { row in [row.spread[header.subject].foldedLine, header.places["teacher"].map { row.spread[$0] } ?? ""] })
    }

    private func goesOn(in next: HoursTable) -> Bool {
        guard next.header == header, next.weeklyColumns == weeklyColumns else { return false }
        if next.caption.isEmpty { return next.subjects.isDisjoint(with: subjects) }
        return HoursLabel(next.caption) == .ownPart || next.caption.folded.hasPrefix("продолжение")
    }
}
