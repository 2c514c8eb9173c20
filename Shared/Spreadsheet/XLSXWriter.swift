import CXLSXWriter
import Foundation
import Kernel

/// Hands sheets to libxlsxwriter.
struct XLSXWriter {
    private typealias Sheet = UnsafeMutablePointer<lxw_worksheet>
    private typealias Format = UnsafeMutablePointer<lxw_format>

    private struct Look: Hashable {
        let style: Spreadsheet.Style
        let numberFormat: String?
    }

    private let book: UnsafeMutablePointer<lxw_workbook>
    private var formats: [Look: Format] = [:]

    /// Returns the XLSX of these sheets, by way of a temporary file: the library writes only to a path.
    static func bytes(of sheets: [Spreadsheet]) throws -> Data {
        let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        guard let book = workbook_new(path) else { throw SpreadsheetFailed(reason: "no memory") }
        var writer = XLSXWriter(book: book)
        let unfit = Set("[]:*?/\\")
        for source in sheets {
            let name = String(xmlText(source.name).filter { !unfit.contains($0) }.prefix(31))
            guard let sheet = workbook_add_worksheet(book, name) else {
                workbook_close(book)
                throw SpreadsheetFailed(reason: "no sheet may be called «\(name)»")
            }
            writer.write(source, to: sheet)
        }
        let result = workbook_close(book)
        guard result == LXW_NO_ERROR else {
            throw SpreadsheetFailed(reason: lxw_strerror(result).map { String(cString: $0) } ?? "\(result)")
        }
        return try Data(contentsOf: URL(filePath: path))
    }

    private mutating func write(_ source: Spreadsheet, to sheet: Sheet) {
        for (column, width) in source.widths.enumerated() {
            worksheet_set_column(sheet, UInt16(column), UInt16(column), width, nil)
        }
        worksheet_set_landscape(sheet)
        worksheet_set_paper(sheet, 9)  // A4
        if let row = source.titleRow.map({ UInt32($0) }) {
            worksheet_freeze_panes(sheet, row + 1, source.frozenColumns)
            worksheet_repeat_rows(sheet, row, row)
            worksheet_fit_to_pages(sheet, 1, 0)
        }
        for cell in source.cells { write(cell, to: sheet) }
    }

    private mutating func write(_ cell: Spreadsheet.Cell, to sheet: Sheet) {
        let row = UInt32(cell.row)
        let column = UInt16(cell.column)
        let format = format(for: Look(style: cell.style, numberFormat: cell.value.numberFormat))
        if let last = cell.last {
            worksheet_merge_range(sheet, row, column, UInt32(last.row), UInt16(last.column), "", format)
        }
        switch cell.value {
        case .text(let text): worksheet_write_string(sheet, row, column, Self.xmlText(text), format)
        case .number(let number, _), .share(let number): worksheet_write_number(sheet, row, column, number, format)
        case .money(let sum): worksheet_write_number(sheet, row, column, Double(sum.kopecks) / 100, format)
        case .day(let day):
            var moment = lxw_datetime(
                year: Int32(day.year), month: Int32(day.month), day: Int32(day.day), hour: 0, min: 0, sec: 0)
            worksheet_write_datetime(sheet, row, column, &moment, format)
        }
    }

    /// Returns the cached cell format for a look; nil for plain text, so that an empty text makes no cell.
    private mutating func format(for look: Look) -> Format? {
        let style = look.style
        guard style != Spreadsheet.Style() || look.numberFormat != nil else { return nil }
        if let known = formats[look] { return known }
        let format: Format? = workbook_add_format(book)
        if let numberFormat = look.numberFormat { format_set_num_format(format, numberFormat) }
        if style.isFramed { format_set_border(format, UInt8(LXW_BORDER_THIN.rawValue)) }
        if style.isBold { format_set_bold(format) }
        if style.isLarge { format_set_font_size(format, 14) }
        if style.wraps { format_set_text_wrap(format) }
        if let kind = style.alignment {
            let side = kind == .text ? LXW_ALIGN_LEFT : kind == .figure ? LXW_ALIGN_RIGHT : LXW_ALIGN_CENTER
            format_set_align(format, UInt8(side.rawValue))
            format_set_align(format, UInt8(LXW_ALIGN_VERTICAL_TOP.rawValue))
        }
        formats[look] = format
        return format
    }

    /// Replaces the signs that the library would end the text at, or write into a file that no program opens.
    private static func xmlText(_ text: String) -> String {
        let scalars: [Unicode.Scalar] = text.unicodeScalars.map { [0, 0xFFFE, 0xFFFF].contains($0.value) ? " " : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}

extension Spreadsheet.Value {
    /// The Excel number format, in English notation; whoever opens the file sees his country's separators.
    fileprivate var numberFormat: String? {
        switch self {
        case .text: nil
        case .number(_, let decimals): decimals == 0 ? "0" : "0." + String(repeating: "0", count: decimals)
        case .money: "#,##0.00"
        case .day: "dd.mm.yyyy"
        case .share: "0%"
        }
    }
}
