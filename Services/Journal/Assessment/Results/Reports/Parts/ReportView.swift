import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// A report as a page shows it, for the partials `reports/head` and `reports/body`.
struct ReportView: Encodable, Sendable, Equatable {
    struct Cell: Encodable, Sendable, Equatable {
        let text: String
        let address: String?
        /// The CSS classes of the cell's element.
        let style: String
    }

    struct Figure: Encodable, Sendable, Equatable {
        let title: String
        let cell: Cell
    }

    struct Column: Encodable, Sendable, Equatable {
        let title: String
        let group: String?
        let isTurned: Bool
    }

    struct Row: Encodable, Sendable, Equatable {
        let number: Int?
        let name: Cell
        let cells: [Cell]
        let isTotal: Bool
    }

    struct Table: Encodable, Sendable, Equatable {
        let title: String
        /// The table's caption for screen readers.
        let caption: String
        /// The title of the column that names the rows.
        let corner: String
        let columns: [Column]
        let rows: [Row]
        let isNumbered: Bool
        /// The note with the number of rows, for a table that scrolls; nil if all rows fit.
        let extent: String?
        let isFolded: Bool
    }

    struct Part: Encodable, Sendable, Equatable {
        let title: String
        let isFolded: Bool
        let figures: [Figure]
        let tables: [Table]
        let notes: [String]
    }

    private static let rowsInFrame = 16

    var head: ReportHead
    private(set) var links: [ReportLink]
    let chart: ChartDrawing?
    /// The parts that have figures or rows; empty if the report has no data.
    let parts: [Part]

    init(_ report: any SchoolReport.Type, _ scope: ReportScope, _ body: ReportBody, _ visit: Visit, in tx: borrowing Transaction) throws {
        let names: ReportNames = try ReportNames(of: body.parts, for: visit, at: scope.school.id, in: tx)
        self.init(ReportHead(report, scope, body: body, visit), body, names, visit)
        links += scope.copyLinks(report, visit)
    }

    /// - Parameter isFolding: whether the parts after the first show only their titles until they are opened.
    init(_ head: ReportHead, _ body: ReportBody, _ names: ReportNames, isFolding: Bool = false, _ visit: Visit) {
        self.head = head
        links = body.links
        chart = body.chart.flatMap { ChartDrawing($0, visit) }
        parts = body.parts.enumerated().compactMap { place, part in
            let tables = part.tables.filter { !$0.rows.isEmpty }.map { table in
                Self.table(table, caption: [table.title, part.title].first { !$0.isEmpty } ?? head.heading, names, visit)
            }
            guard !tables.isEmpty || !part.figures.isEmpty else { return nil }
            let figures = part.figures.map { figure in
                let text = Self.text(of: names.shown(figure.cell), visit)
                let shown = text.isEmpty ? "—" : figure.cell.isPercent == true ? text + "\u{a0}%" : text
                return Figure(title: figure.title, cell: Cell(text: shown, address: names.shown(figure.cell).address, style: ""))
            }
            let isFolded = isFolding && place > 0 && !part.title.isEmpty
            return Part(title: part.title, isFolded: isFolded, figures: figures, tables: tables, notes: part.notes)
        }
    }

    private static func table(_ source: ReportTable, caption: String, _ names: ReportNames, _ visit: Visit) -> Table {
        let table = names.shown(source)
        // The page writes a row's number into the cell that names it.
        let corner = source.isNumbered ? 1 : 0
        let others = table.columns.indices.dropFirst(corner + 1)
        func cell(_ place: Int, of row: TableRow) -> Cell {
            let kind = place < table.columns.count ? table.columns[place].kind : .text
            let style = kind == .text ? "report-words" : kind == .figure ? "report-figure" : "report-mark"
            return Cell(
                text: text(of: row[place], visit), address: row[place].address,
                style: row[place].isAlarming ? style + " bad" : style)
        }
        return Table(
            title: source.title, caption: caption, corner: source.columns.first?.title ?? "",
            columns: table.columns[others].map { Column(title: $0.title, group: $0.group, isTurned: $0.isTurned) },
            rows: table.rows.map { row in
                Row(
                    number: source.isNumbered ? row[0].integer : nil, name: cell(corner, of: row),
                    cells: others.map { cell($0, of: row) }, isTotal: row.kind == .total)
            }, isNumbered: source.isNumbered,
            extent: table.rows.count > rowsInFrame ? visit.tr("Rows: %@. The table scrolls.", table.rows.count) : nil,
            isFolded: source.isFolded && !source.title.isEmpty)
    }

    private static func text(of cell: TableCell, _ visit: Visit) -> String {
        switch cell.value {
        case .text(let words): words
        case .number(let number): "\(number)"
        case .hundredths(let number): (number < 0 ? "−" : "") + Average.text(hundredths: abs(number), visit.language)
        case .day(let day): cell.pageText ?? day.short
        case .money, .empty: ""
        }
    }
}
