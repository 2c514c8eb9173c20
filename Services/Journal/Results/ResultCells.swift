import Spreadsheet

extension Spreadsheet.Cell {
    /// Returns a cell for a mark: a number where possible, so that spreadsheets can calculate with it, else text.
    static func mark(_ value: String?) -> Spreadsheet.Cell {
        guard let value else { return .empty }
        guard let number = Int(value) else { return .text(value) }
        return .number(number)
    }

    /// An average or a share in hundredths; empty where there is none.
    static func average(_ hundredths: Int?) -> Spreadsheet.Cell {
        guard let hundredths else { return .empty }
        return .hundredths(hundredths)
    }
}
