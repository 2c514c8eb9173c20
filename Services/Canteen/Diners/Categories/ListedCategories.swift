import Foundation
import Kernel
import Tables

/// Tells each row's category: by its cell, else by the heading above it, else by the choice beside the file.
///
/// A row whose category is not sure is refused, because a category spends a budget's money.
struct ListedCategories {
    enum Verdict {
        case category(MealCategory)
        /// The list says that the child has none.
        case unentitled
        case refused(Sentence)
    }

    /// The rows of children with their verdicts, without the rows that are headings.
    private(set) var rows: [(row: Table.Row, verdict: Verdict)] = []
    private(set) var account = CellAccount()
    /// How many rows name no category and get the one that was chosen beside the file.
    private(set) var givenChosen = 0

    private let table: Table
    private let categories: [MealCategory]
    private let chosen: MealCategory?
    private var byCell: [String: MealCategory?] = [:]

    private struct Heading {
        let line: Int
        let cells: [String]
        let namesClass: Bool
        let isAboveHeader: Bool

        var text: String { cells.filter { !$0.isEmpty }.joined(separator: " ") }
    }

    /// - Parameter isPupil: whether a row has the name of one of the school's pupils.
    init(_ table: Table, among categories: [MealCategory], chosen: MealCategory?, isPupil: (Table.Row) -> Bool) {
        self.table = table
        self.categories = categories
        self.chosen = chosen
        var headings: [Heading] = table.headings.map {
            Heading(line: $0.line, cells: $0.cells, namesClass: $0.namesClass, isAboveHeader: $0.isAboveHeader)
        }
        var children: [Table.Row] = []
        for row in table.rows {
            if let text = headingText(of: row), !isPupil(row) {
                headings.append(Heading(line: row.line, cells: [text], namesClass: false, isAboveHeader: false))
            } else {
                children.append(row)
            }
        }
        headings.sort { $0.line < $1.line }
        if table.places["category"] == nil {
            readBlocks(children, below: headings)
        } else {
            for heading in headings { skip(heading) }
            for row in children { rows.append((row, verdict(byCellOf: row))) }
        }
    }

    // MARK: A column of categories

    private mutating func verdict(byCellOf row: Table.Row) -> Verdict {
        let cell: String = row["category"]
        let written = WrittenCategory(cell)
        if written.meansNone { return .unentitled }
        if written.meansYes { return chosenVerdict() }
        let found: MealCategory? = byCell[cell] ?? written.one(of: categories)
        byCell[cell] = .some(found)
        guard let found else { return .refused(unknown(cell)) }
        if found.title.foldedWords != cell.foldedWords {
            account.guess(Sentence("«%@» is read as the category «%@».", cell, found.title))
        }
        return .category(found)
    }

    private mutating func chosenVerdict() -> Verdict {
        guard let chosen else {
            return .refused(Sentence("The row names no category. Write it, or choose one beside the file."))
        }
        givenChosen += 1
        return .category(chosen)
    }

    private func unknown(_ text: String) -> Sentence {
        let titles: String = categories.map(\.title).joined(separator: "; ")
        return Sentence("The category «%@» is not known. The school has: %@.", text, titles)
    }

    // MARK: Headings

    /// Returns the text of a row that has one cell with words, unless they look like a person's name.
    private func headingText(of row: Table.Row) -> String? {
        let worded: [String] = row.cells.filter { cell in
            ClassName(cell) == nil
                && cell.foldedWords.contains { !$0.hasPrefix("чел") && $0.contains(where: \.isLetter) }
        }
        guard worded.count == 1, let text = worded.first else { return nil }
        let parts: [Substring] = text.split(separator: " ")
        let isName: Bool = (2...4).contains(parts.count) && parts.allSatisfy { $0.first?.isUppercase == true }
        let written = WrittenCategory(text)
        let isOfCategory: Bool = written.namesGround || written.meansNone || written.one(of: categories) != nil
        return isName && !isOfCategory && text != text.uppercased() ? nil : text
    }

    private mutating func readBlocks(_ children: [Table.Row], below headings: [Heading]) {
        let stray: Sentence? = strayColumn(in: children)
        let lastLine: Int = children.last?.line ?? 0
        var blocks: [(line: Int, verdict: Verdict)] = []
        for heading in headings {
            if heading.line < lastLine, let verdict = verdict(below: heading) {
                blocks.append((heading.line, verdict))
            } else {
                skip(heading)
            }
        }
        // In a list of several blocks, the choice beside the file says nothing about the rows above the first.
        let hasBlocks: Bool = blocks.contains { if case .category = $0.verdict { true } else { false } }
        let unheaded: Sentence? = hasBlocks ? Sentence("No heading above this row names its category.") : nil
        // «Всего многодетных: 12» may end a block or begin another.
        for total in table.totals where WrittenCategory(total.cells.joined(separator: " ")).namesGround {
            if let unheaded { blocks.append((total.line, .refused(unheaded))) }
        }
        blocks.sort { $0.line < $1.line }
        var next = 0
        for row in children {
            while next < blocks.count, blocks[next].line < row.line { next += 1 }
            if let why = stray ?? (next == 0 ? unheaded : nil) {
                rows.append((row, .refused(why)))
            } else {
                rows.append((row, next > 0 ? blocks[next - 1].verdict : chosenVerdict()))
            }
        }
    }

    /// Returns what a heading says of the rows below it; nil where it says nothing about categories.
    private mutating func verdict(below heading: Heading) -> Verdict? {
        let text: String = heading.text
        let written = WrittenCategory(text)
        if written.meansNone { return .unentitled }
        guard let found = written.one(of: categories) else {
            let mentioned: [MealCategory] = written.mentioned(of: categories)
            let isOfClass: Bool = heading.namesClass && (written.tellsNothing || text.foldedLine.contains("рук"))
            guard heading.isAboveHeader || isOfClass || written.namesGradesOnly else { return .refused(unknown(text)) }
            // A list's title has many other words, so it settles nothing. It may only contradict the choice.
            guard mentioned.contains(where: { $0 != chosen || written.isDoubted }) else { return nil }
            return .refused(
                Sentence("The title «%@» names a category that is not the one chosen beside the file.", text))
        }
        account.guess(Sentence("The rows below «%@» get the category «%@».", text, found.title))
        return .category(found)
    }

    private mutating func skip(_ heading: Heading) {
        guard !heading.namesClass else { return }
        let why: Sentence =
            heading.isAboveHeader
            ? Sentence("It stands above the names of the columns.")
            : Sentence("It is a heading, and no category is taken from it.")
        account.skip(table.place(ofLine: heading.line), cells: heading.cells, why: why)
    }

    /// Returns the refusal for a list in which another column tells who has which category, or who has none.
    private func strayColumn(in children: [Table.Row]) -> Sentence? {
        func named(_ text: String) -> MealCategory? { WrittenCategory(text).one(of: categories) }
        // «Основание» is read as the document, but schools write categories there too.
        let used: Set<Int> = Set(table.places.filter { $0.key != "document" }.values)
        for place in table.header.indices where !used.contains(place) {
            let cells: Set<String> = Set(children.prefix(500).map { $0.cells.dropFirst(place).first ?? "" })
            let isTelling: Bool =
                named(table.header[place]) != nil && cells.count > 1
                || cells.contains { named($0) != nil } && cells.contains { named($0) != chosen || chosen == nil }
            guard isTelling || Self.tellsWhoHasNone(cells, under: table.header[place]) else { continue }
            return Sentence(
                "The column «%@» seems to tell the categories apart. Name them in one column «Категория».",
                table.header[place])
        }
        return nil
    }

    /// Whether a column says «платно» of somebody, or gives some children a ground or a «да» and others nothing.
    private static func tellsWhoHasNone(_ cells: Set<String>, under title: String) -> Bool {
        let written: [WrittenCategory] = cells.map(WrittenCategory.init)
        if written.contains(where: \.meansPaying) { return true }
        guard written.contains(where: \.meansNone) else { return false }
        let isOfBenefit: Bool = ["льгот", "бесплат"].contains { title.folded.contains($0) }
        let hasGround: Bool = WrittenCategory(title).isGround
        return written.contains { $0.isGround || $0.meansYes && (isOfBenefit || hasGround) }
    }
}
