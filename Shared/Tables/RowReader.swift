import Kernel

/// Turns the rows below the headers of a file into values, and accounts for every filled cell that becomes none.
struct RowReader {
    let kind: TableKind
    let isText: Bool
    var account: CellAccount
    /// Whether people wrote the rows, so that the last ones may be no data.
    var mayBeSigned: Bool = true
    /// The columns of all headers of the file together: those of the first, then what later ones add.
    private(set) var header: [String] = []
    private(set) var places: [String: Int] = [:]
    private(set) var rows: [Table.Row] = []
    private(set) var damage: [Table.Damage] = []
    /// Rows that sum up the others.
    private(set) var totals: [Table.Row] = []
    private(set) var headings: [Table.Heading] = []
    private(set) var doubts: [Table.Doubt] = []
    private(set) var sheets: [Table.SheetPart] = []

    /// The first values of each unused column and the reason, by its index in ``header``.
    private var unused: [Int: (values: [String], why: Sentence)] = [:]
    /// The first values of cells that have no title above them, by their column in the sheet.
    private var beside: [Int: [String]] = [:]
    private var classHalves: Set<Int> = []
    private var running: RunningTotals
    private var announced: AnnouncedTotals = AnnouncedTotals()
    /// How many rows had been read when the current sheet or class began.
    private var rowsBeforeBlock: Int = 0
    private var hidden: [Int] = []
    private var lastLine = 0
    /// The size budget, spent anew because a row also takes values from titles and from the rows above it.
    private var budget: TableBudget
    /// How many more repeated headers may be read; each costs as much as many rows.
    private var headersLeft: Int
    /// The unrecognized columns: each one's index and the lower-case title by which its values can be asked for.
    private var ownNames: [(place: Int, name: String)] = []
    /// The values that block titles set for the rows below them, by column key.
    private var block: [String: String] = [:]
    /// The guess to report about a block title once a row takes its value, by column key.
    private var blockGuesses: [String: Sentence] = [:]
    /// Why the rows below a title that was not understood have no class.
    private var lostClass: Sentence?

    init(kind: TableKind, isText: Bool, account: CellAccount, within budget: TableBudget) {
        self.budget = budget
        headersLeft = budget.rows / 20
        self.kind = kind
        running = RunningTotals(kind)
        self.isText = isText
        self.account = account
    }

    static let emptyColumn = Sentence("It is empty in the rows of the list.")

    static func mergedAcross(_ first: String, _ second: String) -> Sentence {
        Sentence("One merged cell stands below both «%@» and «%@»: give each its own.", first, second)
    }

    mutating func read(_ sheet: Sheet, _ fit: HeaderSearch.Fit, isOneOfSeveral: Bool) throws(FileRefused) {
        let offset = sheets.isEmpty ? 0 : (lastLine / 1000 + 1) * 1000
        let name = isOneOfSeveral ? sheet.name : ""
        sheets.append(Table.SheetPart(name: sheet.name, offset: offset))
        lastLine = offset + (sheet.rows.last?.number ?? 0)
        if offset > 0 {
            account.guess(
                Sentence("The sheet «%@» is read too. Where a message names no sheet, its rows are counted from %@.", name, "\(offset + 1)")
            )
        }
        if sheet.isHidden { account.guess(Sentence("The sheet «%@» is read although it is hidden: no other has the list.", sheet.name)) }
        (block, blockGuesses, lostClass) = ([:], [:], nil)
        running.beginPart()
        var shape = try adopt(fit.header, in: sheet)
        let above = sheet.rows.prefix(fit.header.rows.lowerBound)
        rowsBeforeBlock = rows.count
        for row in above { announce(row, of: name) }
        let titleRow = fit.schoolClass?.row ?? beginGrades(above: above, sheet: sheet.name)
        for (index, row) in above.enumerated() where kind.readsHeadings {
            keep(heading: row, line: offset + row.number, namesClass: index == titleRow, isAboveHeader: true)
        }
        for (index, row) in above.enumerated() where index != titleRow && !kind.readsHeadings {
            account.skip(row: row.number, of: name, cells: row.cells, why: Sentence("It stands above the names of the columns."))
        }
        if let (schoolClass, row) = fit.schoolClass, let key = kind.blockClass?.key {
            begin([key: schoolClass.compact], title: row.map { sheet.rows[$0].cells } ?? [sheet.name])
        }
        let spread = sheet.spread
        let merges = sheet.mergesByRow
        while true {
            let (roles, next) = shape.part(of: sheet, merges: merges, mayBeSigned: mayBeSigned)
            try read(roles, of: sheet, named: name, spread: spread, merges, shape)
            guard let next else { break }
            headersLeft -= 1
            guard headersLeft >= 0 else { throw TableLimits.tooComplex }
            if next.titles == shape.layout.header.titles { shape.move(to: next) } else { shape = try adopt(next, in: sheet) }
            running.beginPart()
        }
        announced.reach(.sheet, with: running)
        damage += sheet.damage.map { Table.Damage(line: offset + $0.row, why: $0.why, cells: []) }
    }

    /// Reads the rows between a header and the next one.
    private mutating func read(
        _ roles: [RowShape.Role], of sheet: Sheet, named name: String, spread: Sheet, _ merges: [Int: [Sheet.Merge]], _ shape: RowShape
    ) throws(FileRefused) {
        var last: [String: String] = [:]
        for (index, role) in zip(shape.start..., roles) {
            let row = sheet.rows[index]
            let line = (sheets.last?.offset ?? 0) + row.number
            defer { if !role.isRow { running.beginPart() } }
            if !role.isRow { announced.reach(.part, with: running) }
            switch role {
            case .passed(let why):
                account.skip(row: row.number, of: name, cells: row.cells, why: why)
            case .total(let label):
                try budget.spend(cells: header.count)
                totals.append(values(of: shape.arranged(row.cells, width: header.count), line: line))
                let isAbove: Bool = rows.count == rowsBeforeBlock
                if isAbove { announced.add(row: row.number, of: name, after: running) { $0.compare(row.cells, label: label, in: shape) } }
                let compared = isAbove ? [] : running.compare(row.cells, label: label, in: shape)
                account.skipTotal(row: row.number, of: name, cells: row.cells, figures: compared)
            case .title(let values):
                if let key = kind.blockClass?.key, values[key] != nil {
                    announced.reach(.block, with: running)
                    rowsBeforeBlock = rows.count
                    announce(row, of: name)
                }
                begin(values, title: row.cells)
                for key in values.keys { last[key] = nil }
                keep(heading: row, line: line, namesClass: true)
            case .heading where kind.readsHeadings:
                keep(heading: row, line: line, namesClass: false)
            case .heading:
                loseClass(below: row)
                if let key = kind.grades?.key { block[key] = nil }
                last = [:]
                account.skip(row: row.number, of: name, cells: row.cells, why: Sentence("It is a heading that was not understood."))
            case .row(let mayBeTitle):
                if mayBeTitle, !kind.readsHeadings { loseClass(below: row) }
                if row.isHidden { hidden.append(line) }
                try take(row, spread: spread.rows[index], merges[index] ?? [], line: line, shape, last: &last)
            }
        }
    }

    /// Notes the total or the number of people that a title states for the rows below it.
    private mutating func announce(_ row: Sheet.Row, of sheet: String) {
        let listsPeople: Bool = kind.content == .people
        if let total = StatedTotal(row.cells) {
            // The number of diners above a menu does not count its dishes.
            guard listsPeople || !Totals.countsPeople(row[total.label]) else { return }
            announced.add(row: row.number, of: sheet, after: running) { $0.compare(row.cells, label: total.label, in: nil) }
        } else if listsPeople, let stated = StatedTotal.headcount(in: row.cells) {
            announced.add(row: row.number, of: sheet, after: running) { $0.compare(headcount: stated) }
        }
    }

    /// Adds to the account what is known only when all rows are read.
    mutating func finish() {
        announced.reach(.file, with: running)
        announced.noteDifferences(in: &account)
        var columns = CellAccount()
        let known = classHalves.union(places.values).union(unused.keys)
        for place in header.indices where !known.contains(place) && !header[place].isEmpty {
            unused[place] = (["—"], Self.emptyColumn)
        }
        for (place, column) in unused.sorted(by: { $0.key < $1.key }) {
            columns.skip(column: header[place], at: place, values: column.values, why: column.why)
        }
        for (place, values) in beside.sorted(by: { $0.key < $1.key }) {
            columns.skip(column: "", at: place, values: values, why: Sentence("It has no name above it."))
        }
        for doubt in doubts { columns.guess(doubt.sentence) }
        // Columns come first: each stands for many cells.
        columns.add(account)
        account = columns
        guard !hidden.isEmpty else { return }
        let numbers = hidden.prefix(10).map { RowNames.name(of: sheets.place(ofLine: $0)) }.joined(separator: ", ")
        account.guess(Sentence("Read although somebody has hidden them: %@.", numbers + (hidden.count > 10 ? " …" : "")))
    }

    // MARK: Headers and titles

    /// Takes a header for the rows below it, and finds a place in ``header`` for each of its columns.
    private mutating func adopt(_ found: Header, in sheet: Sheet) throws(FileRefused) -> RowShape {
        let isFirst = header.isEmpty
        let below = sheet.rows[found.rows.upperBound...]
        let layout = Layout(found, of: kind, above: isFirst ? below : below.prefix(200))
        if isFirst { (header, places) = (found.titles, layout.places) }
        let keys = Dictionary(layout.places.map { ($0.value, $0.key) }) { first, _ in first }
        let targets = found.titles.enumerated().map { column, title -> Int? in
            if isFirst { return column }
            if let key = keys[column] { return place(of: key, titled: title) }
            guard !title.isEmpty else { return nil }
            if let known = header.indices.first(where: { header[$0] == title && !places.values.contains($0) }) { return known }
            header.append(title)
            return header.count - 1
        }
        guard header.count <= TableLimits.columns * 2, doubts.count <= CellAccount.limit else { throw TableLimits.tooComplex }
        ownNames = header.enumerated().map { ($0.offset, $0.element.lowercased()) }.filter { kind.column($0.1) == nil }
        if let half = layout.classHalf, half < targets.count, let target = targets[half] { classHalves.insert(target) }
        doubts += layout.doubts.filter { !doubts.contains($0) }
        for (column, title) in found.titles.enumerated() where keys[column] != nil {
            if sheet.hiddenColumns.contains(column) { account.guess(Sentence("The column «%@» is read although it is hidden.", title)) }
            if layout.longer.contains(column), let meaning = keys[column].flatMap(kind.column)?.title {
                account.guess(Sentence("The column «%@» is read as «%@».", title, meaning))
            }
            if found.attributed.contains(title) {
                account.guess(
                    Sentence("A name of a column comes several times. Column %@ is read as «%@».", Sheet.letters(ofColumn: column), title))
            }
        }
        return RowShape(kind: kind, layout: layout, targets: targets, above: isFirst ? below : below.prefix(200))
    }

    private mutating func place(of key: String, titled title: String) -> Int {
        if let place = places[key] { return place }
        header.append(title)
        places[key] = header.count - 1
        return header.count - 1
    }

    private mutating func begin(_ values: [String: String], title: [String]) {
        for (key, value) in values {
            guard let column = kind.column(key) else { continue }
            _ = place(of: key, titled: column.title.prefix(1).uppercased() + column.title.dropFirst())
            (block[key], blockGuesses[key]) = (value, nil)
            if column.isClass { lostClass = nil }
            let guess = Sentence(
                "«%@» is read as %@ %@ for the rows that name none.", CellAccount.excerpt(title), column.title, column.value.shown(value))
            // A title that says more than its value is named even if no row needs it.
            if title == [value] { blockGuesses[key] = guess } else { account.guess(guess) }
        }
    }

    private mutating func keep(heading row: Sheet.Row, line: Int, namesClass: Bool, isAboveHeader: Bool = false) {
        guard kind.readsHeadings else { return }
        headings.append(
            Table.Heading(line: line, cells: row.cells, namesClass: namesClass, isAboveHeader: isAboveHeader))
    }

    /// Takes the grades from the nearest title above the header, else from the name of the sheet.
    ///
    /// - Returns: the index of the row that names them.
    private mutating func beginGrades(above rows: ArraySlice<Sheet.Row>, sheet: String) -> Int? {
        guard let key = kind.grades?.key else { return nil }
        for (index, title) in rows.indices.reversed().map({ (Int?.some($0), rows[$0].cells) }) + [(nil, [sheet])] {
            guard let grades = ClassTitle.grades(in: title.joined(separator: " ").cell) else { continue }
            begin([key: grades], title: title)
            return index
        }
        return nil
    }

    /// Invalidates the current block's class at a title that was not understood, since it may name another class.
    private mutating func loseClass(below row: Sheet.Row) {
        guard let key = kind.blockClass?.key, block[key] != nil else { return }
        block[key] = CellAccount.excerpt(row.cells)
        lostClass = Sentence("No class can be read in the title in row %@: write it like 7Б.", "\(row.number)")
    }

    // MARK: Rows of the list

    /// - Parameter last: what the columns that name a value once for a block have said last.
    private mutating func take(
        _ row: Sheet.Row, spread: Sheet.Row, _ merges: [Sheet.Merge], line: Int, _ shape: RowShape, last: inout [String: String]
    ) throws(FileRefused) {
        let layout = shape.layout
        let titles = shape.layout.header.titles
        if isText, let why = shape.misfit(row.cells) { return damage.append(Table.Damage(line: line, why: why, cells: row.cells)) }
        var cells = row.cells + repeatElement("", count: max(0, max(titles.count, spread.cells.count) - row.cells.count))
        var continued: Set<String> = []
        var refusal: Sentence? = nil
        for merge in merges {
            let fields = shape.fields.filter { merge.columns.contains($0.place) }
            if fields.count > 1 { refusal = Self.mergedAcross(titles[fields[0].place], titles[fields[1].place]) }
            if let half = layout.classHalf, merge.columns.lowerBound == half { cells[half] = spread[half] }
            guard let (column, place) = fields.first else { continue }
            // A workbook may keep a number under a merged cell, where nobody sees it.
            if column.value.isQuantity, merge.rows.lowerBound < row.number { cells[place] = "" }
            guard cells[place].isEmpty else { continue }
            if merge.rows.lowerBound == row.number {
                cells.swapAt(place, merge.columns.lowerBound)
                continue
            }
            continued.insert(column.key)
            if column.value.isQuantity {
                account.guess(Sentence("A number in merged cells of «%@» is counted once, in their first row.", titles[place]))
            } else {
                cells[place] = spread[place]
                account.guess(Sentence("A merged cell of «%@» holds for each of its rows.", titles[place]))
            }
        }
        shape.joinClass(in: &cells)
        for (column, place) in shape.fields {
            if let fault = Sheet.fault(of: cells[place]) { refusal = refusal ?? fault }
            guard shape.blockwise.contains(column.key) else { continue }
            if !cells[place].isEmpty {
                last[column.key] = cells[place]
            } else if let above = last[column.key] {
                cells[place] = above
                account.guess(Sentence("An empty cell of «%@» is read as the one above it.", titles[place]))
            }
        }
        var arranged = shape.arranged(cells, width: header.count)
        try budget.spend(row: arranged)
        if let refusal { return damage.append(Table.Damage(line: line, why: refusal, cells: arranged)) }
        for place in cells.indices where !cells[place].isEmpty && !shape.used.contains(place) {
            if place < titles.count, !titles[place].isEmpty, let target = shape.targets[place] {
                note(cells[place], unusedAt: target, why: layout.reasons[place] ?? CellAccount.unknownColumn)
            } else if beside[place, default: []].count < 3 {
                beside[place, default: []].append(cells[place])
            }
        }
        var refusals: [String: Sentence] = [:]
        for (key, value) in block {
            guard let place = places[key], arranged[place].isEmpty else { continue }
            try budget.spend(text: value.utf8.count)
            arranged[place] = value
            if let guess = blockGuesses.removeValue(forKey: key) { account.guess(guess) }
            if key == kind.blockClass?.key { refusals[key] = lostClass }
        }
        let read: Table.Row = values(of: arranged, line: line, refusals: refusals, continued: continued)
        running.add(read)
        rows.append(read)
    }

    private mutating func note(_ cell: String, unusedAt place: Int, why: Sentence) {
        if unused[place, default: ([], why)].values.count < 3 { unused[place, default: ([], why)].values.append(cell) }
    }

    private mutating func values(of cells: [String], line: Int, refusals: [String: Sentence] = [:], continued: Set<String> = [])
        -> Table.Row
    {
        var values: [String: String] = [:]
        var refusals = refusals
        // Columns that nobody knows keep their own names: programs may still ask for them.
        for (place, name) in ownNames { values[name] = cells[place] }
        for column in kind.columns {
            guard let place = places[column.key] else { continue }
            let (text, refused) = column.value.read(cells[place])
            values[column.key] = text
            refusals[column.key] = refusals[column.key] ?? refused
            guard !column.gives.isEmpty, !text.isEmpty else { continue }
            let parts = Self.parts(text, column)
            for key in column.gives {
                guard let own = places[key] else {
                    values[key] = parts?[key] ?? ""
                    if let refused { refusals[key] = refused }
                    continue
                }
                guard let part = parts?[key], !part.isEmpty, part != kind.column(key)?.value.read(cells[own]).text else { continue }
                note(cells[place], unusedAt: place, why: Sentence("The column «%@» is read instead.", header[own]))
            }
        }
        return Table.Row(line: line, cells: cells, values: values, refusals: refusals, continued: continued)
    }

    private static func parts(_ text: String, _ column: TableKind.Column) -> [String: String]? {
        switch column.value {
        case .fullName:
            guard let name = PersonName(written: text) else { return nil }
            return ["surname": name.surname, "given_name": name.given, "patronymic": name.patronymic ?? ""]
        case .hours:
            return Dictionary(zip(column.gives, text.split(separator: "–").map(String.init)), uniquingKeysWith: { first, _ in first })
        default: return nil
        }
    }
}
