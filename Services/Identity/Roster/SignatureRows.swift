import Foundation
import Kernel
import Tables

/// Finds signatures, such as «Классный руководитель Громова А.И.», among the refused rows of a list.
///
/// A row that could be a person's stays refused, because a refused row keeps a complete list from ending anybody.
enum SignatureRows {
    /// Beginnings that are nobody's name.
    private static let phrases: [String] = [
        "классный руководитель", "кл руководитель", "кл рук", "директор школы", "заместитель директора", "зам директора", "и о директора",
        "социальный педагог", "список составил", "список составила", "подпись",
    ]
    /// Words that begin a signature but could be surnames, so they count only with initials, a colon or a line.
    private static let words: Set<String> = [
        "директор", "завуч", "секретарь", "руководитель", "исполнитель", "ответственный", "ответственная", "составил", "составила",
    ]

    /// Records the signature rows in `account` as skipped.
    ///
    /// - Returns: the other refused lines.
    static func remove(from bad: [BadLine], of table: Table, noting account: inout CellAccount) -> [BadLine] {
        guard !bad.isEmpty else { return [] }
        var rows: [Int: [String]] = [:]
        for row in table.rows { rows[row.line] = row.cells }
        for row in table.damage { rows[row.line] = row.cells }
        var others: [BadLine] = []
        for line in bad {
            var cells: [String] = rows[line.line] ?? []
            // A title gives its class to every row below it.
            if let place = table.places["class"], place < cells.count, ClassName(cells[place]) != nil { cells[place] = "" }
            if line.subject == nil, isSignature(cells, in: table) {
                account.skip(table.place(ofLine: line.line), cells: cells, why: Sentence("It is a signature."))
            } else {
                others.append(line)
            }
        }
        return others
    }

    private static func isSignature(_ cells: [String], in table: Table) -> Bool {
        guard let start = cells.firstIndex(where: { !$0.isEmpty }) else { return false }
        for cell in cells {
            if cell.contains("@") || PhoneNumber(cell) != nil { return false }
            if (try? WrittenDay(cell)) != nil { return false }
        }
        let text = cells.joined(separator: " ")
        let all = text.foldedWords
        let hasLine = text.contains("___")
        guard let first = all.first else { return false }
        // In these columns a real row may begin with a post.
        let posts: [String] = ["role", "question", "name", "relation"] + AdultColumns.allCases.flatMap { $0.nameKeys }
        if !hasLine, posts.contains(where: { table.places[$0] == start }) { return false }
        let plain = all.joined(separator: " ") + " "
        if plain == "м п " || phrases.contains(where: { plain.hasPrefix($0 + " ") }) { return true }
        let hasInitials = all.count(where: { $0.count == 1 }) >= 2 && text.contains(".")
        return words.contains(first) && (hasLine || hasInitials || text.contains(":"))
    }
}
