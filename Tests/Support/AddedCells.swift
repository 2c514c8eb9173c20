public import Foundation

/// Checks the rule that every filled cell of a file is accounted for: adds a column, a row, a sheet or a merged cell to a sample, and
/// looks for it in what the importer stores and says.
public enum AddedCells {
    /// - Parameters:
    ///   - seeds: each adds one thing; eight in a row add each kind of thing once.
    ///   - bring: imports an XLSX file and returns, as one text, all that was stored, the account, and the refused rows with their
    ///     cells or as `row 5`. A refusal of the whole file is thrown.
    /// - Returns: the additions that vanished without a word, or for which the whole file was refused. A test expects none.
    public static func vanished(from sample: SampleBook, seeds: Range<Int> = 0..<24, bring: (Data) async throws -> String) async -> [String]
    {
        var vanished: [String] = []
        for seed in seeds {
            let (book, what, signs) = add(to: sample, seed: seed)
            do {
                let said = try await bring(book.xlsx).lowercased()
                let words = said.split { !$0.isLetter && !$0.isNumber }.joined(separator: " ") + " "
                if !signs.contains(where: words.contains) { vanished.append("seed \(seed): \(what) is not in: \(said)") }
            } catch {
                vanished.append("seed \(seed): \(what) has the file refused: \(error)")
            }
        }
        return vanished
    }

    /// - Returns: the changed book, what was added, and the words of which any shows that it was noticed.
    private static func add(to sample: SampleBook, seed: Int) -> (book: SampleBook, what: String, signs: [String]) {
        var book = sample
        var random = SeededGenerator(seed: seed)
        let word = "Щуп" + (0..<4).map { _ in ["а", "ко", "ми", "ру", "зе"][random.below(5)] }.joined()
        let index = random.below(book.sheets.count)
        var sheet = book.sheets[index]
        let width = max(1, sheet.rows.map(\.count).max() ?? 0)
        let last = sheet.rows.count
        let column = random.below(width)
        func put(_ text: String, row: Int, column: Int) {
            while sheet.rows.count <= row { sheet.rows.append([]) }
            while sheet.rows[row].count <= column { sheet.rows[row].append("") }
            sheet.rows[row][column] = text
        }
        func letter(_ column: Int) -> String {
            (column < 26 ? "" : letter(column / 26 - 1)) + String(Unicode.Scalar(UInt8(65 + column % 26)))
        }
        var signs = [word.lowercased()]
        let what: String
        switch seed % 8 {
        case 0, 1:
            what = seed % 8 == 0 ? "a column" : "a hidden column"
            for row in 0..<last { put(word, row: row, column: width) }
            if seed % 8 == 1 { sheet.hiddenColumns.append(width) }
        case 2:
            what = "a cell beside the last row"
            put(word, row: last - 1, column: width + random.below(3))
            signs.append("column \(letter(sheet.rows[last - 1].count - 1).lowercased()) ")
        case 3:
            what = "a row with a cell in column \(letter(column))"
            put(word, row: last + random.below(2), column: column)
            signs.append("row \(sheet.rows.count) ")
        case 4, 5:
            what = seed % 8 == 4 ? "a sheet" : "a hidden sheet"
            book.sheets.append(SampleBook.Sheet(word, "\(word);\(word)", isHidden: seed % 8 == 5))
        case 6:
            what = "a merged cell below, from column \(letter(column))"
            put(word, row: last, column: column)
            sheet.merges.append("\(letter(column))\(last + 1):\(letter(column + 1 + random.below(3)))\(last + 1 + random.below(2))")
            signs.append("row \(last + 1) ")
        default:
            what = "a merged cell beside the rows"
            put(word, row: max(0, last - 2), column: width + 1)
            sheet.merges.append("\(letter(width + 1))\(max(1, last - 1)):\(letter(width + 2))\(last)")
        }
        book.sheets[index] = sheet
        return (book, "\(what) («\(word)», sheet «\(sheet.name)»)", signs)
    }
}
