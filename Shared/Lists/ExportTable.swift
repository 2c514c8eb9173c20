import Directory
public import Foundation
public import Kernel
public import Postgres
import Spreadsheet
import Tables

/// One table of a school's export (EX-3), with its entry in the ZIP's README.
public struct ExportTable: Sendable {
    /// A column that a statement gives: its title, and the expression of its text.
    public struct Column: Sendable {
        let title: String
        let text: SQL
        /// What is written for a stored code.
        var words: [String: String] = [:]

        /// A text or a number; a code that is among `words` is written as its word.
        public static func text(_ title: String, _ value: SQL, words: [String: String] = [:]) -> Column {
            Column(title: title, text: "(\(value))::text", words: words)
        }

        public static func day(_ title: String, _ value: SQL) -> Column {
            Column(title: title, text: "to_char(\(value), 'YYYY-MM-DD')")
        }

        public static func moment(_ title: String, _ value: SQL, in zone: SchoolZone) -> Column {
            Column(title: title, text: "to_char((\(value)) at time zone \(zone.identifier), 'YYYY-MM-DD HH24:MI')")
        }

        /// Kopecks, written as roubles with a decimal comma.
        public static func money(_ title: String, _ value: SQL) -> Column {
            Column(title: title, text: "replace(round((\(value))::numeric / 100, 2)::text, '.', ',')")
        }

        /// «да», or nothing.
        public static func flag(_ title: String, _ value: SQL) -> Column {
            Column(title: title, text: "case when \(value) then 'да' end")
        }
    }

    /// The title of the column by which the files of all services are joined.
    public static let personCode = "Код человека"
    /// What a README says of a table that comes in two forms.
    public static let aboutWorkbooks = """
        Файл XLSX повторяет CSV с тем же именем. В Excel и LibreOffice открывайте XLSX: \
        в CSV они теряют ведущие нули и округляют длинные номера.
        """

    /// The file's name without its extension.
    public let name: String
    public let about: String
    public let columns: [String]
    public let rows: [[String]]

    public init(_ name: String, about: String = "", columns: [String], rows: [[String]]) {
        self.name = name
        self.about = about
        self.columns = columns
        self.rows = rows
    }

    /// Reads a table by one statement. A null is an empty cell.
    ///
    /// - Parameter source: the statement behind its `from`, with its conditions and order.
    public init(
        _ name: String, about: String, _ columns: [Column], from source: SQL, in tx: borrowing Transaction
    ) throws {
        var list: SQL = ""
        for (place, column) in columns.enumerated() {
            list = "\(list)\(unescaped: place == 0 ? "" : ", ")coalesce(\(column.text), '')"
        }
        let stored: [[String]] = try tx.rows("select array[\(list)] from \(source)", as: [String].self)
        let rows: [[String]] = stored.map { row in zip(columns, row).map { column, cell in column.words[cell] ?? cell } }
        self.init(name, about: about, columns: columns.map(\.title), rows: rows)
    }

    /// Reads a table whose rows are each about somebody: his name comes first and his code last.
    ///
    /// The rows are in the order of names, and each person's in the order of `source`.
    public init(
        _ name: String, about: String, of person: SQL, _ columns: [Column], from source: SQL,
        in tx: borrowing Transaction
    ) throws {
        let table = try ExportTable(
            name, about: about, columns + [.text(Self.personCode, person)], from: source, in: tx)
        let byCode: [String: [[String]]] = Dictionary(grouping: table.rows) { $0.last ?? "" }
        let codes: [(text: String, id: UUID)] = byCode.keys.compactMap { text in
            UUID(uuidString: text).map { (text, $0) }
        }
        let people: [UUID: PersonRecord] = try Directory.people(codes.map(\.id), in: tx)
        let nobody = PersonName(surname: KeptBook.nobody, given: "")
        let ordered: [(text: String, id: UUID)] = codes.sortedByName { NameOrder(people[$0.id]?.name ?? nobody, id: $0.id) }
        let rows: [[String]] = ordered.flatMap { code -> [[String]] in
            (byCode[code.text] ?? []).map { [people[code.id]?.name.full ?? KeptBook.nobody] + $0 }
        }
        self.init(name, about: about, columns: ["ФИО"] + table.columns, rows: rows)
    }

    public var csv: (name: String, content: Data) {
        ("\(name).csv", CSV(.spreadsheet, columns: columns, rows: rows).data)
    }

    /// Returns the table as a workbook of texts, so that a spreadsheet keeps leading zeros, long digits and a plus.
    ///
    /// - Parameter sums: the titles of the columns that hold money, which can be added up there.
    public func xlsx(sums: Set<String> = []) throws -> (name: String, content: Data) {
        let values: [[Spreadsheet.Value]] = rows.map { row in
            zip(columns, row).map { title, cell -> Spreadsheet.Value in
                guard sums.contains(title), let sum = Money(cell) else { return .text(cell) }
                return .money(sum)
            }
        }
        return ("\(name).xlsx", try Spreadsheet(name: name, titles: columns, rows: values).xlsx())
    }

    /// The table's two lines in a README.
    public var entry: String { "\(name).csv: \(about)\n  Столбцы: \(columns.joined(separator: "; ")).\n" }
}
