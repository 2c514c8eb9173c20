import Foundation
import Kernel
import Tables

/// One sheet of a federal form: its dishes, and a report of the cells that were not used.
struct FederalSheet {
    private let sheet: Sheet
    /// The sheet's name for messages; empty if the file has only one sheet.
    private let name: String
    let header: FederalHeader
    /// The rows that only name a day or a week, by their index.
    private var titles: [Int: CycleTitle] = [:]
    private(set) var isCycle = false
    /// The dishes read; in a daily menu all are on day 1.
    private(set) var dishes: [CycleDish] = []
    private(set) var date: Day?
    private(set) var bad: [(line: ImportMenu.BadLine, dish: String)] = []
    private(set) var account = CellAccount()
    private var used: Set<Sheet.Place> = []
    /// The latest week, day, shift and meal read, by field key; they apply to the rows below.
    private var last: [String: String] = [:]

    private var places: [String: Int] { header.places }

    /// The days named by the sheet's name and by its title rows.
    var titledDays: [WrittenCycleDay] {
        (titles.values + [CycleTitle(sheet.name)].compactMap(\.self)).compactMap { $0.day.flatMap { WrittenCycleDay(day: $0, week: nil) } }
    }

    /// The numbers of the cycle's days that this sheet would fill if read alone.
    var numbers: Set<Int> {
        var unheard = CellAccount()
        return Set(WrittenCycleDay.numbers(of: dishes.map(\.day), noting: &unheard).compactMap(\.self))
    }

    init?(_ sheet: Sheet, said: [String: String], isOneOfSeveral: Bool) {
        guard let header = FederalHeader(of: sheet, said: said) else { return nil }
        (self.sheet, name, self.header) = (sheet, isOneOfSeveral ? sheet.name : "", header)
        for (index, row) in sheet.rows.enumerated() where row.cells.count(where: { !$0.isEmpty }) <= 4 {
            let isInOwnColumn = ["week", "day_no"].contains { Self.understands(cell($0, row), as: $0) }
            if index < header.rows.lowerBound || !isInOwnColumn { titles[index] = CycleTitle(row.cells.joined(separator: " ")) }
        }
    }

    /// - Parameter titlesMakeCycle: whether the titles of the file name several days.
    mutating func read(titlesMakeCycle: Bool) {
        let heading = sheet.rows[..<header.rows.lowerBound]
        let isDated = places["date"] != nil || heading.contains { Self.date(in: $0) != nil }
        isCycle = places["day_no"] != nil || titlesMakeCycle && !isDated && !titledDays.isEmpty
        if isCycle, let title = CycleTitle(sheet.name) { begin(title) }
        for (index, row) in heading.enumerated() where !readTitle(at: index) { readHeading(row) }
        skipOtherColumns()
        readRows()
        bad += sheet.damage.map { (ImportMenu.BadLine(line: $0.row, why: $0.why), "") }
        account.skipRest(of: sheet, used: used, why: Sentence("It belongs to no dish."))
        for doubt in header.doubts { account.guess(doubt) }
        if sheet.rows.contains(where: \.isHidden) { account.guess(Sentence("Hidden rows are read too.")) }
    }

    private func cell(_ key: String, _ row: Sheet.Row) -> String { places[key].map { row[$0] } ?? "" }

    private mutating func use(_ columns: some Sequence<Int>, of row: Sheet.Row) {
        used.formUnion(columns.filter { !row[$0].isEmpty }.map { Sheet.Place(row: row.number, column: $0) })
    }

    private static func understands(_ cell: String, as key: String) -> Bool {
        switch key {
        case "week": WrittenCycleDay.week(cell) != nil
        case "day_no": WrittenCycleDay(day: cell, week: nil) != nil
        default: key == "meal" && WrittenMeal(cell) != nil
        }
    }

    // MARK: Above the dishes

    /// Returns the date in or after a row's label cell («День», «Дата», «Меню на»), and the columns of both.
    private static func date(in row: Sheet.Row) -> (day: Day, columns: [Int])? {
        let filled = row.cells.indices.filter { !row[$0].isEmpty }
        guard let label = filled.first(where: { cell in ["день", "дата", "меню на"].contains { row[cell].lowercased().hasPrefix($0) } })
        else { return nil }
        if let day = try? WrittenDay(String(row[label].drop { !$0.isNumber })).day { return (day, [label]) }
        guard let next = filled.first(where: { $0 > label }), row[next].count > 4 else { return nil }
        return (try? WrittenDay(row[next]).day).map { ($0, [label, next]) }
    }

    private mutating func readHeading(_ row: Sheet.Row) {
        let found = isCycle || date != nil ? nil : Self.date(in: row)
        date = date ?? found?.day
        let rest = row.cells.indices.filter { found?.columns.contains($0) != true }.map { row[$0] }
        account.skip(row: row.number, of: name, cells: rest, why: Sentence("It stands above the names of the columns."))
        use(row.cells.indices, of: row)
    }

    private mutating func begin(_ title: CycleTitle) {
        if let week = title.week { last["week"] = "\(week)" }
        if let day = title.day { last["day_no"] = day }
    }

    /// - Returns: whether the row names the day or the week of the rows below it.
    private mutating func readTitle(at index: Int) -> Bool {
        guard isCycle, let title = titles[index] else { return false }
        begin(title)
        use(sheet.rows[index].cells.indices, of: sheet.rows[index])
        return true
    }

    private mutating func skipOtherColumns() {
        for row in sheet.rows[header.rows] { use(header.titles.indices.filter { !header.titles[$0].isEmpty }, of: row) }
        let others = header.titles.indices.filter { !header.titles[$0].isEmpty && !places.values.contains($0) }
        var values: [Int: [String]] = [:]
        for (index, row) in sheet.rows.enumerated().dropFirst(header.rows.upperBound + 1) where titles[index] == nil {
            let filled = others.prefix { $0 < row.cells.count }.filter { !row[$0].isEmpty }
            for column in filled { values[column, default: []].append(row[column]) }
            use(filled, of: row)
        }
        for column in others {
            let why = header.reasons[column] ?? CellAccount.unknownColumn
            account.skip(column: header.titles[column], at: column, values: values[column] ?? ["—"], why: why)
        }
    }

    // MARK: The dishes

    private mutating func readRows() {
        var sums: MenuSums = MenuSums()
        var blanks: [String] = []
        // The meals above a repeated header: in a day's menu one of them again begins another menu.
        var seen: Set<MealKind> = []
        var finished: Set<MealKind> = []
        let top = sheet.rows[header.rows.lowerBound]
        let closing: Set<Int> = skipClosingRows()
        let order: DayOrder = DayOrder(settledBy: sheet.rows.map { cell("date", $0) })
        if let guess = order.guess { account.guess(guess) }
        for (index, row) in sheet.rows.enumerated().dropFirst(header.rows.upperBound + 1) where !readTitle(at: index) {
            guard titles[index] == nil, !closing.contains(index) else { continue }
            let dish = cell("dish", row)
            let meal = cell("meal", row)
            if dish == cell("dish", top), meal == cell("meal", top) {
                finished = seen
                use(places.values, of: row)
                continue
            }
            let labels = dish.isEmpty ? ["week", "day_no", "meal", "section"].map { cell($0, row) } : [dish]
            if skipsAsNoDish(row, labels: labels, sums: &sums) { continue }
            if !meal.isEmpty { sums.beginPart() }
            if !isCycle {
                let named = places["date"] == nil ? Self.date(in: row)?.day : try? WrittenDay(order.read(cell("date", row))).day
                if named != nil && date != nil && named != date || WrittenMeal(meal).map({ finished.contains($0.kind) }) == true {
                    skipMenu(from: index)
                    break
                }
                if let named, let column = places["date"] {
                    date = named
                    use([column], of: row)
                }
            }
            readBlock(row)
            if row.cells.count(where: { !$0.isEmpty }) == 1, WrittenMeal(dish) != nil {
                last["meal"] = dish
                use(row.cells.indices, of: row)
            } else if !dish.isEmpty {
                do {
                    seen.insert(try readDish(row))
                    sums.add { cell($0, row) }
                } catch { bad.append((error, dish)) }
                use(places.filter { $0.key != "date" }.values, of: row)
            } else if let column = places["section"], FoodSection.usual.contains(row[column]) {
                blanks.append("\(row.number)")
                use([column], of: row)
            }
        }
        let place = name.isEmpty ? Sentence("Rows") : Sentence("Sheet «%@»", name)
        account.skip(place, cells: blanks, why: Sentence("These rows name a section and no dish."))
    }

    /// Names the last rows that have words in the column of dishes and lack what dishes have, and returns their indices.
    private mutating func skipClosingRows() -> Set<Int> {
        let listed: [Int] = sheet.rows.indices.dropFirst(header.rows.upperBound + 1).filter { index in
            let dish: String = cell("dish", sheet.rows[index])
            return !dish.isEmpty && titles[index] == nil && !Totals.isLabel(dish) && WrittenMeal(dish) == nil
                && SideRow(sheet.rows[index].cells) == nil
        }
        let closing: Set<Int> = ClosingRows.find(among: listed, of: sheet.rows, merges: sheet.mergesByRow, content: .things)
        for row in closing.sorted().map({ sheet.rows[$0] }) {
            account.skip(row: row.number, of: name, cells: row.cells, why: ClosingRows.why)
            use(row.cells.indices, of: row)
        }
        return closing
    }

    /// Names a total, a signature, a footer or the numbers of the columns; a total is compared with the dishes.
    ///
    /// - Parameter labels: the cells in which a total may have its words.
    /// - Returns: whether the row is one of these.
    private mutating func skipsAsNoDish(_ row: Sheet.Row, labels: [String], sums: inout MenuSums) -> Bool {
        let price: Decimal? = Totals.number(in: cell("price_rub", row))
        let side: SideRow? = SideRow(row.cells) ?? SideRow(section: row.cells)
        if let label = labels.first(where: Totals.isLabel) {
            let compared: [ComparedTotal] = Totals.isPart(label) ? [] : sums.compare { cell($0, row) }
            account.skipTotal(row: row.number, of: name, cells: row.cells, figures: compared)
            sums.beginPart()
        } else if let side, side == .numbering || price == nil {
            account.skip(row: row.number, of: name, cells: row.cells, why: side.why)
        } else {
            return false
        }
        use(row.cells.indices, of: row)
        return true
    }

    private mutating func skipMenu(from index: Int) {
        let rest = sheet.rows[index...]
        account.skip(
            Sentence("Rows from %@ on", "\(sheet.rows[index].number)"), cells: rest.lazy.flatMap(\.cells),
            why: Sentence("Another day's menu begins here. Bring it as a file of its own, or several days under «Load menus»."))
        for row in rest { use(row.cells.indices, of: row) }
    }

    /// Remembers a row's week, day, shift and meal for the rows below.
    ///
    /// The blank form repeats week and day by formulas; a formula without a value keeps the previous one.
    private mutating func readBlock(_ row: Sheet.Row) {
        for key in ["week", "day_no", "shift", "meal"] {
            guard let column = places[key], !row[column].isEmpty else { continue }
            let cell = row[column]
            if key != "meal", Sheet.fault(of: cell) != nil {
                account.guess(Sentence("Where the week or the day is a formula without a value, the one above it holds."))
                use([column], of: row)
                continue
            }
            last[key] = cell
            if Self.understands(cell, as: key) { use([column], of: row) }
        }
    }

    /// Reads a row's dish into `dishes` and returns the kind of its meal.
    private mutating func readDish(_ row: Sheet.Row) throws(ImportMenu.BadLine) -> MealKind {
        func refusal(_ why: Sentence) -> ImportMenu.BadLine { ImportMenu.BadLine(line: row.number, why: why) }
        if let fault = Sheet.fault(of: cell("dish", row)) { throw refusal(fault) }
        let week = last["week"].flatMap(WrittenCycleDay.week)
        if isCycle, week == nil, let cell = last["week"] { throw refusal(WrittenCycleDay.refusal(ofWeek: cell)) }
        guard let day = WrittenCycleDay(day: last["day_no"] ?? "1", week: isCycle ? week : nil) else {
            throw refusal(WrittenCycleDay.refusal(ofDay: last["day_no"] ?? ""))
        }
        if isCycle, last["day_no"] == nil { account.guess(Sentence("The first dishes name no day and are read as Monday's.")) }
        guard let meal = WrittenMeal(last["meal"] ?? "") else { throw refusal(WrittenMeal.refusal(of: last["meal"] ?? "")) }
        let places = places
        var dish = DraftDish(cells: { key in places[key].map { row[$0] } ?? "" }, row: row.number, of: name, noting: &account)
        if let why = dish.take(price: cell("price_rub", row), isNumber: true, row: row.number, of: name, noting: &account) {
            throw refusal(why)
        }
        if places["allergens"] == nil { dish.allergens = nil }
        let shift = try CycleDish.shift(last["shift"] ?? "", of: meal, line: row.number)
        dishes.append(CycleDish(line: row.number, day: day, meal: meal.kind, shift: shift, dish: dish))
        return meal.kind
    }
}
