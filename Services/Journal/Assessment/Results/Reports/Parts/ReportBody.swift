import Foundation
import Kernel
import Spreadsheet

/// A report's content. Saved copies store it as JSON, so a new field must be optional and none may be renamed.
///
/// It names people by their identifiers: names are read when it is shown, so that an erasure reaches every copy.
package struct ReportBody: Codable, Sendable, Equatable {
    private enum CodingKeys: String, CodingKey {
        case title, notices, parts
    }

    /// The title if this is the list behind a figure; nil for the report itself.
    var title: String?
    /// Warnings shown above the report, such as that results are missing.
    var notices: [String] = []
    /// Links to related pages; like the chart, they appear on the page but not in files or saved copies.
    var links: [ReportLink] = []
    var chart: ReportChart?
    var parts: [ReportPart]
}

struct ReportLink: Encodable, Sendable, Equatable {
    let title: String
    let address: String

    init(_ title: String, _ address: String) {
        self.title = title
        self.address = address
    }
}

/// A section of a report, with figures, tables and signatures; on paper it begins a new sheet.
struct ReportPart: Codable, Sendable, Equatable {
    var title: String
    var figures: [ReportFigure]
    var tables: [ReportTable]
    /// Explanations of how the figures are counted, shown below the tables.
    var notes: [String]
    var signatures: [ReportSignature]
    var isLandscape: Bool

    init(
        _ title: String = "", figures: [ReportFigure] = [], tables: [ReportTable] = [], notes: [String] = [],
        signatures: [ReportSignature] = [], isLandscape: Bool = false
    ) {
        self.title = title
        self.figures = figures
        self.tables = tables
        self.notes = notes
        self.signatures = signatures
        self.isLandscape = isLandscape
    }
}

struct ReportFigure: Codable, Sendable, Equatable {
    let title: String
    let cell: ReportCell

    init(_ title: String, _ cell: ReportCell) {
        self.title = title
        self.cell = cell
    }
}

struct ReportSignature: Codable, Sendable, Equatable {
    let role: String
    /// The person who signs; nil where the name is written by hand.
    var person: UUID?
}

/// A table as kept copies store it, with identifiers for names. The first cell of a row names it.
///
/// `ReportNames` turns it into the `DataTable` that page, PDF and XLSX show.
struct ReportTable: Codable, Sendable, Equatable {
    var title: String
    var columns: [TableColumn]
    var rows: [ReportRow]
    var isNumbered: Bool
    /// Whether the page shows only its title until it is opened.
    var isFolded: Bool

    init(_ title: String = "", columns: [TableColumn], rows: [ReportRow], isNumbered: Bool = false, isFolded: Bool = false) {
        self.title = title
        self.columns = columns
        self.rows = rows
        self.isNumbered = isNumbered
        self.isFolded = isFolded
    }
}

struct ReportRow: Codable, Sendable, Equatable {
    /// The row's cells; columns beyond the last cell are empty.
    let cells: [ReportCell]
    let isTotal: Bool

    init(_ cells: [ReportCell], isTotal: Bool = false) {
        self.cells = cells
        self.isTotal = isTotal
    }
}

/// A cell of a report, which holds at most one value: a text, a number, a day, a pupil or staff.
struct ReportCell: Codable, Sendable, Equatable {
    /// Leaves out `address`: a saved copy has no links, since the lists behind its figures may have changed.
    private enum CodingKeys: String, CodingKey {
        case words, whole, fraction, isPercent, date, pupilID, staffIDs, isAlarming, birthdayOf
    }

    private(set) var words: String?
    private(set) var whole: Int?
    /// A fractional value, in hundredths.
    private(set) var fraction: Int?
    private(set) var isPercent: Bool?
    private(set) var date: Day?
    private(set) var pupilID: UUID?
    private(set) var staffIDs: [UUID]?
    private(set) var isAlarming: Bool?
    /// The pupil whose birthday it shows. Like a name it is read when it is shown.
    private(set) var birthdayOf: UUID?
    private(set) var address: String?

    static let empty = ReportCell()

    static func text(_ words: String?) -> ReportCell { ReportCell(words: words?.isEmpty == false ? words : nil) }
    static func number(_ number: Int?) -> ReportCell { ReportCell(whole: number) }
    static func hundredths(_ hundredths: Int?) -> ReportCell { ReportCell(fraction: hundredths) }
    /// Returns a cell of hundredths of a per cent; a table shows «%» in the column's title, a figure by the number.
    static func percent(_ hundredths: Int?) -> ReportCell { ReportCell(fraction: hundredths, isPercent: true) }
    static func day(_ day: Day?) -> ReportCell { ReportCell(date: day) }
    static func pupil(_ id: UUID) -> ReportCell { ReportCell(pupilID: id) }
    static func birthday(of pupil: UUID) -> ReportCell { ReportCell(birthdayOf: pupil) }
    static func staff(_ ids: [UUID]) -> ReportCell { ReportCell(staffIDs: ids.isEmpty ? nil : ids) }

    /// Returns a cell for a result, numeric where possible so that spreadsheets can calculate with it.
    static func mark(_ value: String?) -> ReportCell {
        guard let value else { return .empty }
        let cell: ReportCell = Int(value).map { .number($0) } ?? .text(value)
        return cell.alarming(["2", "1", "незач", AssessmentRules.notAssessed].contains(value))
    }

    /// Returns the cell as a link to `address`; an empty cell or a count of 0 gets no link.
    func opening(_ address: @autoclosure () -> String?) -> ReportCell {
        let isEmpty = words == nil && (whole ?? 0) == 0 && fraction == nil && date == nil && pupilID == nil && staffIDs == nil
        var cell = self
        cell.address = isEmpty ? nil : address()
        return cell
    }

    func alarming(_ isAlarming: Bool = true) -> ReportCell {
        var cell = self
        cell.isAlarming = isAlarming ? true : nil
        return cell
    }
}
