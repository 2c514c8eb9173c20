import Kernel
import Tables

/// The one or two rows above a table of marks: which columns have names, and which have marks of what.
struct GridHeader {
    /// The title of a column that has no marks.
    enum Label: Equatable {
        case pupil, subject, schoolClass, ordinal
        /// «Дата» or «Число», which says what stands to the right.
        case days

        init?(_ cell: String) {
            guard !cell.isEmpty, cell.utf8.count < 120, !cell.contains(":") else { return nil }
            let words: [String] = cell.foldedWords
            let line: String = words.joined()
            let first: String = words.starts(with: ["ф", "и"]) ? "фио" : words.first ?? ""
            let isName: Bool =
                ["фио", "фи", "фамилия", "имя", "отчество", "список"].contains(first)
                || ["учени", "учащ", "обучающ"].contains(where: first.hasPrefix)
            if isName, !["учител", "педагог", "родител"].contains(where: line.contains) {
                self = .pupil
            } else if words.count <= 3, line.contains("предмет") || line.contains("дисциплин") {
                self = .subject
            } else if line == "класс" {
                self = .schoolClass
            } else if ["дата", "число", "день", "месяц"].contains(line) {
                self = .days
            } else if cell.hasPrefix("№") || ["пп", "n", "номер"].contains(line) {
                self = .ordinal
            } else {
                return nil
            }
        }
    }

    struct Column: Sendable, Equatable {
        let index: Int
        /// Nil where the column names only a subject.
        var heading: GridHeading?
        var subject: String?
        var work: GridWork?
    }

    /// The indices of its rows in the sheet.
    private(set) var rows: ClosedRange<Int>
    private(set) var columns: [Column] = []
    /// The titles to the left of the marks, by column.
    private(set) var labels: [Int: Label] = [:]
    /// How its dates with slashes are read, where that needs saying.
    private(set) var dayOrder: Sentence?

    /// The beginnings of the titles of columns and rows that sum up marks.
    private static let summaries: [String] = [
        "средн", "ср ", "пропу", "всего", "итог", "кол ", "количество", "качество", "успеваемость", "дата", "примечан",
    ]

    static func isSummary(_ cell: String) -> Bool {
        let line: String = String(cell.prefix(60)).foldedWords.joined(separator: " ") + " "
        return summaries.contains(where: line.hasPrefix)
    }

    /// Reads the header whose lowest row has this index; nil for any other row.
    ///
    /// - Parameter spread: the sheet's rows with the value of each merged range in all its cells.
    init?(at index: Int, of sheet: Sheet, spread: [Sheet.Row], _ subjects: GridSubjects) {
        rows = index...index
        let own: Sheet.Row = sheet.rows[index]
        var row: Sheet.Row = spread[index]
        let isLabelled: Bool = row.cells.prefix(6).contains { Label($0) != nil }
        let first: String = row.cells.first { !$0.isEmpty } ?? ""
        // Most rows begin with a name, or with a number and a name.
        guard isLabelled || row[0].isEmpty || own.cells.count(where: { $0.utf8.count >= 5 }) > 3, !first.isEmpty
        else { return nil }
        let above: [Int] = (max(0, index - 2)..<index).reversed().filter { row.number - spread[$0].number <= 2 }
        let order = DayOrder(settledBy: row.cells)
        dayOrder = order.guess
        let titles: [(day: String, work: GridWork?)] = GridWork.withoutWednesdays(row.cells).map { cell in
            var title: String = order.read(GridCell.withoutZeros(cell))
            // A Russian spreadsheet saves 13.01 that was typed as a number with a comma.
            if isLabelled, title.allSatisfy({ $0.isNumber || $0 == "," }) { title.replace(",", with: ".") }
            return GridWork.split(title: title, isSurelyTitle: isLabelled) ?? (title, nil)
        }
        row = Sheet.Row(number: row.number, cells: titles.map(\.day))
        readDays(row, above: above, of: sheet, spread: spread)
        if columns.isEmpty { readTitles(row, above: above.first.map { ($0, sheet.rows[$0]) }, subjects) }
        guard let start = columns.first?.index, columns.contains(where: { !own[$0.index].isEmpty }) else { return nil }
        for (place, column) in columns.enumerated() where column.index < titles.count {
            columns[place].work = titles[column.index].work
        }
        let left: [String] = row.cells.prefix(start).filter { !$0.isEmpty }
        let written: Int = columns.count { $0.heading != nil && row[$0.index].utf8.count >= 5 }
        let hasMarks: Bool = row.cells.contains { $0.count == 1 && $0 != "№" }
        // Below an empty corner «4.5» is rather two marks than 4 May.
        let isBare: Bool = left.isEmpty && (written > 0 || rows.count > 1 || columns.contains { $0.subject != nil })
        guard left.contains(where: { Label($0) ?? .ordinal != .ordinal }) || isBare || written >= 3 && !hasMarks
        else { return nil }
        for column in 0..<start {
            labels[column] = Label(row[column]).flatMap { $0 == .days ? nil : $0 }
            guard labels[column] == nil, let upper = above.first, sheet.rows[upper][column].count < 40,
                let label = Label(sheet.rows[upper][column]), label != .days,
                !left.contains(where: { Label($0) == label })
            else { continue }
            labels[column] = label
            rows = min(upper, rows.lowerBound)...index
        }
        if columns.allSatisfy({ $0.heading == nil }), !labels.values.contains(.pupil) { return nil }
        // Among days «Итог» is the result of a period that it does not name.
        if columns.contains(where: { $0.heading?.isPart == false }) {
            columns.removeAll { $0.heading == .part(.final, unit: nil) }
        }
    }

    /// The first column that may have marks: behind the last title of names.
    private static func start(of row: Sheet.Row) -> Int {
        (row.cells.prefix(6).lastIndex { Label($0) != nil } ?? 0) + 1
    }

    /// Reads numbers of days below their months, or in a sheet that is named after its month.
    private mutating func readDays(_ row: Sheet.Row, above: [Int], of sheet: Sheet, spread: [Sheet.Row]) {
        let start: Int = Self.start(of: row)
        guard row.cells.dropFirst(start).contains(where: { Int($0) != nil }) else { return }
        let upper: Int? = above.first { sheet.rows[$0].cells.contains { GridHeading.month(in: $0) != nil } }
        var month: (month: Int, year: Int?)? = upper == nil ? GridHeading.month(in: sheet.name) : nil
        var last = 0
        var found: [Column] = []
        for column in 0..<max(row.cells.count, upper.map { sheet.rows[$0].cells.count } ?? 0) {
            let title: String = upper.map { sheet.rows[$0][column] } ?? ""
            if !title.isEmpty, Label(title) == nil {
                month = GridHeading.month(in: title)
                last = 0
            }
            guard column >= start else { continue }
            guard let day = Int(row[column]), let month else {
                let heading: GridHeading? =
                    GridHeading(row[column]) ?? GridHeading(title).flatMap { $0.isPart ? $0 : nil }
                if let heading { found.append(Column(index: column, heading: heading)) }
                continue
            }
            // Where the numbers begin anew without a month, the month above no longer holds.
            last = day < last ? .max : day
            guard last <= 31, day > 0 else { continue }
            let dated: Day? = month.year.flatMap { Day(year: $0, month: month.month, day: day) }
            guard dated != nil || month.year == nil else { continue }
            found.append(Column(index: column, heading: dated.map { .day($0) } ?? .dayOfMonth(day, month: month.month)))
        }
        guard found.contains(where: { Int(row[$0.index]) != nil }) else { return }
        columns = found
        // A title that names the month is read for its subject and class too.
        if let upper, sheet.rows[upper].cells.dropFirst().contains(where: { !$0.isEmpty }) {
            rows = upper...rows.upperBound
        }
    }

    /// Reads whole days and parts of the year, perhaps below their subjects; or else subjects alone.
    private mutating func readTitles(
        _ row: Sheet.Row, above: (index: Int, row: Sheet.Row)?, _ subjects: GridSubjects
    ) {
        let start: Int = Self.start(of: row)
        let places: Range<Int> = start..<max(start, row.cells.count, above?.row.cells.count ?? 0)
        let upper: [String] = places.map { above?.row[$0] ?? "" }
        let hasSubjects: Bool =
            upper.count { subjects.named($0) != nil } * 2 > upper.count { !$0.isEmpty }
            && above?.row.cells.contains { $0.contains(":") } == false
        var headings: [GridHeading?] = places.map { GridHeading(row[$0]) }
        let units: [String] = ["четверт", "период", "триместр", "полугод"]
        let unit: String? = units.first { unit in upper.contains { $0.count < 40 && $0.folded.contains(unit) } }
        if hasSubjects || unit != nil || headings.contains(.part(.year, unit: nil)) {
            for (place, column) in places.enumerated() where headings[place] == nil {
                let number: Int? = GridHeading.ordinal(row[column])
                headings[place] = number.map { .part(.period($0), unit: unit == "период" ? nil : unit?.first) }
                if number != nil, unit != nil, let above { rows = above.index...rows.upperBound }
            }
        }
        // A spreadsheet shows 15.10 that was typed as a number as 15.1.
        let months: [Substring] = places.compactMap { row[$0].split(separator: ".").dropFirst().first }
        if !months.contains(where: { $0.count == 1 && !["1", "9"].contains($0) }) {
            for (place, column) in places.enumerated() where row[column].hasSuffix(".1") {
                guard case .dayOfMonth(let day, _) = headings[place] else { continue }
                headings[place] = .dayOfMonth(day, month: 10)
            }
        }
        if places.contains(where: { subjects.named(row[$0]) != nil }),
            !headings.contains(where: { $0?.isPart == false })
        {
            columns = places.filter { !row[$0].isEmpty && !Self.isSummary(row[$0]) && GridHeading(row[$0]) == nil }
                .map { Column(index: $0, subject: row[$0]) }
            return
        }
        var subject: String?
        for (place, column) in places.enumerated() {
            if hasSubjects, !upper[place].isEmpty { subject = upper[place] }
            let merged: GridHeading? = rows.count > 1 && row[column].isEmpty ? GridHeading(upper[place]) : nil
            guard let heading = headings[place] ?? merged else { continue }
            columns.append(Column(index: column, heading: heading, subject: subject))
        }
        if hasSubjects, !columns.isEmpty, let above { rows = above.index...rows.upperBound }
    }
}
