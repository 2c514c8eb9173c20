public import Foundation
public import Kernel

extension CSVTable {
    /// A recognised list for importers that ask for values by the names of columns.
    public init(_ table: Table) {
        let known = table.kind.columns.map(\.key).filter { table.places[$0] != nil }
        let given = table.kind.columns.filter { table.places[$0.key] != nil }.flatMap(\.gives)
        let others = table.header.map { $0.lowercased() }
        var seen: Set<String> = []
        self.init(
            columns: (known + given + others).filter { seen.insert($0).inserted },
            rows: table.rows.map { Row(line: $0.line, fields: $0.named) },
            damage: table.damage.map { Damage(line: $0.line, reason: "\($0.why)") })
    }

    /// Reads a file of any form as a list of one kind.
    ///
    /// - Throws: ``FileRefused``, or why the file cannot be opened.
    public init(contentsOfFile path: String, as kind: TableKind) throws {
        try self.init(try Data(contentsOf: URL(filePath: path)), name: path.split(separator: "/").last.map(String.init) ?? path, as: kind)
    }

    /// - Parameter name: of the file, as its sender calls it.
    public init(_ data: Data, name: String, as kind: TableKind) throws(FileRefused) {
        let table: CSVTable
        do {
            table = CSVTable(try Table(try TableFile(data, name: name), as: [kind]))
        } catch {
            // An importer that finds columns missing says so by itself, as it always did.
            guard let text = String(validating: data, as: UTF8.self), text.canBeKept else { throw error }
            table = CSVTable(text)
        }
        self = table
    }
}
