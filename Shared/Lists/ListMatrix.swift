public import Tables
import Web

/// What a list would store, as a table with a title for each row and column. The preview shows it in place of the first records.
public struct ListMatrix: Sendable, Codable, Equatable {
    public struct Cell: Sendable, Codable, Equatable {
        public let value: String
        /// A second line in small print.
        public let note: String

        public init(_ value: String, note: String = "") {
            self.value = value
            self.note = note
        }
    }

    public struct Row: Sendable, Codable, Equatable {
        /// The name of a record; empty for a sum.
        public let name: String
        /// The title of a row of sums.
        public let sum: Sentence?
        public let cells: [Cell]

        public init(_ name: String, _ cells: [Cell]) { (self.name, sum, self.cells) = (name, nil, cells) }

        public init(sum: Sentence, _ cells: [Cell]) { (name, self.sum, self.cells) = ("", sum, cells) }
    }

    public let heading: Sentence
    /// The title above the rows' titles.
    public let corner: Sentence
    public let columns: [String]
    public let rows: [Row]

    public init(_ heading: Sentence, corner: Sentence, columns: [String], rows: [Row]) {
        self.heading = heading
        self.corner = corner
        self.columns = columns
        self.rows = rows
    }
}

/// A ``ListMatrix`` in the reader's language.
struct MatrixView: Encodable, Sendable {
    struct Row: Encodable, Sendable {
        let title: String
        let cells: [ListMatrix.Cell]
        let isSum: Bool
    }

    let heading: String
    let corner: String
    let titles: [String]
    let lines: [Row]

    init(_ matrix: ListMatrix, _ visit: Visit) {
        heading = visit.tr(matrix.heading)
        corner = visit.tr(matrix.corner)
        titles = matrix.columns
        lines = matrix.rows.map { row in Row(title: row.sum.map { visit.tr($0) } ?? row.name, cells: row.cells, isSum: row.sum != nil) }
    }
}
