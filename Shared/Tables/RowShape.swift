import Kernel

/// Classifies the rows below one header: data rows, totals, titles of blocks, or the header repeated.
struct RowShape {
    enum Role {
        /// - Parameter mayBeTitle: whether its only cell could as well be a title that names no class.
        case row(mayBeTitle: Bool)
        /// - Parameter label: the column of «Итого».
        case total(label: Int)
        /// A block's title, which sets these values, by column key, for the rows below.
        case title([String: String])
        /// One cell merged across the list, whose text was not understood.
        case heading
        case passed(why: Sentence)

        var isRow: Bool { if case .row = self { true } else { false } }
    }

    let kind: TableKind
    let layout: Layout
    /// For each column of the header, its place in the header of the whole list.
    let targets: [Int?]
    /// The columns that were found, from left to right.
    let fields: [(column: TableKind.Column, place: Int)]
    let used: Set<Int>
    /// The keys of the columns that name their value once for a block.
    private(set) var blockwise: Set<String> = []
    /// The index of the first row below the header, or below its latest repetition.
    private(set) var start: Int
    /// The first words of the titles.
    private let words: Set<Substring>
    private let isInOrder: Bool

    init(kind: TableKind, layout: Layout, targets: [Int?], above rows: ArraySlice<Sheet.Row>) {
        (self.kind, self.layout, self.targets, start) = (kind, layout, targets, layout.header.rows.upperBound)
        fields = kind.columns.compactMap { column in layout.places[column.key].map { (column, $0) } }.sorted { $0.1 < $1.1 }
        used = Set(layout.places.values)
        words = Set(layout.header.titles.filter { !$0.isEmpty }.map(Self.firstWord))
        isInOrder = targets.enumerated().allSatisfy { $0.offset == $0.element }
        let blocks = fields.filter(\.column.isBlockwise)
        guard !blocks.isEmpty else { return }
        var listed = rows.indices.filter { role(of: rows[$0], at: $0, merges: []).isRow }
        let own: [Sheet.Row] = listed.map { rows[$0] }
        listed.removeLast(ClosingRows.find(among: Array(own.indices), of: own, merges: [:], content: kind.content).count)
        blockwise = Set(blocks.filter { field in Self.isNamedOnce(listed.map { rows[$0][field.place] }) }.map(\.column.key))
    }

    private static func firstWord(_ title: String) -> Substring { Substring(title.utf8.prefix { $0 != 32 }) }

    /// Whether a column names its value once for a block: never twice in a row, and left empty at least as often.
    private static func isNamedOnce(_ column: [String]) -> Bool {
        let blanks = column.count(where: \.isEmpty)
        return column.first?.isEmpty == false && blanks >= 2 && blanks * 2 >= column.count
            && zip(column, column.dropFirst()).allSatisfy { $0.isEmpty || $0 != $1 }
    }

    /// The header that begins at a row, as each block or page may have one, with its columns in any order.
    func header(at index: Int, in sheet: Sheet) -> Header? {
        let filled = sheet.rows[index].cells.filter { !$0.isEmpty }
        guard filled.count >= 2 else { return nil }
        if layout.header.rows.count == 2, sheet.rows[index].cells == sheet.rows[layout.header.rows.lowerBound].cells {
            return Header(pairAt: index, in: sheet)
        }
        let known = filled.count { words.contains(Self.firstWord($0)) }
        guard known >= 2, known * 2 > filled.count else { return nil }
        let header = Header(sheet.rows[index].cells, rows: index..<(index + 1))
        if header.titles == layout.header.titles { return header }
        let keys = Set(Layout(header, of: kind).places.keys)
        return keys.count >= 2 && kind.missing(keys).count <= kind.missing(Set(layout.places.keys)).count ? header : nil
    }

    /// Goes on below a repetition of the header.
    mutating func move(to header: Header) { start = header.rows.upperBound }

    /// Returns the roles of the rows from ``start`` up to the next header, and that header.
    ///
    /// - Parameter mayBeSigned: whether people wrote the rows, so that the last ones may be no data.
    func part(of sheet: Sheet, merges: [Int: [Sheet.Merge]], mayBeSigned: Bool) -> (roles: [Role], next: Header?) {
        var roles: [Role] = []
        var next: Header?
        for index in sheet.rows.indices.dropFirst(start) {
            next = header(at: index, in: sheet)
            guard next == nil else { break }
            roles.append(role(of: sheet.rows[index], at: index, merges: merges[index] ?? []))
        }
        guard mayBeSigned else { return (roles, next) }
        let listed: [Int] = roles.indices.filter { roles[$0].isRow }.map { start + $0 }
        for index in ClosingRows.find(among: listed, of: sheet.rows, merges: merges, content: kind.content) {
            roles[index - start] = .passed(why: ClosingRows.why)
        }
        return (roles, next)
    }

    func role(of row: Sheet.Row, at index: Int, merges: [Sheet.Merge]) -> Role {
        let filled = row.cells.indices.filter { !row.cells[$0].isEmpty }
        if let label = totalLabel(row, filled) { return .total(label: label) }
        if let side = side(row, filled, at: index) { return .passed(why: side.why) }
        guard let first = filled.first else { return .row(mayBeTitle: false) }
        // Beside a cell that is merged down from above, a single cell is a row like any other.
        let isContinued = merges.contains { merge in merge.rows.lowerBound < row.number && used.contains(where: merge.columns.contains) }
        let field = fields.first { $0.place == first }?.column
        if !isContinued, let values = title(row, filled, field) { return .title(values) }
        if !isContinued, let section = SideRow(section: row.cells) { return .passed(why: section.why) }
        if !isContinued, filled.count == 1, merges.contains(where: { merge in used.count(where: merge.columns.contains) > 1 }) {
            return .heading
        }
        guard filled.contains(where: { used.contains($0) || $0 == layout.classHalf }) || merges.contains(where: { $0.columns.count > 1 })
        else {
            let isText = filled.count == 1 && row[first].contains(where: \.isLetter) && first <= (fields.last?.place ?? 0)
            return isText && !isContinued ? .heading : .passed(why: Sentence("Nothing stands in the columns of the list."))
        }
        guard filled.count == 1, !isContinued, let field else { return .row(mayBeTitle: false) }
        switch field.value {
        case .fullName: return .row(mayBeTitle: field.value.read(row[first]).refused != nil || row[first].contains(where: \.isNumber))
        default: return .row(mayBeTitle: row[first].contains(where: \.isLetter))
        }
    }

    /// Returns the values that a block's title row sets for the rows below, by column key; nil for any other row.
    ///
    /// Such a row holds only a class («7 «Б» класс»), grades, a day, or a word that a blockwise column knows.
    private func title(_ row: Sheet.Row, _ filled: [Int], _ field: TableKind.Column?) -> [String: String]? {
        guard let first = filled.first, filled.count <= 2 else { return nil }
        let text = row[first]
        // «Класс:» and «7Б» side by side, or the class and its teacher.
        let isLabelled = filled.count == 2 && row[filled[0]].lowercased().hasPrefix("класс")
        let hasTeacher = filled.count == 2 && ["кл. рук", "кл.рук", "классный рук"].contains(where: row[filled[1]].lowercased().hasPrefix)
        if let column = kind.blockClass, filled.count == 1 || isLabelled || hasTeacher {
            let whole = filled.map { row[$0] }.joined(separator: " ")
            if let name = ClassTitle.find(in: whole) ?? (field?.isClass == true ? ClassName(text) : nil) {
                return [column.key: name.compact]
            }
        }
        if filled.count == 1, let key = kind.grades?.key, let grades = ClassTitle.grades(onlyIn: text) { return [key: grades] }
        guard filled.count == 1, field?.isBlockwise ?? true else { return nil }
        for column in kind.columns where column.isBlockwise {
            let (value, refused) = column.value.read(text)
            switch column.value {
            case .day where refused == nil && Int(text) == nil: return [column.key: value]
            case .word(let words) where words.contains { $0.word == value }: return [column.key: text]
            default: continue
            }
        }
        return nil
    }

    /// Returns the column of the label if a row is a total, as «Итого: 25 чел.», and not a product or a pupil.
    private func totalLabel(_ row: Sheet.Row, _ filled: [Int]) -> Int? {
        guard let label = filled.first(where: { Totals.isLabel(row[$0]) }) else { return nil }
        // A name has its other columns filled; a total has numbers and blanks.
        let hasOnlyNumbers: Bool = filled.allSatisfy { place in
            place <= label || !row[place].contains(where: \.isLetter) || row[place].contains(where: \.isNumber)
                || Totals.isLabel(row[place]) || Totals.isUnit(row[place].lowercased().filter(\.isLetter))
        }
        guard hasOnlyNumbers else { return nil }
        // «Число учеников в классе» with its answer is a question, and «Всего учеников 25» may begin one.
        if isRecord(row, filled), filled.count > 1, kind.column("question") != nil, row[label].foldedWords.count > 2 {
            return nil
        }
        guard label != filled.first else { return label }
        // Further right it stands in the place of the dish or the name, or in a row that has none; else it is somebody's answer or comment.
        let naming = fields.filter { ($0.column.isRequired || !$0.column.gives.isEmpty) && !$0.column.isBlockwise }
        let before = naming.filter { $0.place < label }
        if !before.isEmpty { return before.allSatisfy { row[$0.place].isEmpty } ? label : nil }
        return !naming.isEmpty || !filled.contains { $0 < label && used.contains($0) } ? label : nil
    }

    /// Returns what a row is if it numbers the columns, or is a signature or a footer and cannot be a row of the list.
    private func side(_ row: Sheet.Row, _ filled: [Int], at index: Int) -> SideRow? {
        if filled.count == 2, index == start, layout.header.titles.count == 2,
            SideRow.countsColumns(filled.map { row[$0] }), !fields.allSatisfy(\.column.isNumber)
        {
            return .numbering
        }
        // A title or the row above may have given the class to a signature: `Table.bare` writes it out.
        var cells: [String] = row.cells
        if let first = filled.first, filled.count > 1, fields.contains(where: { $0.place == first && $0.column.isClass }),
            ClassName(cells[first]) != nil, !SideRow.countsColumns(filled.map { row[$0] })
        {
            cells[first] = ""
        }
        guard let side = SideRow(cells), let first = cells.firstIndex(where: { !$0.isEmpty }) else { return nil }
        if side == .numbering { return index == start || !fields.allSatisfy(\.column.isNumber) ? side : nil }
        let text: String = cells.joined(separator: " ")
        guard !SideRow.hasLine(text), let field = fields.first(where: { $0.place == first })?.column else { return side }
        // A refused row keeps a complete list from ending anybody, so what may be a parent's stays a row.
        if field.isParents { return nil }
        if field.isName || !isRecord(row, filled) { return side }
        // «Библиотекарь» by Елизаров М.Ю. is a book, and «Директор» is a post in a list of staff.
        return filled.count == 1 && (side == .footer || SideRow.hasInitials(text) || text.contains(":")) ? side : nil
    }

    /// Whether each filled cell below a known column can be that column's value.
    private func isRecord(_ row: Sheet.Row, _ filled: [Int]) -> Bool {
        fields.allSatisfy { column, place in
            guard filled.contains(place) else { return true }
            switch column.value {
            case .number, .count, .decimal, .balance, .grades: return row[place].contains(where: \.isNumber)
            case .word(let words): return words.contains { $0.word == column.value.read(row[place]).text }
            default: return column.value.read(row[place]).refused == nil
            }
        }
    }

    /// Returns why a line of a text file does not match the header's cells; nil when it does.
    func misfit(_ cells: [String]) -> Sentence? {
        let width = layout.header.titles.count
        let needed = fields.filter(\.column.isRequired).map(\.place).max() ?? 0
        let hasMore = cells.dropFirst(width).contains { !$0.isEmpty }
        return cells.count <= needed || hasMore ? .cells(cells.count, underHeaderOf: width) : nil
    }

    /// Makes «7» and «Б» of two columns one class. A half that contradicts the class stays where it is, unused.
    func joinClass(in cells: inout [String]) {
        guard let half = layout.classHalf, half < cells.count, !cells[half].isEmpty,
            let place = fields.first(where: \.column.isClass)?.place
        else { return }
        let own = cells[place]
        let other = cells[half]
        if let name = ClassName(own), !name.letter.isEmpty {
            if other.uppercased() == name.letter || other == "\(name.grade)" { cells[half] = "" }
        } else if (Int(own) == nil) != (Int(other) == nil) {
            (cells[place], cells[half]) = (Int(own) == nil ? other + own : own + other, "")
        }
    }

    /// The cells of a row in the order of the whole list's header.
    func arranged(_ cells: [String], width: Int) -> [String] {
        if isInOrder, targets.count == width { return cells + repeatElement("", count: max(0, width - cells.count)) }
        var arranged = Array(repeating: "", count: width)
        for (cell, target) in zip(cells, targets) {
            if let target { arranged[target] = cell }
        }
        return arranged
    }
}
