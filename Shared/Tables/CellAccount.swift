/// A report of the parts of a file that were not used, with reasons, and of the guesses made in reading it.
///
/// Pages show it; commands print ``lines``.
public struct CellAccount: Sendable, Codable, Equatable {
    /// A sheet, a column, a row or a cell that was not used.
    public struct Entry: Sendable, Codable, Hashable {
        public let place: Sentence
        /// The beginning of what stands there.
        public let excerpt: String
        public let why: Sentence
    }

    /// So many entries and guesses are kept; further ones are only counted.
    public static let limit = 1000

    public private(set) var unused: [Entry] = []
    public private(set) var guesses: [Sentence] = []
    /// How many did not fit under the ``limit``.
    public private(set) var more = 0
    /// True for a text document, whose sheets a page calls tables.
    var isOfDocument: Bool?
    /// An index of ``guesses``, since every row of a long list may repeat one. It is not stored.
    private var guessed: Set<Sentence> = []

    private enum CodingKeys: String, CodingKey {
        case unused, guesses, more, isOfDocument
    }

    public init() {}

    public static func == (left: CellAccount, right: CellAccount) -> Bool {
        left.unused == right.unused && left.guesses == right.guesses && left.more == right.more
    }

    public var isEmpty: Bool { unused.isEmpty && guesses.isEmpty }

    /// The report's lines in English, as a command prints them.
    public var lines: [String] {
        unused.map { "not used: \($0.place)\($0.excerpt.isEmpty ? "" : " (\($0.excerpt))"): \($0.why)" } + guesses.map { "note: \($0)" }
            + (more > 0 ? ["not used or guessed: \(more) more"] : [])
    }

    /// The report without the cells' contents, for importers that may not store them.
    public var withoutExcerpts: CellAccount {
        var bare = self
        bare.unused = unused.map { Entry(place: $0.place, excerpt: "", why: $0.why) }
        return bare
    }

    /// Records a guess about how the file was meant; a repeated one is recorded once.
    public mutating func guess(_ sentence: Sentence) {
        if guessed.count != guesses.count { guessed = Set(guesses) }
        guard !guessed.contains(sentence) else { return }
        guard guesses.count < Self.limit else { return more += 1 }
        guessed.insert(sentence)
        guesses.append(sentence)
    }

    /// Records a part of the file as unused, unless all of its cells are empty.
    public mutating func skip(_ place: Sentence, cells: some Sequence<String>, why: Sentence) {
        let excerpt = Self.excerpt(cells)
        guard !excerpt.isEmpty else { return }
        if unused.count < Self.limit { unused.append(Entry(place: place, excerpt: excerpt, why: why)) } else { more += 1 }
    }

    public mutating func skip(_ sheet: Sheet, why: Sentence) {
        // What is struck through in this sheet is not read after all.
        let struck = XLSXWorkbook.struck(sheet: sheet.name, rows: "").text
        guesses.removeAll { $0.text == struck && $0.values.first == sheet.name }
        skip(Sentence("Sheet «%@»", sheet.name), cells: sheet.rows.lazy.flatMap(\.cells), why: why)
    }

    /// - Parameter index: of the column, from 0; its letter names one without a title.
    public mutating func skip(column title: String, at index: Int, values: [String], why: Sentence) {
        let place = title.isEmpty ? Sentence("Column %@", Sheet.letters(ofColumn: index)) : Sentence("Column «%@»", Self.excerpt([title]))
        skip(place, cells: values.lazy.filter { !$0.isEmpty }.prefix(3), why: why)
    }

    /// - Parameter sheet: its name, where the file has several.
    public mutating func skip(row: Int, of sheet: String = "", cells: [String], why: Sentence) {
        skip(sheet.isEmpty ? Sentence("Row %@", "\(row)") : Sentence("Sheet «%@», row %@", sheet, "\(row)"), cells: cells, why: why)
    }

    /// Records as unused, row by row, a sheet's filled cells outside `used`. Any cell of a merged range stands for it.
    public mutating func skipRest(of sheet: Sheet, used: Set<Sheet.Place>, why: Sentence) {
        var used = used
        for merge in sheet.merges {
            let isUsed = sheet.rows[sheet.indices(ofRows: merge.rows)].contains { row in
                merge.columns.contains { used.contains(Sheet.Place(row: row.number, column: $0)) }
            }
            if isUsed { used.insert(Sheet.Place(row: merge.rows.lowerBound, column: merge.columns.lowerBound)) }
        }
        for row in sheet.rows {
            let rest = row.cells.indices.filter { !used.contains(Sheet.Place(row: row.number, column: $0)) }
            skip(row: row.number, of: sheet.name, cells: rest.map { row.cells[$0] }, why: why)
        }
    }

    /// Adds what another account has and this one has not.
    public mutating func add(_ other: CellAccount) {
        isOfDocument = isOfDocument ?? other.isOfDocument
        let known = Set(unused)
        let named = Set(unused.map(\.place))
        // A list that is kept without its unknown columns finds them empty when it is read again.
        let new = other.unused.filter { !known.contains($0) && !($0.why == RowReader.emptyColumn && named.contains($0.place)) }
        let room = max(0, Self.limit - unused.count)
        unused += new.prefix(room)
        more = max(more, other.more) + max(0, new.count - room)
        for sentence in other.guesses { guess(sentence) }
    }

    /// Takes back guesses, and unused parts by their places. Of several parts with one place, each mention takes back one.
    public mutating func withdraw(_ sentences: [Sentence]) {
        var left: [Sentence: Int] = Dictionary(sentences.map { ($0, 1) }, uniquingKeysWith: +)
        guesses.removeAll { left[$0] != nil }
        guessed = Set(guesses)
        unused = unused.filter { entry in
            guard let count = left[entry.place], count > 0 else { return true }
            left[entry.place] = count - 1
            return false
        }
    }

    /// The first hundred letters or so of some cells.
    static func excerpt(_ cells: some Sequence<String>, separator: String = " · ") -> String {
        var text = ""
        for cell in cells where !cell.isEmpty {
            guard text.count < 100 else { return text + " …" }
            let shown = CellValue.text.shown(String(cell.prefix(100)).plain)
            text += (text.isEmpty ? "" : separator) + shown + (cell.dropFirst(100).isEmpty ? "" : "…")
        }
        return text
    }

    static let hidden = Sentence("It is hidden.")
    static let noList = Sentence("It has no header of this list.")
    public static let unknownColumn = Sentence("Its title is none of those that are read from this list.")
}
