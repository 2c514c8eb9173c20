/// The one table value: a page, a PDF and an XLSX are all drawn from it.
public struct DataTable: Sendable, Equatable {
    /// The name of its sheet in a paper's XLSX; without one, the title of its part.
    public let name: String?
    public let columns: [TableColumn]
    public let rows: [TableRow]
    /// How many of the first columns a PDF repeats beside those that did not fit: a number and a name are two.
    public let repeatedColumns: Int

    public init(name: String? = nil, columns: [TableColumn], rows: [TableRow], repeatedColumns: Int = 1) {
        self.name = name
        self.columns = columns
        self.rows = rows
        self.repeatedColumns = repeatedColumns
    }
}

/// A column of a ``DataTable``.
///
/// Stored reports hold columns as JSON, so a new field must be optional and none may be renamed.
public struct TableColumn: Codable, Sendable, Equatable {
    /// Aligns every cell of the column, whether it holds a number or a word.
    public enum Kind: String, Codable, Sendable {
        /// Words: they stand to the left, wrap, and take the room that is left over.
        case text
        /// Numbers and sums, to the right.
        case figure
        /// A sign or two, in the middle: a mark, «н/а», a tick.
        case mark
    }

    public let title: String
    public let kind: Kind
    /// A common title shown above this column and its neighbours with the same group.
    public let group: String?
    /// The title reads from bottom to top, so that the column can be narrow.
    public let isTurned: Bool
    /// The width in an XLSX, in characters; nil fits the column to its cells.
    public let width: Double?

    public init(
        _ title: String, _ kind: Kind = .text, group: String? = nil, isTurned: Bool = false, width: Double? = nil
    ) {
        self.title = title
        self.kind = kind
        self.group = group
        self.isTurned = isTurned
        self.width = width
    }
}

public struct TableRow: Sendable, Equatable {
    public enum Kind: Sendable {
        case plain
        /// Bold.
        case total
        /// Its first cell spans the table, and names the rows below.
        case heading
    }

    /// Cells that are missing at the end are empty.
    public let cells: [TableCell]
    public let kind: Kind

    public init(_ cells: [TableCell], _ kind: Kind = .plain) {
        self.cells = cells
        self.kind = kind
    }

    /// Returns the cell of a column; an empty one where the row ends before it.
    public subscript(column: Int) -> TableCell { column < cells.count ? cells[column] : .empty }
}
