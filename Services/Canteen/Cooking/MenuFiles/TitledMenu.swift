import Foundation
import Kernel
import Tables

/// A menu of one day whose date stands only in its title: «Меню на 2 февраля 2027 г.».
enum TitledMenu {
    private static let undated = TableKind(
        "menu",
        MenuLists.menu.columns.map { (column: TableKind.Column) -> TableKind.Column in
            column.key == "date" ? TableKind.Column("date", titles: column.titles, value: .day) : column
        })
    /// The words that mark the following date as the menu's own, unlike a date of approval or the end of a period.
    private static let labels: Set<String> = ["на", "меню", "дата", "день"]
    private static let weekdays = Set(WeekdayName.all.flatMap { [$0.russian, $0.russianAccusative] })

    /// Reads a file of daily menus, dated by a column or by its title, for the command `import-menu`.
    static func rows(_ data: Data, name: String) throws -> NamedRows {
        guard let file = try? TableFile(data, name: name), let list = dated(file) else {
            return try NamedRows(data, name: name, as: MenuLists.menu)
        }
        return NamedRows(try Table(list, as: [MenuLists.menu]))
    }

    /// Returns the file with a date column added, filled from the date in its title.
    ///
    /// - Returns: nil if the file has a date column, names no day, or could cover several days.
    static func dated(_ file: TableFile) -> TableFile? {
        guard let grids = try? file.grids() else { return nil }
        let sheets = grids.filter { !$0.rows.isEmpty }
        guard sheets.count == 1, let sheet = sheets.first else { return nil }
        let titles: [Sheet.Row] = sheet.rows.prefix(20).filter { ownDay(of: $0) != nil }
        guard titles.count == 1, let title = titles.first, let day = ownDay(of: title) else { return nil }
        guard let table = try? Table(file, as: [undated]), table.places["date"] == nil, table.account.more == 0,
            let start = table.rows.first?.line, title.number < start
        else { return nil }
        for row in sheet.rows where row.number >= start {
            let all = words(of: row)
            if !weekdays.isDisjoint(with: all) || all.first == "меню" || all.first == "день" { return nil }
            if days(in: all).contains(where: { $0.day != day }) { return nil }
        }
        var list = [Sheet.Row(number: 0, cells: table.header + ["Дата"])]
        for row in table.rows {
            list.append(Sheet.Row(number: row.line, cells: Array(row.cells.prefix(table.header.count)) + [day.iso]))
        }
        let damage: [(row: Int, why: Sentence)] = table.damage.map { (row: $0.line, why: $0.why) }
        return TableFile(file, rows: list, damage: damage, leftOut: leftOut(of: table, title: title, day: day))
    }

    /// Returns the table's report of unused cells and guesses, without the entries about columns.
    ///
    /// Columns are judged later, when the list is read with the school's own column titles.
    private static func leftOut(of table: Table, title: Sheet.Row, day: Day) -> CellAccount {
        var account = CellAccount()
        let titlePlace = table.place(ofLine: title.number)
        for entry in table.account.unused where entry.place != titlePlace && entry.place.text != "Column «%@»" {
            account.skip(entry.place, cells: [entry.excerpt], why: entry.why)
        }
        let doubts: [Sentence] = table.doubts.map { $0.sentence }
        for guess in table.account.guesses where !doubts.contains(guess) { account.guess(guess) }
        let written = String(title.cells.filter { !$0.isEmpty }.joined(separator: " ").prefix(200))
        account.guess(Sentence("«%@» is read as %@ %@ for the rows that name none.", written, "дата", CellValue.day.shown(day.iso)))
        return account
    }

    private static func ownDay(of row: Sheet.Row) -> Day? {
        let all: [String] = words(of: row).filter { !weekdays.contains($0) }
        let found = days(in: all)
        guard found.count == 1, let only = found.first, only.place > 0, labels.contains(all[only.place - 1]) else { return nil }
        return only.day
    }

    private static func words(of row: Sheet.Row) -> [String] {
        let marks: Set<Character> = [",", ";", ":", "«", "»", "(", ")", "_"]
        let text: String = row.cells.joined(separator: " ").lowercased()
        return text.split(whereSeparator: { $0.isWhitespace || marks.contains($0) }).map { String($0) }
    }

    /// Returns the dates among words, each with its first word's index; numbers and yields (`30/10/15`) are skipped.
    private static func days(in words: [String]) -> [(place: Int, day: Day)] {
        var found: [(place: Int, day: Day)] = []
        for (place, word) in words.enumerated() where word.first?.isNumber == true && !word.contains("/") {
            guard word.count <= 2 || Int(word) == nil else { continue }
            let text: String = word.count <= 2 ? words[place...].prefix(3).joined(separator: " ") : word
            if let written = try? WrittenDay(text) { found.append((place: place, day: written.day)) }
        }
        return found
    }
}
