import Foundation
import Tables

/// A text that is a table whatever its columns are called, and not written questions with a semicolon or a comma.
struct TextTable {
    /// The titles, and the rows below them.
    let rows: [Sheet.Row]

    /// Returns nil for a workbook, and for a text that does not begin with short titles above rows as wide as they.
    init?(_ file: TableFile) {
        guard let text = file.plainText, let rows = Self.rows(of: text, name: file.name), let head = rows.first,
            Self.areTitles(head.cells)
        else { return nil }
        let below = rows.dropFirst()
        guard below.count(where: { $0.cells.count == head.cells.count }) * 2 >= max(1, below.count),
            !below.contains(where: { WrittenLine($0.cells.joined(separator: " ").trimmed).givesAnswer })
        else { return nil }
        self.rows = rows
    }

    /// Splits a text by the separator of its first line. Outside a CSV file, a sign before a space is punctuation.
    private static func rows(of text: String, name: String) -> [Sheet.Row]? {
        let line = String(text.drop(while: \.isNewline).prefix(2000).prefix { !$0.isNewline })
        guard let separator = ["\t", ";", ","].first(where: { line.contains($0) }),
            separator == "\t" || name.lowercased().hasSuffix(".csv") || !line.contains(separator + " ")
        else { return nil }
        let declared = line.lowercased().hasPrefix("sep=") ? text : "sep=\(separator)\n\(text)"
        return try? TableFile(text: declared).grids().first?.rows
    }

    /// Whether cells are a few words each, and neither a sentence nor a numbered question.
    private static func areTitles(_ cells: [String]) -> Bool {
        let titles = cells.filter { !$0.isEmpty }
        guard titles.count > 1, !titles[0].contains(where: \.isNumber), WrittenLine.item(titles[0]) == nil else {
            return false
        }
        return titles.allSatisfy { $0.split(separator: " ").count <= 4 && !$0.contains(where: "?!:={<".contains) }
    }
}
