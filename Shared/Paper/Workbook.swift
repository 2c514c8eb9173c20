import Spreadsheet

/// A paper as sheets of an XLSX: one for each table, with what precedes the table above it and the rest below.
struct Workbook {
    let paper: Paper
    let words: PaperWords

    var sheets: [Spreadsheet] {
        var names = SheetNames()
        let parts = paper.parts.isEmpty ? [Paper.Part(blocks: [])] : paper.parts
        return parts.flatMap { sheets(of: $0, &names) }
    }

    private func sheets(of part: Paper.Part, _ names: inout SheetNames) -> [Spreadsheet] {
        var tables: [(above: [(String, TableCell)], table: DataTable)] = []
        var lines: [(String, TableCell)] = []
        for block in part.blocks {
            switch block {
            case .heading(let text), .text(let text), .notice(let text): lines.append((text, .empty))
            case .fact(let label, let value): lines.append((label, value))
            case .table(let table):
                tables.append((lines, table))
                lines = []
            }
        }
        if tables.isEmpty { tables = [([], DataTable(columns: [.init(""), .init(""), .init("")], rows: []))] }
        let head: [(String, TableCell)] = [
            (paper.schoolLabel ?? words.school, .text(paper.school)), (words.period, .text(paper.period)), (words.asOf, .day(paper.asOf)),
        ]
        let signed = part.signatures.map { ($0.role, TableCell.text("______________ \($0.name)")) }
        return tables.enumerated().map { place, sheet in
            let below = (place == tables.count - 1 ? lines : []) + signed
            return Spreadsheet(
                name: names.next(sheet.table.name ?? (part.title.isEmpty ? paper.title : part.title)),
                heading: [paper.title, part.title].filter { !$0.isEmpty }.joined(separator: ". "), facts: head + sheet.above,
                table: sheet.table, factsBelow: below)
        }
    }
}

/// Names that an office program takes: at most 31 units of UTF-16, none of `[]:*?/\`, no apostrophe, no two alike in any case.
private struct SheetNames {
    private var taken: Set<String> = ["", "history"]

    mutating func next(_ wanted: String) -> String {
        var name = String(
            String.UnicodeScalarView(wanted.unicodeScalars.filter { $0.value >= 32 && !"[]:*?/\\'".unicodeScalars.contains($0) }))
        name = String(name.prefix(25))
        while name.utf16.count > 25 { name.removeLast() }
        var free = name
        var number = 1
        while !taken.insert(free.lowercased()).inserted {
            number += 1
            free = "\(name) \(number)"
        }
        return free
    }
}
