/// A sheet of a spreadsheet, or a whole text file: rows of cells as a person reads them.
public struct Sheet: Sendable, Equatable {
    public struct Row: Sendable, Equatable {
        /// The number that the file's author sees: the line of a text file, the row of a sheet.
        public let number: Int
        /// The trimmed texts of the cells; numbers have a point and no exponent, and dates read `2013-05-14`.
        public let cells: [String]
        /// Whether somebody has hidden it.
        public var isHidden = false

        public init(number: Int, cells: [String], isHidden: Bool = false) {
            self.number = number
            self.cells = cells
            self.isHidden = isHidden
        }

        public var isEmpty: Bool { cells.allSatisfy(\.isEmpty) }

        /// The cell of a column; empty beyond the row's end.
        public subscript(_ column: Int) -> String { cells.indices.contains(column) ? cells[column] : "" }
    }

    /// The sheet's name; empty for a text file.
    public let name: String
    public var isHidden = false
    public let rows: [Row]
    /// The rows that could not be parsed, each with the reason.
    public var damage: [(row: Int, why: Sentence)] = []

    /// The merged ranges that hold a value. It stands in their first cell; ``spread`` has it in all.
    public internal(set) var merges: [Merge] = []
    /// The indices of the hidden columns, from 0.
    public internal(set) var hiddenColumns: Set<Int> = []

    public init(name: String, isHidden: Bool = false, rows: [Row], damage: [(row: Int, why: Sentence)] = []) {
        self.name = name
        self.isHidden = isHidden
        self.rows = rows
        self.damage = damage
    }

    public static func == (left: Sheet, right: Sheet) -> Bool {
        left.name == right.name && left.isHidden == right.isHidden && left.rows == right.rows
            && left.merges == right.merges && left.hiddenColumns == right.hiddenColumns
            && left.damage.elementsEqual(right.damage) { $0.row == $1.row && $0.why == $1.why }
    }

    /// Why a cell has no value: it shows an error, or holds a formula that was never calculated. Nil for any other.
    public static func fault(of cell: String) -> Sentence? {
        guard cell.utf8.first == UInt8(ascii: "#") else { return nil }
        if cell == uncalculated {
            return Sentence("A formula has no value here: open the file in Excel or LibreOffice, save it and bring it again.")
        }
        return errors.contains(cell) ? Sentence("A cell shows the error %@: put the value in its place.", cell) : nil
    }

    /// What stands in the cell of a formula without a value.
    static let uncalculated = "#FORMULA!"
    private static let errors: Set<String> = [
        "#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NUM!", "#NULL!", "#SPILL!", "#CALC!", "#Н/Д", "#ССЫЛКА!", "#ЗНАЧ!", "#ДЕЛ/0!",
        "#ИМЯ?", "#ЧИСЛО!", "#ПУСТО!",
    ]

    /// The text of a cell that its file marks as an error.
    static func error(_ shown: String) -> String { errors.contains(shown) ? shown : "#VALUE!" }

    /// `A`, `B` … `AA`: what a spreadsheet writes above a column.
    public static func letters(ofColumn index: Int) -> String {
        let last = String(Unicode.Scalar(UInt8(65 + index % 26)))
        return index < 26 ? last : letters(ofColumn: index / 26 - 1) + last
    }
}

/// How large a list may be: real ones stay far below, and everything above is refused at once. Pages take less: ``TableBudget``.
public enum TableLimits {
    public static let bytes = 20 << 20
    public static let rows = 200_000
    public static let columns = 256
    /// The maximum number of cells in all sheets, counting empty ones between filled ones and those in merged ranges.
    public static let cells = 8_000_000
    public static let sheets = 1000
    /// The maximum number of styles, which is more than Excel allows.
    static let styles = 100_000
    /// The maximum unpacked size of an office file, in bytes.
    public static let unpacked = 400 << 20
    /// The maximum size of a cell, in bytes.
    static let cellLength = 2 << 20

    public static let tooLarge = FileRefused(
        Sentence("The file is larger than any list of a school: it may have %@ MB and %@ rows.", "\(bytes >> 20)", "\(rows)"))
    static let longCell = FileRefused(Sentence("One cell holds more than %@ MB of text: shorten it.", "\(cellLength >> 20)"))
    static let tooComplex = FileRefused(
        Sentence("The file has too many sheets, headers, styles or other parts: copy the list alone into a new file."))
    static let cannotBeKept = FileRefused(
        Sentence("The file holds signs that are no text: the character 0, or letters with dozens of accents."))
}

extension String {
    /// The text cut to the 2000 characters that a page shows of a cell.
    public var shortenedCell: String { utf8.count > 2000 && !dropFirst(2000).isEmpty ? prefix(2000) + "…" : self }

    /// The text trimmed, and with ASCII digits for full-width ones unless it has letters.
    var cell: String { utf8.contains(0xEF) && !contains(where: \.isLetter) ? NumberSpelling.narrowed(withoutMargins) : withoutMargins }

    /// The text trimmed of whitespace and invisible characters.
    private var withoutMargins: String {
        func isNothing(_ scalar: Unicode.Scalar) -> Bool {
            scalar.properties.isWhitespace || (0x200B...0x200F).contains(scalar.value) || scalar.value == 0xFEFF
        }
        guard let first = unicodeScalars.first, let last = unicodeScalars.last, isNothing(first) || isNothing(last) else { return self }
        let start = unicodeScalars.drop(while: isNothing)
        guard let end = start.lastIndex(where: { !isNothing($0) }) else { return "" }
        let trimmed = String(start.prefix(through: end))
        return trimmed.unicodeScalars.contains("\u{feff}") ? trimmed.replacing("\u{feff}", with: "") : trimmed
    }

    /// The text trimmed, with single plain spaces inside: office programs insert non-breaking and zero-width ones.
    var plain: String {
        var scalars = String.UnicodeScalarView()
        var isBlank = true
        for scalar in unicodeScalars {
            switch scalar.value {
            // Zero width, the mark of a file's beginning, a hyphen that is not there.
            case 0x200B...0x200F, 0xFEFF, 0xAD, 0x2060: continue
            case _ where scalar.properties.isWhitespace:
                if !isBlank { scalars.append(" ") }
                isBlank = true
            default:
                scalars.append(scalar)
                isBlank = false
            }
        }
        if isBlank, !scalars.isEmpty { scalars.removeLast() }
        return String(scalars)
    }
}
