/// A list whose kind and columns were recognised: rows that answer by the keys of their columns.
public struct Table: Sendable {
    public struct Row: Sendable {
        /// As a text editor or a spreadsheet counts them.
        public let line: Int
        /// As they stand in the file.
        public let cells: [String]
        private let values: [String: String]
        /// What cannot be read, by the column's key.
        private let refusals: [String: Sentence]

        init(line: Int, cells: [String], values: [String: String], refusals: [String: Sentence]) {
            self.line = line
            self.cells = cells
            self.values = values
            self.refusals = refusals
        }

        /// The value as programs read it; as it was written where it cannot be one; empty where the file has no such column.
        public subscript(_ column: String) -> String { values[column] ?? "" }

        /// Why a column's value cannot be read; nil for a valid or an empty one.
        public func refusal(of column: String) -> Sentence? { refusals[column] }

        var named: [String: String] { values }

        func setting(_ column: String, to value: String) -> Row {
            Row(line: line, cells: cells, values: values.merging([column: value]) { _, new in new }, refusals: refusals)
        }
    }

    /// A row that could not be split into the header's cells.
    public struct Damage: Sendable, Equatable {
        public let line: Int
        public let why: Sentence
        /// The cells of the row, where it has any.
        public let cells: [String]

        /// In English, as commands print it.
        public var reason: String { "\(why)" }
    }

    public let kind: TableKind
    /// Of the file, as its sender calls it.
    public let name: String
    /// The header as it stands in the file.
    public let header: [String]
    /// By the key of a column that was found, where it stands.
    public let places: [String: Int]
    public let rows: [Row]
    /// Rows that sum up the others, for whoever can check them.
    public let totals: [Row]
    public let damage: [Damage]
    /// What was passed over or understood in a way that its author should know.
    public let notes: [Sentence]

    /// - Parameter kinds: what it may be.
    /// - Throws: ``FileRefused`` when it is none of them, or could be two.
    public init(_ file: TableFile, as kinds: [TableKind]) throws(FileRefused) {
        let found = try HeaderSearch(kinds: kinds).best(in: file.sheets)
        let sheet = try file.whole(found.sheet)
        let places = Self.withoutCounters(found, in: sheet)
        var reader = RowReader(kind: found.kind, header: sheet.rows[found.row].cells, places: places, isText: file.form == .text)
        reader.read(sheet.rows[(found.row + 1)...])
        kind = found.kind
        name = file.name
        header = reader.header
        self.places = places
        rows = reader.rows
        totals = reader.totals
        damage = reader.damage + sheet.damage.map { Damage(line: $0.row, why: $0.why, cells: []) }
        var notes = reader.notes
        let others = file.sheets.indices.filter { $0 != found.sheet && !file.sheets[$0].name.isEmpty && !file.sheets[$0].rows.isEmpty }
        if !others.isEmpty {
            let names = others.map { "«\(file.sheets[$0].name)»" }.joined(separator: ", ")
            notes.append(Sentence("Read was the sheet «%@». Not read were the others: %@.", sheet.name, names))
        }
        self.notes = notes
    }

    /// The places of the columns, without a first column that only counts the rows: its «Номер» must not be taken for a person's number.
    private static func withoutCounters(_ found: HeaderSearch.Fit, in sheet: Sheet) -> [String: Int] {
        let header = sheet.rows[found.row].cells
        guard let first = header.firstIndex(where: { !$0.isEmpty }),
            let column = found.kind.columns.first(where: { found.places[$0.key] == first }), !column.isRequired,
            case .number = column.value,
            HeaderName(header[first]) != HeaderName(column.key)
        else { return found.places }
        var below = sheet.rows.dropFirst(found.row + 1).prefix(8).compactMap { $0.cells.indices.contains(first) ? $0.cells[first] : nil }
            .filter { !$0.isEmpty }
        // A row of column numbers may stand above.
        if below.starts(with: ["1", "1"]) { below.removeFirst() }
        guard !below.isEmpty, below.enumerated().allSatisfy({ $0.element == "\($0.offset + 1)" }) else { return found.places }
        return found.places.filter { $0.key != column.key }
    }

    /// Where the value of a column stands: its own cell, or the one that is taken apart for it.
    public func place(of column: String) -> Int? {
        places[column] ?? kind.columns.first { $0.gives.contains(column) && places[$0.key] != nil }.flatMap { places[$0.key] }
    }

    /// How a column is called in the file; nil where it has none.
    public func title(of column: String) -> String? { place(of: column).map { header[$0] } }
}
