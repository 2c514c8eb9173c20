public import Foundation
public import Kernel

/// One sheet of an XLSX file: a table under its heading, or a form whose cells stand where somebody else wants them.
public struct Spreadsheet: Sendable {
    public enum Value: Sendable, Equatable {
        case text(String)
        /// With so many decimals.
        case number(Double, decimals: Int)
        /// A number of roubles with two decimals.
        case money(Money)
        case day(Day)
        /// Shown in whole per cent.
        case share(Double)
    }

    /// A value in its place. Rows and columns count from 0.
    public struct Cell: Sendable {
        let row: Int
        let column: Int
        let value: Value
        var style = Style()
        /// The last of the cells that are merged with it.
        var last: (row: Int, column: Int)?
    }

    struct Style: Sendable, Hashable {
        var alignment: TableColumn.Kind?
        var isFramed = false
        var isBold = false
        var isLarge = false
        var wraps = false
    }

    /// The name of the sheet; at most 31 characters of it are used, without `[]:*?/\`.
    let name: String
    /// A later cell replaces an earlier one in the same place.
    let cells: [Cell]
    /// Of the first columns, in characters.
    let widths: [Double]
    /// The row that stays in sight and is printed on every page; nil for a form.
    let titleRow: Int?
    /// How many of the first columns stay in sight, together with the row of titles.
    public var frozenColumns: UInt16 = 0

    /// The file's type, for the answer that carries it.
    public static let type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

    /// The bytes of the file.
    public func xlsx() throws -> Data { try Self.xlsx([self]) }

    /// The bytes of a file with several sheets.
    ///
    /// - Throws: `SpreadsheetFailed` with the library's words.
    public static func xlsx(_ sheets: [Spreadsheet]) throws -> Data { try XLSXWriter.bytes(of: sheets) }
}

/// The library could not write the file.
public struct SpreadsheetFailed: Error {
    public let reason: String
}
