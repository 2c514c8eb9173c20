import Foundation
import Kernel
import Tables

/// Turns a table with a row for each subject and a column for each class or grade into a list.
///
/// A cell holds hours («3»), those of subgroups («3/3») or of a week and a year («3/102»), and may go on with the teachers' names.
struct CurriculumGrid {
    private struct Header {
        /// The columns of the subject, and of the teacher, subgroup and rooms if the table has them, by their keys in the list.
        var places: [String: Int]
        var classes: [(column: Int, name: String)] = []
        /// The columns of sums and subject areas, which repeat what the others say.
        var redundant: [Int] = []
        var height: Int = 1
    }

    private static let romans: [String] = ["I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI"]
    private static let subjectTitles: Set<String> = ["предмет", "предметы", "предмета", "предметов", "дисциплина", "subject"]
    private static let otherTitles: [(key: String, words: Set<String>)] = [
        ("teacher", ["учитель", "учителя", "фио", "преподаватель", "педагог"]), ("group", ["группа", "подгруппа"]),
        ("rooms", ["кабинет", "кабинеты"]),
    ]
    /// How the rows begin that sum others up or give a limit.
    private static let totals: [String] = [
        "итог", "всего", "максимальн", "предельн", "рекомендуем", "количество", "учебные недели", "часть ", "обязательная часть",
        "недельная",
    ]
    private static let maximumCells: Int = 20_000

    private var rows: [Sheet.Row] = [
        Sheet.Row(number: 0, cells: ["Класс", "Предмет", "Часы", "Учитель", "Подгруппа", "Кабинеты", "Часть плана"])
    ]
    private var damage: [(row: Int, why: Sentence)] = []
    private var account: CellAccount

    /// Returns the list that a file's grids make; nil if it has none.
    static func list(of file: TableFile) throws -> TableFile? {
        var grid: CurriculumGrid = CurriculumGrid(account: file.accountOfGrids)
        for sheet in try file.grids() { try grid.read(sheet) }
        guard grid.rows.count > 1 else { return nil }
        grid.account.guess(Sentence("The table is read as subjects by classes, with weekly hours in its cells."))
        return TableFile(file, rows: grid.rows, damage: grid.damage, leftOut: grid.account)
    }

    private mutating func read(_ sheet: Sheet) throws {
        let spread: [Sheet.Row] = sheet.spread.rows
        guard let start = spread.indices.prefix(20).first(where: { Self.header(spread[$0...]) != nil }) else {
            return account.skip(sheet, why: Sentence("It has no header of this list."))
        }
        damage += sheet.damage
        var used: Set<Sheet.Place> = []
        var header: Header = Header(places: [:])
        var teacher: String = ""
        var part: String = ""
        var index: Int = start
        while index < spread.count {
            if let next = Self.header(spread[index...]) {
                header = next
                teacher = ""
                part = ""
                for row in spread[index...].prefix(next.height) {
                    used.formUnion(row.cells.indices.map { .init(row: row.number, column: $0) })
                }
                index += next.height
                continue
            }
            let row: Sheet.Row = spread[index]
            let written: Sheet.Row = sheet.rows[index]
            index += 1
            var values: [String: String] = header.places.mapValues { row[$0] }
            let subject: String = values["subject"] ?? ""
            let labels: [String] = [subject.foldedLine, values["teacher"]?.foldedLine ?? ""]
            part = Self.part(begunBy: written, header) ?? part
            values["part"] = part
            guard subject.contains(where: \.isLetter), !labels.contains(where: { Self.totals.contains(where: $0.hasPrefix) }) else {
                continue
            }
            if let column = header.places["teacher"], column < header.places["subject"] ?? 0 {
                if row[column].isEmpty, !teacher.isEmpty { account.guess(CurriculumList.teacherAbove) } else { teacher = row[column] }
                values["teacher"] = teacher
            }
            // A merged cell counts once for each class that it covers, in its first row.
            var last: (cell: String, name: String)?
            for (column, name) in header.classes where !written[column].isEmpty || last?.cell == row[column] && last?.name != name {
                add(row[column], of: name, values, line: row.number)
                last = (row[column], name)
            }
            let columns: [Int] = Array(header.places.values) + header.classes.map(\.column) + header.redundant
            used.formUnion(columns.map { .init(row: row.number, column: $0) })
            guard rows.count <= Self.maximumCells else { throw CurriculumList.tooLong }
        }
        account.skipRest(of: sheet, used: used, why: Sentence("It is not the hours of a subject in a class."))
    }

    private mutating func add(_ cell: String, of schoolClass: String, _ values: [String: String], line: Int) {
        guard !cell.allSatisfy({ "-–—".contains($0) }) else { return }
        let figures: Substring = cell.prefix { $0.isNumber || ",./* ".contains($0) }
        var hours: [String] = figures.split(separator: "/").map { $0.trimmingCharacters(in: CharacterSet(charactersIn: "*, ")) }
        var rest: String = cell.dropFirst(figures.count).trimmingCharacters(in: CharacterSet(charactersIn: "()\r\n "))
        if CurriculumItem.halfHours("1" + rest) != nil { rest = "" }
        if hours.count == 2, let year = Int(hours[1]), year > 15 {
            hours.removeLast()
            account.guess(Sentence("A cell such as «3/102» is read as the hours of a week and of a year."))
        }
        if hours.isEmpty || hours.count > 9 || rest.contains(where: \.isNumber) {
            hours = [cell]
            rest = ""
        }
        let teachers: [String] = (rest.isEmpty ? values["teacher"] ?? "" : rest).components(separatedBy: "/")
        if hours.count > 1 { account.guess(Sentence("A cell such as «3/3» is read as the hours of each subgroup.")) }
        for (place, own) in hours.enumerated() {
            let teacher: String = teachers.count == hours.count ? teachers[place] : teachers.joined(separator: "/")
            let group: String = hours.count > 1 ? "\(place + 1)" : values["group"] ?? ""
            let cells: [String?] = [schoolClass, values["subject"], own, teacher, group, values["rooms"], values["part"]]
            rows.append(Sheet.Row(number: line, cells: cells.map { $0 ?? "" }))
        }
    }

    /// Returns the heading «Внеурочная деятельность» if a row has it, and an empty text if the row is a sum or begins another part.
    private static func part(begunBy row: Sheet.Row, _ header: Header) -> String? {
        let hasHours: Bool = header.classes.contains { !row[$0.column].isEmpty }
        let labels: [String] = (0...(header.places["subject"] ?? 0)).map { row[$0].foldedLine }
        if labels.contains(where: { totals.contains(where: $0.hasPrefix) }) { return "" }
        if let heading = labels.dropLast(hasHours ? 1 : 0).first(where: { $0.contains("внеуроч") }) { return heading }
        return header.places["teacher"].map { $0 < labels.count && !row[$0].isEmpty } == true ? "" : nil
    }

    /// Reads a header of up to four rows that begins in the first of these; nil if it names no class.
    private static func header(_ rows: ArraySlice<Sheet.Row>) -> Header? {
        guard let top = rows.first, !top.cells.isEmpty else { return nil }
        let words: [[String]] = top.cells.prefix(6).map { $0.utf8.count < 200 ? $0.foldedWords : [] }
        let titled: Int? = words.lastIndex { $0.count <= 6 && !subjectTitles.isDisjoint(with: $0) }
        let isBare: Bool =
            ["", "класс", "классы"].contains(top[0].folded) && (1...2).allSatisfy { className(top[$0])?.last?.isLetter == true }
        guard let subject = titled ?? (isBare ? 0 : nil) else { return nil }
        var header: Header = Header(places: ["subject": subject])
        for (key, titles) in otherTitles {
            header.places[key] = words.firstIndex { !titles.isDisjoint(with: $0) || $0 == ["ф", "и", "о"] && key == "teacher" }
        }
        header.redundant = words.indices.filter { words[$0].contains { $0.hasPrefix("област") } }
        var names: [Int: String] = [:]
        var dropped: Set<Int> = []
        for (depth, row) in rows.prefix(4).enumerated() {
            guard ["", "класс", "классы", top[subject].folded].contains(row[subject].folded) else { break }
            for column in row.cells.indices where column > subject {
                let cell: String = row[column]
                let above: String? = names[column] ?? names[column - 1].map { String($0.prefix(while: \.isNumber)) }
                if let name = className(cell), names[column] == nil || name.last?.isLetter == true {
                    names[column] = name
                } else if cell.count == 1, cell.allSatisfy(\.isLetter), let above, Int(above) != nil {
                    names[column] = above + cell
                } else if ["всего", "итого"].contains(cell.foldedLine) {
                    header.redundant.append(column)
                } else if isNotWeekly(cell.foldedLine) {
                    dropped.insert(column)
                }
            }
            header.height = depth + 1
        }
        header.classes = names.filter { !dropped.contains($0.key) }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        // The hours of a row such as «Предмет по выбору» must not be taken for grades.
        let grades: [Int] = header.classes.compactMap { Int($0.name) }
        let isRow: Bool = words[subject].contains("выбору") || Set(grades).count < grades.count && grades.first ?? 0 < 5
        return names.isEmpty || isRow ? nil : header
    }

    /// Whether a title is that of a year's hours or of a subject's level.
    private static func isNotWeekly(_ title: String) -> Bool {
        title == "год" || title.hasPrefix("уровень") || (title.contains("в год") || title.contains("за год")) && !title.contains("недел")
    }

    private static func className(_ cell: String) -> String? {
        guard cell.utf8.count < 40 else { return nil }
        if let roman = romans.firstIndex(of: cell.replacing("класс", with: "").trimmingCharacters(in: .whitespaces)) {
            return "\(roman + 1)"
        }
        return ClassName(cell).flatMap { $0.grade > 0 ? $0.compact : nil }
    }
}
