/// An imported list whose kind and columns were recognised; its rows give values by column key.
public struct Table: Sendable {
    public struct Row: Sendable {
        /// The row's number as an editor or a spreadsheet shows it.
        ///
        /// A further sheet goes on from the next thousand: see ``Table/place(ofLine:)``.
        public let line: Int
        /// The raw cells in the order of ``Table/header``, with the values of merged cells and block titles.
        public let cells: [String]
        private let values: [String: String]
        /// Why a value cannot be read, by the column's key.
        private let refusals: [String: Sentence]

        /// The keys of the columns whose value comes from a merged cell that begins in a row above.
        public let continued: Set<String>

        init(line: Int, cells: [String], values: [String: String], refusals: [String: Sentence], continued: Set<String> = []) {
            self.continued = continued
            self.line = line
            self.cells = cells
            self.values = values
            self.refusals = refusals
        }

        /// Returns a column's normalized value; the raw text if it is invalid, and empty if the column is absent.
        public subscript(_ column: String) -> String { values[column] ?? "" }

        /// Whether the file has nothing for a column, so that a stored value is to stay. An empty cell is not lacking.
        public func lacks(_ column: String) -> Bool { values[column] == nil }

        /// Why a column's value cannot be read; nil for a valid or an empty one.
        public func refusal(of column: String) -> Sentence? { refusals[column] }

        /// Returns the row with other values in some columns, which are then not refused.
        public func correcting(_ new: [String: String]) -> Row {
            Row(
                line: line, cells: cells, values: values.merging(new) { $1 }, refusals: refusals.filter { new[$0.key] == nil },
                continued: continued)
        }

        var named: [String: String] { values }

        func setting(_ column: String, to value: String) -> Row {
            Row(line: line, cells: cells, values: values.merging([column: value]) { $1 }, refusals: refusals, continued: continued)
        }
    }

    /// A row that could not be split into the header's cells.
    public struct Damage: Sendable, Equatable {
        public let line: Int
        public let why: Sentence
        /// The cells of the row, where it has any.
        public let cells: [String]

        /// The reason in English, as commands print it.
        public var reason: String { "\(why)" }
    }

    /// A column that two fields could claim, or a field that two columns could fill. A page asks; a command names it and takes the first.
    public struct Doubt: Sendable, Equatable {
        /// The titles of the columns in question.
        public let titles: [String]
        public let sentence: Sentence
    }

    /// A row of text above the header or between the rows.
    public struct Heading: Sendable {
        public let line: Int
        public let cells: [String]
        /// Whether it was read as the class of the rows below.
        public let namesClass: Bool
        public let isAboveHeader: Bool
    }

    /// A sheet that was read, and what is added to the numbers of its rows.
    struct SheetPart: Sendable {
        let name: String
        let offset: Int
    }

    public let kind: TableKind
    /// The file's name as it was uploaded.
    public let name: String
    /// The titles of the columns. An upper header stands in brackets, «ФИО (матери)», and so does the letter of a title that comes twice.
    public let header: [String]
    /// The index in `header` of each recognised column, by its key.
    public let places: [String: Int]
    public internal(set) var rows: [Row]
    /// Rows that sum up the others, for whoever can check them.
    public let totals: [Row]
    /// Empty unless the kind is ``TableKind/readingHeadings()``.
    public let headings: [Heading]
    public let damage: [Damage]
    public let doubts: [Doubt]
    /// The names whose column does not show which word is the surname.
    public internal(set) var nameQuestions: [NameColumn.Question] = []
    /// Every filled cell that is in none of the rows' values, and what was guessed. An importer adds what it does not store itself.
    public var account: CellAccount
    let sheets: [SheetPart]

    /// The guesses made in reading the file, which its author should check.
    public var notes: [Sentence] { account.guesses }

    /// - Parameter kinds: what it may be.
    /// - Throws: ``FileRefused`` when it is none of them, or could be two.
    public init(_ file: TableFile, as kinds: [TableKind]) throws(FileRefused) {
        let found = try HeaderSearch(kinds: kinds).best(in: file.sheets)
        var reader = RowReader(kind: found.kind, isText: file.form == .text, account: file.leftOut, within: file.budget)
        var parts = [(sheet: try file.whole(found.sheet), fit: found)]
        // The sheets of a text are the same text by other separators.
        for (index, sheet) in file.sheets.enumerated() where index != found.sheet && file.form != .text {
            let fit = sheet.isHidden ? nil : try? HeaderSearch(kinds: [found.kind]).best(in: [sheet])
            let isByGrades = found.kind.grades != nil && [parts[0].sheet, sheet].allSatisfy { ClassTitle.grades(in: $0.name) != nil }
            if let fit, found.kind.takesEverySheet || isByGrades || found.schoolClass != nil && fit.schoolClass != nil {
                parts.append((sheet, fit))
            } else {
                let other = Sentence("Only the sheet «%@» is read. Bring this one as a file of its own.", parts[0].sheet.name)
                reader.account.skip(sheet, why: sheet.isHidden ? CellAccount.hidden : fit == nil ? CellAccount.noList : other)
            }
        }
        reader.mayBeSigned = !file.isConverted
        DayOrder.settle(&parts, of: found.kind, noting: &reader.account)
        for (sheet, fit) in parts { try reader.read(sheet, fit, isOneOfSeveral: parts.count > 1) }
        reader.finish()
        kind = found.kind
        name = file.name
        headings = reader.headings
        (header, places, rows, totals, damage) = (reader.header, reader.places, reader.rows, reader.totals, reader.damage)
        (doubts, account, sheets) = (reader.doubts, reader.account, reader.sheets)
        settleNames()
    }

    /// Where a line stands in the file: «Row 5», or «Sheet «5А», row 2» in a list of several sheets.
    public func place(ofLine line: Int) -> Sentence { sheets.place(ofLine: line) }

    /// Names a recognised column in the account, for an importer that does not store it.
    public func skip(_ key: String, why: Sentence, in account: inout CellAccount) {
        guard let place = places[key] else { return }
        account.skip(column: header[place], at: place, values: rows.map { $0[key] }, why: why)
    }

    /// The values of a row in the forms in which people write them, each with the title of its column.
    public func shown(_ row: Row) -> [(title: String, value: String)] {
        kind.columns.compactMap { column in
            guard let place = places[column.key], !row[column.key].isEmpty else { return nil }
            if case .word = column.value, row.cells.indices.contains(place), !row.cells[place].isEmpty {
                return (header[place], row.cells[place].shortenedCell)
            }
            return (header[place], column.value.shown(row[column.key].shortenedCell))
        }
    }

    /// Whom or what a row is about: its first names or titles, else its first cells.
    public func subject(of cells: [String]) -> String {
        let named = kind.columns.filter { column in
            switch column.value {
            case .fullName, .line, .label, .text: !column.isBlockwise && column.key != "school"
            default: false
            }
        }
        let words = named.compactMap { places[$0.key] }.filter(cells.indices.contains).map { cells[$0] }.filter { !$0.isEmpty }
        return CellAccount.excerpt(words.isEmpty ? cells : Array(words.prefix(2)), separator: " ")
    }

    /// Where the value of a column stands: its own cell, or the one that is taken apart for it.
    public func place(of column: String) -> Int? {
        places[column] ?? kind.columns.first { $0.gives.contains(column) && places[$0.key] != nil }.flatMap { places[$0.key] }
    }

    /// How a column is called in the file; nil where it has none.
    public func title(of column: String) -> String? { place(of: column).map { header[$0] } }
}

extension [Table.SheetPart] {
    func place(ofLine line: Int) -> Sentence {
        guard count > 1, let part = last(where: { $0.offset < line }) else { return Sentence("Row %@", "\(line)") }
        return Sentence("Sheet «%@», row %@", part.name, "\(line - part.offset)")
    }
}
