import Kernel

/// Turns the rows below a header into values: without totals, numbers of columns and titles between blocks, with what stands only in the
/// first row of its block.
struct RowReader {
    let kind: TableKind
    let header: [String]
    let places: [String: Int]
    let isText: Bool
    private(set) var rows: [Table.Row] = []
    private(set) var damage: [Table.Damage] = []
    private(set) var notes: [Sentence] = []
    /// Rows that sum up the others.
    private(set) var totals: [Table.Row] = []
    /// What titles between blocks say of the rows below them.
    private var block: [String: String] = [:]
    private var hidden: [Int] = []

    init(kind: TableKind, header: [String], places: [String: Int], isText: Bool) {
        self.kind = kind
        self.header = header
        self.places = places
        self.isText = isText
    }

    mutating func read(_ all: ArraySlice<Sheet.Row>) {
        let blockwise = kind.columns.filter { $0.isBlockwise && stands($0.key, onlyFirstIn: all) }.map(\.key)
        var last: [String: String] = [:]
        for (index, row) in all.enumerated() {
            // Programs leave out empty cells at the end.
            var cells = row.cells + Array(repeating: "", count: max(0, header.count - row.cells.count))
            if isHeaderAgain(cells) || index == 0 && isCountOfColumns(cells) { continue }
            if isTotal(cells) {
                totals.append(values(of: cells, line: row.number, written: row.cells))
                continue
            }
            if let title = titleOfBlock(cells) {
                block = title
                continue
            }
            if row.isHidden { hidden.append(row.number) }
            if let why = misfit(row.cells) {
                damage.append(Table.Damage(line: row.number, why: why, cells: row.cells))
                continue
            }
            for key in blockwise {
                guard let place = places[key] else { continue }
                if cells[place].isEmpty { cells[place] = last[key] ?? "" } else { last[key] = cells[place] }
            }
            rows.append(values(of: cells, line: row.number, written: row.cells))
        }
        if !totals.isEmpty { notes.append(Sentence("Passed over as totals: %@.", Self.list(totals.map(\.line)))) }
        if !hidden.isEmpty { notes.append(Sentence("Read although somebody has hidden them: %@.", Self.list(hidden))) }
    }

    /// «rows 14, 15, 16 …»
    private static func list(_ numbers: [Int]) -> String {
        numbers.prefix(10).map(String.init).joined(separator: ", ") + (numbers.count > 10 ? " …" : "")
    }

    private func values(of cells: [String], line: Int, written: [String]) -> Table.Row {
        var values: [String: String] = [:]
        var refusals: [String: Sentence] = [:]
        // Columns that nobody knows keep their own names: programs may still ask for them.
        for (title, cell) in zip(header, cells) { values[title.lowercased()] = cell }
        for column in kind.columns {
            let cell = places[column.key].map { cells[$0] } ?? ""
            let (text, refused) = column.value.read(cell.isEmpty ? block[column.key] ?? "" : cell)
            if places[column.key] != nil || !text.isEmpty { values[column.key] = text }
            refusals[column.key] = refused
            guard !column.gives.isEmpty, !text.isEmpty else { continue }
            let parts = Self.parts(text, column)
            for key in column.gives where places[key] == nil {
                values[key] = parts?[key] ?? ""
                if let refused { refusals[key] = refused }
            }
        }
        return Table.Row(line: line, cells: written, values: values, refusals: refusals)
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

    // MARK: Rows that are none of the list

    private func isHeaderAgain(_ cells: [String]) -> Bool {
        header.count >= 2 && cells.prefix(header.count).elementsEqual(header)
    }

    /// `1 2 3 4`, as forms have it below their header.
    private func isCountOfColumns(_ cells: [String]) -> Bool {
        let cells = cells.reversed().drop(while: \.isEmpty).reversed()
        return cells.count >= 3 && cells.enumerated().allSatisfy { $0.element == "\($0.offset + 1)" }
    }

    /// «Итого: 25 чел.», «Всего»: never a product or a pupil.
    private func isTotal(_ cells: [String]) -> Bool {
        guard let first = cells.first(where: { !$0.isEmpty })?.lowercased(),
            ["итого", "всего", "итог", "total"].contains(first.prefix { !$0.isWhitespace && $0 != ":" && $0 != "." })
        else {
            return false
        }
        // A name has its other columns filled; a total has numbers and blanks.
        return cells.filter { !$0.isEmpty }.dropFirst().allSatisfy { !$0.contains(where: \.isLetter) || $0.contains(where: \.isNumber) }
    }

    /// «7 «Б» класс» alone in its row says the class of those below.
    private func titleOfBlock(_ cells: [String]) -> [String: String]? {
        let filled = cells.filter { !$0.isEmpty }
        guard filled.count == 1, let title = filled.first else { return nil }
        for column in kind.columns where column.isBlockwise {
            guard case .className = column.value else { continue }
            let bare = title.replacing(/^[Кк]ласс:?\s*/, with: "")
            if ClassName(bare) != nil { return [column.key: bare] }
        }
        return nil
    }

    private func misfit(_ cells: [String]) -> Sentence? {
        guard isText else { return nil }
        let needed = kind.columns.filter(\.isRequired).compactMap { places[$0.key] }.max() ?? 0
        let isCut = cells.count <= needed
        let hasMore = cells.dropFirst(header.count).contains { !$0.isEmpty }
        return isCut || hasMore ? .cells(cells.count, underHeaderOf: header.count) : nil
    }

    /// Whether a column names its value once for a block: never twice in a row, and left empty at least as often.
    private func stands(_ key: String, onlyFirstIn rows: ArraySlice<Sheet.Row>) -> Bool {
        guard let place = places[key] else { return false }
        let column = rows.map { $0.cells.count > place ? $0.cells[place] : "" }
        let blanks = column.count(where: \.isEmpty)
        return column.first?.isEmpty == false && blanks >= 2 && blanks * 2 >= column.count
            && zip(column, column.dropFirst()).allSatisfy { $0.isEmpty || $0 != $1 }
    }
}
